import type { EnrolmentOverview } from '@wardkeep/client/browser';
import { useTranslation } from 'react-i18next';
import { useOverview } from '../device/use-overview.js';
import { useCheckUps } from './use-check-up.js';
import { LinkedNotice } from './linked-notice.js';

/** Says that a change does not reach these unfinished items. */
export function UnfinishedNotice({ items }: { readonly items: readonly EnrolmentOverview[] }): React.JSX.Element[] {
  const { t } = useTranslation('later');
  return items.map(({ backupId, label }) => (
    <LinkedNotice
      key={backupId}
      text={t('unrestored.unfinished', { label })}
      action={t('unrestored.finish')}
      to={`/enrolments/${backupId}`}
    />
  ));
}

/** Says that guardians hold items of her key that this device lacks, as after she has opened an old key file. */
export function OtherItemsNotice(): React.JSX.Element | null {
  const { t } = useTranslation(['app', 'later']);
  const { federations = [], backups = [] } = useOverview().data ?? {};
  const inUse = federations.filter(({ federationId }) => backups.some((each) => each.federationId === federationId));
  const left = useCheckUps(inUse, { asks: true }).flatMap(({ otherBackups = [] }) => otherBackups).length;
  return left === 0 ? null : (
    <LinkedNotice text={t('unrestored.others', { left })} action={t('start.recover')} to="/recover" />
  );
}
