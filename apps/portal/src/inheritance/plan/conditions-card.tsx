import { Checkbox, NativeSelect, Stack, Text } from '@mantine/core';
import type { BackupOverview, FederationView } from '@wardkeep/client/browser';
import { HEIR_PAPERS, LIMITS, plainDate } from '@wardkeep/protocol/internal';
import { SectionCard, useFormat, useNow, DateInput } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { DAY, dayOf } from './days.js';
import type { PartProps } from './people-card.js';

const HOUR = 3600;
const SPANS = [0, HOUR, 7 * DAY, 14 * DAY, 30 * DAY, 60 * DAY, 90 * DAY, 180 * DAY, 365 * DAY];

interface ConditionsCardProps extends PartProps {
  readonly federation: FederationView;
  readonly unlock: NonNullable<BackupOverview['heirs']>['unlock'];
}

/** Selectable durations in seconds, always including the current choice. */
function spansFrom(floor: number, chosen: number | null): readonly number[] {
  const all = new Set([...SPANS.filter((span) => span >= floor), ...(chosen === null ? [] : [chosen])]);
  return [...all].sort((a, b) => a - b);
}

/** Release conditions: documents, waiting period, earliest date and silence period. */
export function ConditionsCard({ draft, onChange, federation, unlock }: ConditionsCardProps): React.JSX.Element {
  const { t } = useTranslation('later');
  const format = useFormat();
  const now = useNow(60_000);
  const { policies } = federation;
  const { papers, waitingSeconds, silenceSeconds } = draft;
  const isTrial = policies.trial === true;
  const floor = unlock === 'quorum' ? LIMITS.shortestQuorumWaitingSeconds : LIMITS.shortestWaitingSeconds;
  const write = (seconds: number): string => (seconds === 0 ? t('review.noDelay') : format.duration(seconds * 1000));
  const choice = (seconds: number) => ({ value: String(seconds), label: write(seconds) });
  const chosen = silenceSeconds === 0 ? null : silenceSeconds;
  const silences = spansFrom(isTrial ? HOUR : LIMITS.shortestSilenceSeconds, chosen);
  return (
    <SectionCard title={t('family.conditions.heading')} text={t('family.conditions.text')}>
      <Stack gap="xs" role="group" aria-label={t('family.conditions.papers')}>
        <Text fw={600}>{t('family.conditions.papers')}</Text>
        {HEIR_PAPERS.map((paper) => (
          <Checkbox
            key={paper}
            label={t(`family.conditions.paper.${paper}`)}
            checked={papers.includes(paper)}
            onChange={({ currentTarget: { checked } }) => {
              const others = papers.filter((each) => each !== paper);
              onChange({ ...draft, papers: checked ? [...others, paper] : others });
            }}
          />
        ))}
      </Stack>
      <NativeSelect
        size="md"
        label={t('family.conditions.waiting')}
        description={t('family.conditions.waitingText')}
        value={waitingSeconds === null ? '' : String(waitingSeconds)}
        data={[
          { value: '', label: t('family.conditions.usual', { span: write(policies.inheritanceWaitingSeconds) }) },
          ...spansFrom(isTrial ? 0 : floor, waitingSeconds).map(choice),
        ]}
        onChange={({ currentTarget: { value } }) => {
          onChange({ ...draft, waitingSeconds: value === '' ? null : Number(value) });
        }}
      />
      <DateInput
        read={plainDate}
        label={t('family.conditions.notBefore')}
        description={t('family.conditions.notBeforeText')}
        min={dayOf(now)}
        max={dayOf(now + (LIMITS.notBeforeSeconds - DAY) * 1000)}
        value={draft.notBefore}
        onChange={(notBefore) => onChange({ ...draft, notBefore })}
      />
      <NativeSelect
        size="md"
        label={t('family.conditions.silence')}
        description={t('family.conditions.silenceText')}
        value={String(silenceSeconds)}
        data={[{ value: '0', label: t('family.conditions.noSilence') }, ...silences.map(choice)]}
        onChange={(event) => onChange({ ...draft, silenceSeconds: Number(event.currentTarget.value) })}
      />
    </SectionCard>
  );
}
