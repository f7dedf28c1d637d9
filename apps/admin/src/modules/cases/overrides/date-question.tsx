import { Radio, Stack } from '@mantine/core';
import {
  actsOnItems,
  type CaseKey,
  type DateChoice,
  dateChoices,
  type KeyAct,
  type KeyHistory,
} from '@wardkeep/operator';
import { plainDate } from '@wardkeep/protocol/internal';
import { useFormat, DateInput } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useAdminQuery } from '../../../api/queries.js';
import { ActText } from './key-acts.js';

/** An owner's acts raise no event for the case. */
const POLL_MS = 15_000;
const OTHER_DAY = 'other';

export type KeyScope = Pick<CaseKey, 'ownerKey' | 'backupIds'>;

/** Loads a key's acts on the items that its override covers. */
export function useKeyHistory(claimId: string, { ownerKey, backupIds }: KeyScope) {
  const { data, error } = useAdminQuery('keyHistory', { params: { claimId, ownerKey }, everyMs: POLL_MS });
  return { history: data && { ...data, acts: actsOnItems(data.acts, backupIds) }, error };
}

interface Question {
  readonly history: KeyHistory | undefined;
  /** Dates that others have signed. None is preselected, because each guardian answers for its own. */
  readonly offers: readonly { readonly name: string; readonly since: number | null }[];
  /** The day to start from, YYYY-MM-DD. */
  readonly likelyDay?: string;
}

/** Names a choice by the last act that stands, so that an act which arrives later never counts as the owner's unasked. */
const idOf = ({ lastOwn }: DateChoice<KeyAct>): string => lastOwn?.id ?? 'first';

function useDayQuestion({ history, likelyDay = '' }: Question) {
  const { t } = useTranslation();
  const [typed, setTyped] = useState<string | null>(null);
  const [picked, setPicked] = useState('');
  const date = typed ?? likelyDay;
  const startsAt = new Date(`${date}T00:00`).getTime();
  const choices = history === undefined ? [] : dateChoices({ date, startsAt }, history);
  const chosen = choices.length === 1 ? choices[0] : choices.find((choice) => idOf(choice) === picked);
  const fields = (
    <>
      <DateInput
        read={plainDate}
        label={t('override.since')}
        value={date}
        error={date !== '' && choices.length === 0 ? t('override.dayInvalid') : null}
        onChange={(day) => {
          setTyped(day);
          setPicked('');
        }}
      />
      {choices.length < 2 ? null : (
        <Radio.Group
          label={t('override.firstVoid')}
          description={t('override.zone', { zone: new Intl.DateTimeFormat().resolvedOptions().timeZone })}
          value={picked}
          onChange={setPicked}
        >
          <Stack gap="xs" mt="xs">
            {choices.map((choice) => (
              <Radio
                key={idOf(choice)}
                value={idOf(choice)}
                label={choice.firstVoid === null ? t('override.allOwn') : <ActText act={choice.firstVoid} />}
              />
            ))}
          </Stack>
        </Radio.Group>
      )}
    </>
  );
  return { since: chosen?.since ?? null, fields };
}

/** Asks when someone else could first have used the device. `since` is null until the answer has only one meaning. */
export function useDateQuestion(question: Question) {
  const { t } = useTranslation();
  const format = useFormat();
  const day = useDayQuestion(question);
  const [picked, setPicked] = useState('');
  const dates = [...new Set(question.offers.flatMap(({ since }) => since ?? []))].sort((a, b) => a - b);
  if (dates.length === 0) return day;
  const fields = (
    <>
      <Radio.Group label={t('override.offers')} value={picked} onChange={setPicked}>
        <Stack gap="xs" mt="xs">
          {dates.map((date) => {
            const names = question.offers.filter(({ since }) => since === date).map(({ name }) => name);
            return (
              <Radio
                key={date}
                value={String(date)}
                label={`${format.time(date)} (${format.list([...new Set(names)])})`}
              />
            );
          })}
          <Radio value={OTHER_DAY} label={t('override.otherDay')} />
        </Stack>
      </Radio.Group>
      {picked === OTHER_DAY ? day.fields : null}
    </>
  );
  return { since: picked === OTHER_DAY ? day.since : (dates.find((date) => String(date) === picked) ?? null), fields };
}
