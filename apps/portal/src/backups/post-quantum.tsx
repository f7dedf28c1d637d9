import { Button, Stack, Text } from '@mantine/core';
import type { BackupOverview } from '@wardkeep/client/browser';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';

/** Offers the renewal that adds post-quantum protection, and says what it cannot do. */
export function PostQuantumOffer({ backup }: { readonly backup: BackupOverview }): React.JSX.Element {
  const { t } = useTranslation('later');
  return (
    <Stack gap="xs" align="flex-start">
      <Text size="sm">{t('quantum.offer')}</Text>
      <Text size="sm">{t('quantum.remedy')}</Text>
      <Button component={Link} to={`/backups/${backup.backupId}/change`} state={{ place: 'renew' }}>
        {t('quantum.renew')}
      </Button>
    </Stack>
  );
}

/** An item's post-quantum protection and its limits. */
export function PostQuantum({ backup }: { readonly backup: BackupOverview }): React.JSX.Element | null {
  const { t } = useTranslation('later');
  const { postQuantum: state } = backup;
  if (state === undefined) return null;
  return (
    <Stack gap="xs">
      <Text fw={600}>{t(`quantum.state.${state}`)}</Text>
      <Text size="sm">{t('quantum.what')}</Text>
      <Text size="sm">{t(state === 'unavailable' ? 'quantum.ask' : 'quantum.limits')}</Text>
      {state === 'this-version' ? <Text size="sm">{t('quantum.earlier')}</Text> : null}
      {state === 'this-version' || state === 'from-start' ? <Text size="sm">{t('quantum.remedy')}</Text> : null}
      {state === 'renewable' ? <PostQuantumOffer backup={backup} /> : null}
    </Stack>
  );
}
