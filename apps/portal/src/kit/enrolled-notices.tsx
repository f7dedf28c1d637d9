import { Alert, Anchor, Text } from '@mantine/core';
import type { BackupOverview } from '@wardkeep/client/browser';
import { Icon } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { useCheckUp } from '../backups/use-check-up.js';
import { warningStateOf } from '../backups/warning-state.js';
import { useOverview } from '../device/use-overview.js';
import { useEvictable } from '../shell/storage-warning.js';
import { NoSpareNotice } from '../backups/enrolment/no-spare.js';

/** Router state of a page that follows an enrolment or a saved plan. */
export interface Arrival {
  readonly enrolled?: boolean;
  /** Guardians that were offline. */
  readonly missing?: number;
  readonly backupId?: string;
  readonly saved?: boolean;
}

/** One line about what “My backups” will ask of her. The backup itself depends on neither. */
function LeftForLater({ backup }: { readonly backup: BackupOverview }): React.JSX.Element | null {
  const { t } = useTranslation('later');
  const { checkUp } = useCheckUp(backup.federationId);
  const isEvictable = useEvictable(true);
  const health = checkUp.data?.backups.find(({ backupId }) => backupId === backup.backupId);
  const warnings = warningStateOf(backup.mail, health);
  const isUnwarned = warnings === 'unknown' ? checkUp.isFetched && !checkUp.isFetching : warnings !== 'ready';
  const open = [
    ...(isUnwarned ? [warnings === 'unconfirmed' ? 'unconfirmed' : 'unwarned'] : []),
    ...(isEvictable ? ['evictable'] : []),
  ];
  if (open.length === 0) return null;
  return (
    <Text size="sm" c="dimmed" role="status" className="ward-no-print">
      {open.map((what) => `${t(`kit.later.${what}`)} `)}
      <Anchor inherit underline="always" component={Link} to="/backups">
        {t('kit.later.see')}
      </Anchor>
    </Text>
  );
}

/** What an owner must know right after an enrolment. */
export function EnrolledNotices({ arrival }: { readonly arrival: Arrival }): React.JSX.Element | null {
  const { t } = useTranslation('later');
  const { enrolled = false, missing = 0 } = arrival;
  const added = useOverview().data?.backups.filter(({ backupId }) => backupId === arrival.backupId) ?? [];
  if (!enrolled) return null;
  return (
    <>
      <NoSpareNotice backups={added} />
      {missing > 0 && added[0]?.hasNoSpare !== true ? (
        <Alert color="yellow" variant="light" icon={<Icon name="clock" />}>
          {t('kit.missing', { count: missing })}
        </Alert>
      ) : null}
      {added[0] === undefined ? null : <LeftForLater backup={added[0]} />}
    </>
  );
}
