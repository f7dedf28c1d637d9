import { Alert, Radio, Stack } from '@mantine/core';
import type { CaseView } from '@wardkeep/operator';
import { plainDate } from '@wardkeep/protocol/internal';
import { DateInput, Icon, useFormat, useNow } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { awaitingMatch, type LossChoice, lossChoices, type LossDraft } from './grounds-draft.js';

interface Props {
  readonly caseView: CaseView;
  readonly value: LossDraft;
  readonly onChange: (value: LossDraft) => void;
}

const ANSWERS = ['lost', 'kept'] as const;

/** Asks when the claimant lost her phone, and shows every version that was saved afterwards. */
export function LossFields({ caseView, value, onChange }: Props): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const now = useNow(60_000);
  const savedAt = awaitingMatch(caseView).flatMap(({ byName }) => byName.savedAt);
  // A loss precedes its claim. The claim's time also stands still, and does not depend on this browser's clock.
  const choicesOn = (day: string): LossChoice[] => {
    const beforeClaim = lossChoices(day, savedAt, caseView.openedAt);
    return beforeClaim.length > 0 ? beforeClaim : lossChoices(day, [], now);
  };
  const choices = choicesOn(value.day);
  const labelOf = ({ after, before }: LossChoice): string => {
    const times = { after: format.time(after ?? 0), before: format.time(before ?? 0) };
    return t(`byName.loss.times.${after === null ? 'before' : before === null ? 'after' : 'between'}`, times);
  };
  const setDay = (day: string): void => {
    const [only, ...others] = choicesOn(day);
    onChange({ ...value, day, at: others.length === 0 ? (only?.lostAt ?? null) : null });
  };
  const { at: lostAt } = value;
  const later = lostAt === null ? [] : savedAt.filter((at) => at >= lostAt).sort((a, b) => a - b);
  return (
    <Stack gap="sm">
      <Radio.Group
        label={t('byName.loss.question')}
        value={value.answer}
        onChange={(chosen) => onChange({ ...value, answer: ANSWERS.find((each) => each === chosen) ?? '' })}
      >
        <Stack gap="xs" mt="xs">
          {ANSWERS.map((answer) => (
            <Radio key={answer} value={answer} label={t(`byName.loss.answers.${answer}`)} />
          ))}
        </Stack>
      </Radio.Group>
      {value.answer === 'lost' ? (
        <>
          <DateInput
            read={plainDate}
            label={t('byName.loss.day')}
            description={t('byName.loss.dayHint')}
            value={value.day}
            error={value.day !== '' && choices.length === 0 ? t('override.dayInvalid') : null}
            onChange={setDay}
          />
          {choices.length < 2 ? null : (
            <Radio.Group
              label={t('byName.loss.time')}
              description={t('byName.loss.timeHint')}
              value={String(lostAt)}
              onChange={(chosen) => onChange({ ...value, at: Number(chosen) })}
            >
              <Stack gap="xs" mt="xs">
                {choices.map((choice) => (
                  <Radio key={choice.after} value={String(choice.lostAt)} label={labelOf(choice)} />
                ))}
              </Stack>
            </Radio.Group>
          )}
          {later.length === 0 ? null : (
            <Alert color="yellow" icon={<Icon name="warning" />} title={t('byName.later.title')}>
              {t('byName.later.text', { times: format.list(later.map(format.time)) })} {t('byName.later.afterSigning')}
            </Alert>
          )}
        </>
      ) : null}
    </Stack>
  );
}
