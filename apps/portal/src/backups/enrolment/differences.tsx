import { List, Text } from '@mantine/core';
import type { Difference } from '@wardkeep/client/internal';
import { Page, SectionCard, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { BackAndNext } from '../../shell/back-and-next.js';

const ORDER = ['dropped', 'replaced', 'loosened', 'unknown', 'added', 'tightened'] as const;

/** What a change does to a backup, losses first. */
export function Differences({ differences }: { readonly differences: readonly Difference[] }): React.JSX.Element {
  const { t, i18n } = useTranslation('later');
  const format = useFormat();
  const show = (subject: Difference['subject'], value: string | number): string => {
    if (value === 0 || value === '') return t('differences.none');
    if (typeof value === 'string') return value;
    if (subject === 'notBefore')
      return new Date(value).toLocaleDateString(i18n.language, { dateStyle: 'long', timeZone: 'UTC' });
    return ['recoveryDelay', 'waiting', 'silence'].includes(subject) ? format.duration(value * 1000) : String(value);
  };
  return (
    <>
      {ORDER.filter((change) => differences.some((each) => each.change === change)).map((change) => (
        <SectionCard key={change} title={t(`differences.changes.${change}`)}>
          <List spacing="xs">
            {differences
              .filter((each) => each.change === change)
              .map(({ subject, name = '', values }, at) => (
                <List.Item key={at}>
                  {t(`differences.subjects.${subject}`, { name })}
                  {values === undefined ? null : `: ${values.map((value) => show(subject, value)).join(' → ')}`}
                </List.Item>
              ))}
          </List>
          {change === 'unknown' ? <Text size="sm">{t('differences.unknownText')}</Text> : null}
        </SectionCard>
      ))}
    </>
  );
}

interface DifferencesPageProps {
  readonly differences: readonly Difference[];
  readonly onBack: () => void;
  readonly onAgree: () => void;
}

/** Asks for consent to a renewal. */
export function DifferencesPage({ differences, onBack, onAgree }: DifferencesPageProps): React.JSX.Element {
  const { t } = useTranslation('later');
  return (
    <Page title={t('differences.title')} text={t('differences.text')}>
      <Differences differences={differences} />
      <BackAndNext onBack={onBack} onNext={onAgree} next={t('differences.go')} />
    </Page>
  );
}
