import type { ShareFilesResponse } from '@wardkeep/operator';
import { useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { areCounted } from './copies/copy-state.js';
import { useCopies } from './copies/use-copies.js';

/** Whether the guardians' keys have changed since the operator's copy, or without one, since the last file. */
export const isCopyOutdated = ({ kept, last }: ShareFilesResponse): boolean => (kept ?? last)?.isOutdated === true;

/** States the age of the copy that would survive the node's building, and then that of any newer file. */
export function KeptCopy({ files }: { readonly files: ShareFilesResponse }): string {
  const { t } = useTranslation();
  const format = useFormat();
  const { kept, checked, uncheckedAt, last } = files;
  const status = useCopies().data;
  const newest = status !== undefined && areCounted(status) ? status.copies[0] : undefined;
  if (newest !== undefined) {
    const stored = t('copies.newest', { time: format.time(newest.at) });
    return status?.building === 'assumed' ? `${stored} ${t('copies.building.assumed')}` : stored;
  }
  if (kept === null && uncheckedAt !== null) return t('downloads.unchecked', { time: format.time(uncheckedAt) });
  if (last === null) return t(status?.copies[0] === undefined ? 'shareFiles.never' : 'copies.uncounted');
  return [
    kept === null ? t('shareFiles.notKept') : t('shareFiles.last', { time: format.time(kept.at), count: kept.since }),
    ...(kept === null || kept.at === checked?.at ? [] : [t('downloads.neverShown')]),
    ...(last.at === kept?.at || last.to === null ? [] : [t('shareFiles.local', { time: format.time(last.at) })]),
  ].join(' ');
}
