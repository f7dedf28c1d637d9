import { Alert, Button, Stack } from '@mantine/core';
import type { BackupOverview } from '@wardkeep/client/browser';
import { Icon, useNow } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { rehearsedAtKey } from '../enrolment/enrolled-identity.js';
import { nextRehearsalAt } from './schedule.js';

/** Leads to a backup's rehearsal, and suggests it when one is due. */
export function RehearsalLink({ backup }: { readonly backup: BackupOverview }): React.JSX.Element | null {
  const { t } = useTranslation('later');
  const now = useNow(60_000);
  const { backupId, committedAt, isWill, endsAt } = backup;
  if (isWill || endsAt !== null) return null;
  const isDue = now >= nextRehearsalAt(committedAt, Number(localStorage.getItem(rehearsedAtKey(backupId))) || 0);
  return (
    <Stack gap="sm" align="flex-start">
      {isDue ? (
        <Alert color="yellow" variant="light" role="note" icon={<Icon name="clock" />}>
          {t('memoryTest.due')}
        </Alert>
      ) : null}
      <Button variant={isDue ? 'filled' : 'light'} component={Link} to={`/backups/${backupId}/rehearse`}>
        {t('memoryTest.title')}
      </Button>
    </Stack>
  );
}
