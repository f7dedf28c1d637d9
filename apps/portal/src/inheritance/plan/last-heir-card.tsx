import { Button, Text } from '@mantine/core';
import type { BackupOverview } from '@wardkeep/client/browser';
import { SectionCard } from '@wardkeep/ui';
import { useId } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';

/** Leads to what shuts out the last beneficiary: a renewal without heirs, or for a will, which needs one, its deletion. */
export function LastHeirCard({ backups }: { readonly backups: readonly BackupOverview[] }): React.JSX.Element {
  const { t } = useTranslation('later');
  const id = useId();
  return (
    <SectionCard title={t('family.last.title')} text={t('family.last.text')}>
      {backups.some(({ isWill }) => !isWill) ? <Text>{t('family.last.renewText')}</Text> : null}
      {backups.some(({ isWill }) => isWill) ? <Text>{t('family.last.willText')}</Text> : null}
      <ul className="portal-rows">
        {backups.map(({ backupId, label, isWill }) => (
          <li key={backupId}>
            <Text component="span" id={`${id}${backupId}`}>
              {label}
            </Text>
            <Button
              aria-describedby={`${id}${backupId}`}
              component={Link}
              to={`/backups/${backupId}/${isWill ? 'delete' : 'change'}`}
              state={{ place: 'withoutHeirs' }}
            >
              {t(isWill ? 'family.last.delete' : 'family.last.renew')}
            </Button>
          </li>
        ))}
      </ul>
    </SectionCard>
  );
}
