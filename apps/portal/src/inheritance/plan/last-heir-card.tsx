import { Text } from '@mantine/core';
import type { BackupOverview } from '@wardkeep/client/browser';
import { SectionCard } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { ItemLinks } from '../../backups/renewal-links.js';

/** Leads to what shuts out the last beneficiary: a renewal without heirs, or for a will, which needs one, its deletion. */
export function LastHeirCard({ backups }: { readonly backups: readonly BackupOverview[] }): React.JSX.Element {
  const { t } = useTranslation('later');
  return (
    <SectionCard title={t('family.last.title')} text={t('family.last.text')}>
      {backups.some(({ isWill }) => !isWill) ? <Text>{t('family.last.renewText')}</Text> : null}
      {backups.some(({ isWill }) => isWill) ? <Text>{t('family.last.willText')}</Text> : null}
      <ItemLinks
        backups={backups}
        linkOf={({ isWill }) => ({
          action: t(isWill ? 'family.last.delete' : 'family.last.renew'),
          page: isWill ? 'delete' : 'change',
          place: 'withoutHeirs',
        })}
      />
    </SectionCard>
  );
}
