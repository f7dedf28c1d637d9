import { Text } from '@mantine/core';
import type { HomeCheck } from '@wardkeep/operator';
import { SectionCard, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Facts } from '../../shell/facts.js';

/** Where the app is published, who runs that address, and the digest that it states. */
export function HomeCard({ home }: { readonly home: HomeCheck }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const { url, holder, digest, seenAt, problem } = home;
  const facts: [string, string][] = [
    [t('conditions.home.url'), url],
    [t('conditions.home.holder'), holder],
  ];
  if (seenAt !== null) facts.push([t('conditions.home.seenAt'), format.time(seenAt)]);
  return (
    <SectionCard title={t('conditions.home.title')}>
      <Facts facts={facts} />
      {problem === null ? null : (
        <Text style={{ overflowWrap: 'anywhere' }}>
          {t('conditions.home.down')} <span translate="no">({problem})</span>
        </Text>
      )}
      {digest === null ? (
        <Text>{t('conditions.home.notYet')}</Text>
      ) : (
        <div>
          <Text fw={650}>{t('conditions.home.digest')}</Text>
          <Text className="ward-mono" size="sm" translate="no" style={{ overflowWrap: 'anywhere' }}>
            {digest}
          </Text>
          <Text size="sm">{t('conditions.home.proves')}</Text>
        </div>
      )}
    </SectionCard>
  );
}
