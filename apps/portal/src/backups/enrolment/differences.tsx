import { List, Stack, Text, Title } from '@mantine/core';
import { dayOf, type Difference } from '@wardkeep/client/internal';
import { SectionCard, useFormat } from '@wardkeep/ui';
import { useEffect, useId, useRef } from 'react';
import { useTranslation } from 'react-i18next';

const ORDER = ['dropped', 'replaced', 'loosened', 'unknown', 'added', 'tightened'] as const;
const PAPERS = ['appointment', 'court-order', 'other'] as const;

interface DifferencesProps {
  readonly differences: readonly Difference[];
  /** The level of the headings. */
  readonly order?: 2 | 3;
}

/** Without her sentence the backup opens more easily, and nothing in it is lost. */
const asShown = (each: Difference): Difference =>
  each.subject === 'memorable' && each.change === 'dropped' ? { ...each, change: 'loosened' } : each;

/** What a change does to a backup, losses first. */
export function Differences({ differences, order = 2 }: DifferencesProps): React.JSX.Element {
  const { t, i18n } = useTranslation('later');
  const format = useFormat();
  const show = (subject: Difference['subject'], value: string | number): string => {
    if (value === 0 || value === '') return t('differences.none');
    if (subject === 'language')
      return new Intl.DisplayNames(i18n.language, { type: 'language' }).of(String(value)) ?? String(value);
    if (typeof value === 'string') return value;
    if (subject === 'notBefore') return format.date(Date.parse(`${dayOf(value)}T12:00`));
    return ['recoveryDelay', 'waiting', 'silence'].includes(subject) ? format.duration(value * 1000) : String(value);
  };
  const lineOf = ({ change, subject, name = '', values }: Difference): string => {
    const paper = PAPERS.find((each) => subject === 'papers' && each === name);
    // A yes-or-no rule has no values, so its text states the outcome.
    const what = t([`differences.rules.${subject}.${change}`, `differences.subjects.${subject}`], {
      name: paper ? t(`family.conditions.paper.${paper}`) : name,
    });
    return values === undefined ? what : `${what}: ${values.map((value) => show(subject, value)).join(' → ')}`;
  };
  const notesOf = ({ change, subject, reason }: Difference): string[] => [
    ...(reason === undefined ? [] : [t(`differences.reasons.${reason}`)]),
    ...(subject === 'memorable' && change !== 'loosened'
      ? [t(change === 'added' ? 'differences.onlyNewSeed' : 'differences.typedTwice')]
      : []),
    ...(subject === 'memorable' && change === 'loosened' ? [t('differences.stillNeeded')] : []),
    ...(subject === 'phrase' && change === 'replaced' ? [t('differences.newPhrase')] : []),
  ];
  return (
    <>
      {ORDER.map((change) => {
        const group = differences.map(asShown).filter((each) => each.change === change);
        const notes = [...new Set(group.flatMap(notesOf))];
        return group.length === 0 ? null : (
          <SectionCard key={change} order={order} title={t(`differences.changes.${change}`)}>
            <List spacing="xs" style={{ overflowWrap: 'anywhere' }}>
              {group.map((each, at) => (
                <List.Item key={at}>{lineOf(each)}</List.Item>
              ))}
            </List>
            {notes.length === 0 ? null : <Text size="sm">{notes.join(' ')}</Text>}
          </SectionCard>
        );
      })}
    </>
  );
}

/** The differences of a renewal, within its review. It takes the focus, so that a second key press signs nothing. */
export function RenewalDifferences({ differences }: DifferencesProps): React.JSX.Element {
  const { t } = useTranslation('later');
  const id = useId();
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    heading.current?.focus({ preventScroll: true });
    heading.current?.scrollIntoView();
  }, []);
  return (
    <Stack component="section" aria-labelledby={id}>
      <Title order={2} id={id} ref={heading} tabIndex={-1} style={{ outline: 'none', scrollMarginTop: '5rem' }}>
        {t('differences.title')}
      </Title>
      <Text>{t('differences.text')}</Text>
      <Differences differences={differences} order={3} />
    </Stack>
  );
}
