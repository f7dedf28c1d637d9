import { Radio, Stack } from '@mantine/core';
import type { FederationView } from '@wardkeep/client/browser';
import { useNow } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { BackAndNext } from '../../shell/back-and-next.js';
import { BeneficiaryForm } from './beneficiary-form.js';
import type { HeirsChoice } from './heirs-choice.js';
import { canGrow, findPlan, idOf, type InheritancePlan, mayBelongTo, type OwnerNames } from './plans.js';
import { usePlanName } from './use-plan-name.js';

interface HeirsStepProps {
  readonly federation: FederationView;
  /** The plans with these guardians. */
  readonly plans: readonly InheritancePlan[];
  /** The backup that gets a new version, if any. */
  readonly backupId: string | undefined;
  readonly owner: OwnerNames;
  readonly initial: HeirsChoice;
  /** False for a will, which somebody must inherit. */
  readonly allowsNobody: boolean;
  readonly onBack: () => void;
  readonly onDone: (choice: HeirsChoice) => void;
}

/** Asks who inherits a backup: the people of an existing plan, someone new, anyone with the phrase, or nobody. */
export function HeirsStep(props: HeirsStepProps): React.JSX.Element {
  const { federation, plans, backupId, owner, initial, allowsNobody, onBack, onDone } = props;
  const { t } = useTranslation('later');
  const nameOf = usePlanName();
  const own = findPlan(plans, backupId);
  const now = useNow(60_000);
  const chosen = initial.to === 'plan' ? findPlan(plans, initial.plan) : null;
  const offered = plans.filter(
    (plan) => plan === own || plan === chosen || (canGrow(plan) && mayBelongTo(plan, owner, now)),
  );
  const [value, setValue] = useState((): string => {
    if (initial.to === 'person' || initial.to === 'anyone') return initial.to;
    const plan = initial.to === 'plan' ? chosen : offered[0];
    return plan === null || plan === undefined ? 'person' : idOf(plan);
  });
  const others = ['person', ...(own?.people.length === 0 ? [] : ['anyone']), ...(allowsNobody ? ['nobody'] : [])];
  return (
    <Stack gap="lg">
      <Radio.Group label={t('family.way.question')} value={value} onChange={setValue}>
        <Stack gap="xs" mt="xs">
          {offered.map((plan) => (
            <Radio key={idOf(plan)} size="md" value={idOf(plan)} label={nameOf(plan)} />
          ))}
          {others.map((other) => (
            <Radio key={other} size="md" value={other} label={t(`family.way.${other}`)} />
          ))}
        </Stack>
      </Radio.Group>
      {value === 'person' ? (
        <BeneficiaryForm
          guardians={federation.guardians}
          initial={initial.to === 'person' ? initial.person : undefined}
          onBack={onBack}
          onDone={(person) => onDone({ to: 'person', person })}
        />
      ) : (
        <BackAndNext
          onBack={onBack}
          onNext={() => onDone(value === 'anyone' || value === 'nobody' ? { to: value } : { to: 'plan', plan: value })}
        />
      )}
    </Stack>
  );
}
