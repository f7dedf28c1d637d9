import { Alert, Button, Stack } from '@mantine/core';
import type { BackupOverview } from '@wardkeep/client/browser';
import { Icon } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { rehearsedAtKey } from '../enrolment/enrolled-identity.js';
import { nextRehearsalAt } from './schedule.js';

export const isRehearsalDue = ({ backupId, committedAt, isWill, lock }: BackupOverview, now: number): boolean =>
  !isWill &&
  lock !== 'name' &&
  now >= nextRehearsalAt(committedAt, Number(localStorage.getItem(rehearsedAtKey(backupId))) || 0);

/** Suggests a backup's rehearsal. */
export function RehearsalReminder({ backup }: { readonly backup: BackupOverview }): React.JSX.Element {
  const { t } = useTranslation('later');
  return (
    <Alert color="yellow" variant="light" role="note" icon={<Icon name="clock" />}>
      <Stack gap="sm" align="flex-start">
        {t('memoryTest.due')}
        <Button component={Link} to={`/backups/${backup.backupId}/rehearse`}>
          {t('memoryTest.title')}
        </Button>
      </Stack>
    </Alert>
  );
}
