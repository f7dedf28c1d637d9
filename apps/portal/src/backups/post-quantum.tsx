import { Button, Stack, Text } from '@mantine/core';
import type { BackupOverview } from '@wardkeep/client/browser';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { Folded } from './enrolment/folded.js';

/** An item's post-quantum protection, its limits, and the renewal that adds it. */
export function PostQuantum({ backup }: { readonly backup: BackupOverview }): React.JSX.Element | null {
  const { t } = useTranslation('later');
  const { postQuantum: state, backupId } = backup;
  if (state === undefined) return null;
  const remedy = <Text size="sm">{t('quantum.remedy')}</Text>;
  return (
    <Stack gap="xs">
      <Folded title={t(`quantum.state.${state}`)}>
        <Text size="sm">{t('quantum.what')}</Text>
        <Text size="sm">{t(state === 'unavailable' ? 'quantum.ask' : 'quantum.limits')}</Text>
        {state === 'this-version' || state === 'from-start' ? remedy : null}
      </Folded>
      {state === 'this-version' ? <Text size="sm">{t('quantum.earlier')}</Text> : null}
      {state === 'renewable' ? (
        <>
          <Text size="sm">{t('quantum.offer')}</Text>
          {remedy}
          <div>
            <Button component={Link} to={`/backups/${backupId}/change`} state={{ place: 'renew' }}>
              {t('quantum.renew')}
            </Button>
          </div>
        </>
      ) : null}
    </Stack>
  );
}
