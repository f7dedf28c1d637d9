import { Alert, Stack, Text } from '@mantine/core';
import type { FederationStatus } from '@wardkeep/operator';
import { Icon } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { useMe } from '../../api/queries.js';
import { ClaimMachineButton } from '../after-restore/claim-forms.js';

/** Why this machine cannot act for its guardian however long it waits: its keys are outdated, or another machine has its place. */
export function findReplacement({ superseded, outdatedKeysEpoch }: FederationStatus): 'outdated' | 'superseded' | null {
  if (outdatedKeysEpoch !== undefined) return 'outdated';
  return superseded ? 'superseded' : null;
}

export function ReplacedNotice({ reason }: { readonly reason: 'outdated' | 'superseded' }): React.JSX.Element {
  const { t } = useTranslation();
  const isAdmin = useMe().data?.role === 'admin';
  const action =
    reason === 'outdated' ? <Link to="/share-files">{t('putBack.toRestore')}</Link> : <ClaimMachineButton />;
  return (
    <Alert color="red" icon={<Icon name="warning" />} title={t(`putBack.${reason}Title`)} role="alert">
      <Stack gap="xs">
        <Text size="sm">{t(`putBack.${reason}Text`)}</Text>
        {isAdmin ? action : <Text size="sm">{t('restoreChecklist.onlyAdmin')}</Text>}
      </Stack>
    </Alert>
  );
}
