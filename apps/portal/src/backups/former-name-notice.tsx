import { Alert, Button, Group } from '@mantine/core';
import { Icon } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { findNewName, forgetNewName } from './enrolment/enrolled-identity.js';

/** Marks an item that the owner has yet to renew under her new name. */
export function FormerNameNotice({ backupId }: { readonly backupId: string }): React.JSX.Element | null {
  const { t } = useTranslation();
  const [isDue, setDue] = useState(() => findNewName(backupId) !== null);
  if (!isDue) return null;
  const keepFormer = (): void => {
    forgetNewName(backupId);
    setDue(false);
  };
  return (
    <Alert color="yellow" variant="light" role="status" icon={<Icon name="warning" />} title={t('backups.formerName')}>
      <Group gap="xs">
        <Button size="sm" component={Link} to={`/backups/${backupId}/change`}>
          {t('backups.useNewName')}
        </Button>
        <Button size="sm" variant="default" onClick={keepFormer}>
          {t('backups.keepName')}
        </Button>
      </Group>
    </Alert>
  );
}
