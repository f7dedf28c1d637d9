import type { ShareFilesResponse } from '@wardkeep/protocol/internal';
import { useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useCopies } from './copies/use-copies.js';

/** Whether the guardians' keys have changed since the operator's copy, or without one, since the last file. */
export const isCopyOutdated = ({ kept, last }: ShareFilesResponse): boolean => (kept ?? last)?.isOutdated === true;

/** States the age of the copy that would survive the node's disk, and then that of any newer file. */
export function KeptCopy({ files: { kept = null, last } }: { readonly files: ShareFilesResponse }): string {
  const { t } = useTranslation();
  const format = useFormat();
  const newest = useCopies().data?.copies[0];
  if (newest !== undefined) return t('copies.newest', { time: format.time(newest.at) });
  if (last === null) return t('shareFiles.never');
  const copy =
    kept === null ? t('shareFiles.notKept') : t('shareFiles.last', { time: format.time(kept.at), count: kept.since });
  return last.at === kept?.at ? copy : `${copy} ${t('shareFiles.local', { time: format.time(last.at) })}`;
}
