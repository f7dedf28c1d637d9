import { Button, Checkbox, Group, Text } from '@mantine/core';
import type { FederationView } from '@wardkeep/client/browser';
import { MAX_EXECUTORS } from '@wardkeep/protocol/internal';
import { Icon, readableBirthDate, SectionCard, useFormat } from '@wardkeep/ui';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { BeneficiaryForm, GuardianSelect } from './beneficiary-form.js';
import type { ExecutorDraft } from './family-draft.js';
import {
  choiceOf,
  distinctPeople,
  type HeirsChoice,
  heirsOf,
  type Known,
  peopleOf,
  togetherOf,
} from './heirs-choice.js';
import { OwnHeirNotice } from './own-heir-notice.js';
import { TogetherSelect } from './people-card.js';
import { DroppedPeople } from './people-changes.js';
import { canGrow, findPlan, idOf, mayBelongTo, personKey } from './plans.js';
import { usePlanName } from './use-plan-name.js';
import { fullName } from '../../shell/full-name.js';

interface WhoGetsThisProps {
  readonly known: Known;
  /** Empty if a later step asks which beneficiaries are guardians. */
  readonly guardians: FederationView['guardians'];
  readonly choice: HeirsChoice;
  readonly onChange: (choice: HeirsChoice) => void;
  readonly startsWithForm?: boolean;
  /** The item is locked by its owner's name, and so has no secret phrase. */
  readonly isByName?: boolean;
  /** The rest of the page. It is hidden while a person is being typed, who would otherwise be left out. */
  readonly children: ReactNode;
}

/** Returns to the page's heading when the form and the list replace each other, as a new page does. */
function useRestartOnSwap(isFormShown: boolean): void {
  const wasShown = useRef(false);
  useEffect(() => {
    if (wasShown.current === isFormShown) return;
    wasShown.current = isFormShown;
    document.querySelector<HTMLElement>('#content h1')?.focus();
    window.scrollTo(0, 0);
  }, [isFormShown]);
}

/** Asks who inherits an item: any of the people whom the owner has named before, and any new ones. */
export function WhoGetsThis(props: WhoGetsThisProps): React.JSX.Element {
  const { known, guardians, choice, onChange, isByName = false } = props;
  const { plans, backupId, owner = {}, now } = known;
  const { t } = useTranslation('later');
  const format = useFormat();
  const nameOf = usePlanName();
  const heirs = heirsOf(choice, known);
  const own = findPlan(plans, backupId);
  // A plan that names nobody, or people whom this device cannot read, can only be kept whole.
  const whole = own !== null && !canGrow(own) ? own : null;
  const isWhole = whole !== null && heirs?.plan === whole;
  const people = heirs === null || isWhole ? [] : peopleOf(heirs);
  const together = heirs === null ? 1 : togetherOf(heirs);
  // Keeps an unticked person on the list.
  const [typed, setTyped] = useState(people);
  // Keeps “together” while nobody is ticked.
  const [lastWanted, setLastWanted] = useState(1);
  const [form, setForm] = useState<{ readonly person?: ExecutorDraft } | null>(
    props.startsWithForm === true ? {} : null,
  );
  useRestartOnSwap(form !== null);
  const keyOf = ({ identity }: ExecutorDraft): string => personKey(identity, now);
  const isIn = (some: readonly ExecutorDraft[], person: ExecutorDraft): boolean =>
    some.some((each) => keyOf(each) === keyOf(person));
  const without = (some: readonly ExecutorDraft[], person?: ExecutorDraft): readonly ExecutorDraft[] =>
    some.filter((each) => person === undefined || keyOf(each) !== keyOf(person));
  const wanted = people.length === 0 ? lastWanted : Math.max(together, choice.to === 'people' ? choice.together : 1);
  const choose = (next: readonly ExecutorDraft[]): void => {
    setLastWanted(wanted);
    onChange(choiceOf(next, wanted, now));
  };
  const namesOf = (some: readonly ExecutorDraft[]): string =>
    format.list(some.map(({ identity }) => fullName(identity)));
  if (form !== null) {
    const others = without(people, form.person);
    return (
      <SectionCard title={t('family.people.add')} text={t('family.person.text')}>
        {others.length === 0 ? null : <Text fw={600}>{t('who.soFar', { names: namesOf(others) })}</Text>}
        <BeneficiaryForm
          guardians={[]}
          initial={form.person}
          next={t('family.person.done')}
          onBack={() => setForm(null)}
          onDone={(person) => {
            setTyped([...without(typed, form.person), person]);
            choose([...others, person]);
            setForm(null);
          }}
        />
      </SectionCard>
    );
  }
  const ownerPlans = plans.filter((plan) => plan === own || mayBelongTo(plan, owner, now));
  const named = ownerPlans.flatMap((plan) => plan.people);
  const isFull = people.length >= MAX_EXECUTORS;
  const newPlan = heirs?.people ?? [];
  const withPhrase = newPlan.filter((person) =>
    ownerPlans.some((plan) => plan.unlock === 'phrase' && isIn(plan.people, person)),
  );
  return (
    <>
      <SectionCard title={t('who.title')} text={heirs === null && own === null ? t('who.text') : undefined}>
        {whole === null ? null : (
          <Checkbox
            size="md"
            label={nameOf(whole)}
            checked={isWhole}
            onChange={() => onChange(isWhole ? { to: 'nobody' } : { to: 'plan', plan: idOf(whole) })}
          />
        )}
        {distinctPeople([...named, ...typed, ...people], now).map((person) => {
          const name = fullName(person.identity);
          const isChosen = isIn(people, person);
          return (
            <Group key={keyOf(person)} justify="space-between" gap="xs">
              <Checkbox
                size="md"
                label={name}
                description={readableBirthDate(person.identity.dateOfBirth)}
                checked={isChosen}
                disabled={isFull && !isChosen}
                onChange={() => choose(isChosen ? without(people, person) : [...people, person])}
              />
              {isChosen && !isIn(named, person) ? (
                <Button
                  size="sm"
                  variant="subtle"
                  aria-label={t('family.people.changeOne', { name })}
                  onClick={() => setForm({ person })}
                >
                  {t('family.people.change')}
                </Button>
              ) : null}
            </Group>
          );
        })}
        <OwnHeirNotice {...{ people, owner, now }} />
        {isFull ? null : (
          <Button variant="light" leftSection={<Icon name="plus" />} onClick={() => setForm({})}>
            {t('family.people.add')}
          </Button>
        )}
        {people.length > 0 || whole?.people.length === 0 || (isByName && choice.to !== 'anyone') ? null : (
          <Checkbox
            size="md"
            label={t('family.way.anyone')}
            checked={choice.to === 'anyone'}
            onChange={() => onChange({ to: choice.to === 'anyone' ? 'nobody' : 'anyone' })}
          />
        )}
        {people.length < 2 ? null : (
          <Text size="sm">{t(together === 1 ? 'who.alone' : 'who.together', { together })}</Text>
        )}
        <TogetherSelect
          count={newPlan.length}
          value={together}
          onChange={(next) => onChange(choiceOf(people, next, now))}
        />
        {(guardians.length === 0 ? [] : newPlan).map((person) => (
          <GuardianSelect
            key={keyOf(person)}
            guardians={guardians}
            name={people.length > 1 ? fullName(person.identity) : undefined}
            value={person.guardianIndex}
            onChange={(guardianIndex) => choose([...people, { ...person, guardianIndex }])}
          />
        ))}
        {withPhrase.length === 0 || isByName ? null : (
          <Text size="sm">{t('who.ownPhrase', { names: namesOf(withPhrase) })}</Text>
        )}
        {heirs === null && own !== null ? <DroppedPeople {...{ plans, backupId, isByName }} /> : null}
      </SectionCard>
      {props.children}
    </>
  );
}
