import { Alert } from '@mantine/core';
import { Icon } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { ConfirmMailOffer } from '../backups/confirm-mail-offer.js';
import { NoSenderNotice } from '../backups/no-sender-notice.js';
import { useOverview } from '../device/use-overview.js';
import { StorageWarning } from '../shell/storage-warning.js';
import { NoSpareNotice } from '../backups/enrolment/no-spare.js';

/** Router state of a page that follows an enrolment or a saved plan. */
export interface Arrival {
  readonly enrolled?: boolean;
  /** Guardians that were offline. */
  readonly missing?: number;
  readonly backupId?: string;
  readonly saved?: boolean;
}

/** What an owner must know right after an enrolment. */
export function EnrolledNotices({ arrival }: { readonly arrival: Arrival }): React.JSX.Element | null {
  const { t } = useTranslation('later');
  const { enrolled = false, missing = 0 } = arrival;
  const added = useOverview().data?.backups.filter(({ backupId }) => backupId === arrival.backupId) ?? [];
  const addressed = added.find(({ mail }) => mail !== null);
  if (!enrolled) return null;
  return (
    <>
      <NoSpareNotice backups={added} />
      {missing > 0 && added[0]?.hasNoSpare !== true ? (
        <Alert color="yellow" variant="light" icon={<Icon name="clock" />}>
          {t('kit.missing', { count: missing })}
        </Alert>
      ) : null}
      {addressed === undefined ? null : <NoSenderNotice federationId={addressed.federationId} backups={[addressed]} />}
      {addressed === undefined ? null : <ConfirmMailOffer backup={addressed} />}
      <StorageWarning />
    </>
  );
}
