/** What a plan's card says about who can claim, and from when. */
import { Alert, Text } from '@mantine/core';
import { Icon, useFormat, useNow } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { fullName } from '../../shell/full-name.js';
import { startOf } from './days.js';
import { countsFrom, letterFacts, stricterUntil } from './letters.js';
import type { InheritancePlan, PlanItem } from './plans.js';

/** Puts into words the conditions that hold an item back after a death. */
export function useConditionsText({ federation }: InheritancePlan): (item: PlanItem) => string {
  const { t } = useTranslation('later');
  const format = useFormat();
  const now = useNow(60_000);
  return (item) => {
    const { waitingSeconds, together, notBefore } = letterFacts([item], federation, now);
    const { silenceSeconds = 0 } = item.policy.paths.inheritance ?? {};
    return [
      waitingSeconds === 0 ? t('plan.noWaiting') : t('plan.waiting', { span: format.duration(waitingSeconds * 1000) }),
      together === 1 ? [] : t('plan.together', { together }),
      notBefore === '' ? [] : t('plan.notBefore', { when: format.date(startOf(notBefore)) }),
      silenceSeconds === 0 ? [] : t('plan.silence', { span: format.duration(silenceSeconds * 1000) }),
    ]
      .flat()
      .join(' ');
  };
}

/** One sentence for each change that guardians do not apply yet. */
export function usePendingLines({ people, items }: InheritancePlan): readonly string[] {
  const { t } = useTranslation('later');
  const format = useFormat();
  const now = useNow(60_000);
  const until = stricterUntil(items);
  return [
    ...people.flatMap(({ identity }) => {
      const from = countsFrom(items, identity, now);
      if (from === null) return [];
      const waiting = items.filter((item) => countsFrom([item], identity, now) !== null);
      return t(waiting.length === items.length ? 'plan.newHeir' : 'plan.newHeirForSome', {
        name: fullName(identity),
        when: format.time(from),
        labels: format.list(waiting.map(({ backup }) => backup.label)),
      });
    }),
    ...(until === null ? [] : [t('plan.stricter', { when: format.time(until) })]),
  ];
}

export function PendingChanges({ plan }: { readonly plan: InheritancePlan }): React.JSX.Element | null {
  const lines = usePendingLines(plan);
  return lines.length === 0 ? null : (
    <Alert color="yellow" variant="light" role="status" icon={<Icon name="clock" />}>
      {lines.map((line) => (
        <Text key={line}>{line}</Text>
      ))}
    </Alert>
  );
}
