import { Button, NativeSelect, Radio, SimpleGrid, Stack } from '@mantine/core';
import { CYRILLIC_LANGUAGES } from '@wardkeep/protocol/internal';
import { Hint, readableBirthDate, SectionCard, useNow } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Fold } from '../../cases/fold.js';
import { CountrySelect } from '../country-select.js';
import { nameOf } from '../member-facts.js';
import { possibleYears } from './birth-date-cell.js';
import { COLUMN_ROLES, type Layout } from './columns.js';
import { isUsable, type ListAnswers, type ListQuestion, type MemberList } from './read-list.js';

interface AnswerProps {
  readonly answers: ListAnswers;
  readonly onAnswer: (answer: ListAnswers) => void;
}

function ColumnChoice({ layout, answers, onAnswer }: AnswerProps & { readonly layout: Layout }): React.JSX.Element {
  const { t } = useTranslation();
  const [roles, setRoles] = useState(answers.roles ?? layout.roles);
  const data = [
    { value: '', label: t('memberList.role.none') },
    ...COLUMN_ROLES.map((value) => ({ value, label: t(`memberList.role.${value}`) })),
  ];
  const choose = (column: number, value: string): void =>
    setRoles(roles.map((role, at) => (at === column ? (COLUMN_ROLES.find((each) => each === value) ?? null) : role)));
  return (
    <Stack>
      <SimpleGrid type="container" cols={{ base: 1, '30rem': 2, '48rem': 3 }}>
        {roles.map((role, at) => {
          const heading = layout.header?.cells[at]?.slice(0, 40) ?? '';
          const sample = layout.body.find(({ cells }) => cells[at])?.cells[at];
          return sample === undefined && role === null ? null : (
            <NativeSelect
              key={at}
              size="md"
              label={heading === '' ? t('memberList.ask.column', { number: at + 1 }) : heading}
              description={<span translate="no">{sample?.slice(0, 40)}</span>}
              value={role ?? ''}
              data={data}
              onChange={(event) => choose(at, event.currentTarget.value)}
            />
          );
        })}
      </SimpleGrid>
      {isUsable(roles) ? null : <Hint>{t('memberList.ask.columnsNeeded')}</Hint>}
      <div>
        <Button disabled={!isUsable(roles)} onClick={() => onAnswer({ roles })}>
          {t('memberList.ask.columnsRight')}
        </Button>
      </div>
    </Stack>
  );
}

function Question({
  question,
  answers,
  onAnswer,
}: AnswerProps & { readonly question: ListQuestion }): React.JSX.Element {
  const { t } = useTranslation();
  const now = useNow(3_600_000);
  const { line, cell } = question;
  if (question.kind === 'country')
    return <CountrySelect number={cell} value={answers.country} onChange={(country) => onAnswer({ country })} />;
  if (question.kind === 'year') {
    const { digits, years } = question;
    return (
      <Radio.Group
        size="md"
        label={t('memberList.ask.year', { line, cell, digits })}
        value={answers.years?.[digits] ?? null}
        onChange={(year) => onAnswer({ years: { ...answers.years, [digits]: year } })}
      >
        {years.map((year) => (
          <Radio key={year} mt="sm" value={year} label={year} />
        ))}
      </Radio.Group>
    );
  }
  return (
    <Radio.Group
      size="md"
      label={t('memberList.ask.order', { line, cell })}
      description={t('memberList.ask.orderHint')}
      value={answers.order ?? null}
      onChange={(order) => onAnswer({ order: order === 'day-first' ? order : 'month-first' })}
    >
      {question.readings.map(({ year, month, day, order }) => {
        const date = readableBirthDate(`${answers.years?.[year] ?? possibleYears(year, now).at(-1)}-${month}-${day}`);
        return <Radio key={order} mt="sm" value={order ?? ''} label={t(`memberList.ask.${order}`, { date })} />;
      })}
    </Radio.Group>
  );
}

/** The language decides how a name is written in a passport's Latin letters. */
function LanguageChoice({ answers, onAnswer }: AnswerProps): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <NativeSelect
      size="md"
      label={t('memberList.ask.cyrillic')}
      value={answers.cyrillicLanguage ?? ''}
      data={[
        { value: '', label: t('identity.cyrillicOther') },
        ...CYRILLIC_LANGUAGES.map((value) => ({ value, label: t(`identity.languages.${value}`) })),
      ]}
      onChange={({ currentTarget: { value } }) =>
        onAnswer({ cyrillicLanguage: CYRILLIC_LANGUAGES.find((each) => each === value) })
      }
    />
  );
}

/** What the list leaves open. An answer stays in view, so that she can change it. */
export function ListQuestions({ list, ...answering }: AnswerProps & { readonly list: MemberList }): React.JSX.Element {
  const { t } = useTranslation();
  const columns = <ColumnChoice layout={list.layout} {...answering} />;
  if (list.needsColumns) return <SectionCard title={t('memberList.ask.columns')}>{columns}</SectionCard>;
  const hasCyrillic = list.people.some(({ identity }) => /\p{Script=Cyrillic}/u.test(nameOf(identity)));
  return (
    <SectionCard title={t(list.isSettled ? 'memberList.ask.settled' : 'memberList.ask.title')}>
      {list.questions.map((question) => (
        <Question key={`${question.kind} ${String(question.line)}`} question={question} {...answering} />
      ))}
      {hasCyrillic ? <LanguageChoice {...answering} /> : null}
      {list.layout.titles.map(({ line, cells }) => (
        <Hint key={line}>{t('memberList.list.title', { line, text: cells.join(' ').trim().slice(0, 80) })}</Hint>
      ))}
      <Fold label={t('memberList.ask.changeColumns')}>{columns}</Fold>
    </SectionCard>
  );
}
