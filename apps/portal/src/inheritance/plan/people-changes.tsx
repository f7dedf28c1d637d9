import { Stack, Text } from '@mantine/core';
import {
  type BeneficiaryEffects,
  beneficiaryEffects,
  type LeftItem,
  mayHaveSameOwner,
} from '@wardkeep/client/internal';
import type { IdentityInput } from '@wardkeep/protocol/internal';
import { useFormat, useNow } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import type { FamilyDraft } from './family-draft.js';
import { type Heirs, peopleOf, togetherOf } from './heirs-choice.js';
import type { InheritancePlan, PlanItem } from './plans.js';
import { fullName } from '../../shell/full-name.js';
import { useOverview } from '../../device/use-overview.js';

/** What it does to give some items of the plans these beneficiaries. */
export function usePeopleEffects(
  plans: readonly InheritancePlan[],
  isChanged: (item: PlanItem) => boolean,
  { executors, together }: Pick<FamilyDraft, 'executors' | 'together'>,
): BeneficiaryEffects {
  const now = useNow(60_000);
  const enrolments = useOverview().data?.enrolments ?? [];
  const left = ({ backup, policy }: PlanItem): LeftItem => ({
    ...backup,
    policy,
    hasPhrase: backup.heirs?.unlock !== 'quorum',
  });
  const all = plans.flatMap(({ items }) => items);
  const changed = all.filter(isChanged);
  const isOfSameOwner = ({ backup }: PlanItem): boolean =>
    changed.some((each) => mayHaveSameOwner(each.backup, backup, now));
  const wanted = { people: executors.map(({ identity }) => identity), together };
  return beneficiaryEffects(
    changed.map(left),
    wanted,
    all.filter((item) => !isChanged(item) && isOfSameOwner(item)).map(left),
    now,
    enrolments.filter(({ backupId }) => changed.every(({ backup }) => backup.backupId !== backupId)),
  );
}

/** Says when a change of beneficiaries takes effect, and what it leaves to do. */
export function PeopleChanges({
  effects,
  isSaved = false,
}: {
  readonly effects: BeneficiaryEffects;
  readonly isSaved?: boolean;
}): React.JSX.Element | null {
  const { t } = useTranslation(['app', 'later']);
  const format = useFormat();
  const { removed, added, addedFrom, hasGap, suggestsNewPhrase, stillNamedIn, otherPhraseIn } = effects;
  if (removed.length + added.length === 0) return null;
  const namesOf = (people: readonly IdentityInput[]) => ({ names: format.list(people.map(fullName)) });
  const labelsOf = (labels: readonly string[]) => ({
    labels: format.list(labels),
  });
  return (
    <Stack gap="xs">
      {isSaved ? null : <Text>{t('family.effect.onSave')}</Text>}
      {removed.length === 0 ? null : <Text fw={600}>{t('family.effect.removed', namesOf(removed))}</Text>}
      {suggestsNewPhrase ? <Text>{t('family.effect.newPhrase')}</Text> : null}
      {stillNamedIn.length === 0 ? null : <Text>{t('family.effect.stillNamed', labelsOf(stillNamedIn))}</Text>}
      {added.length === 0 ? null : (
        <Text fw={600}>
          {addedFrom === null
            ? t('family.effect.addedNow', namesOf(added))
            : t('family.effect.added', { ...namesOf(added), when: format.time(addedFrom) })}
        </Text>
      )}
      {hasGap ? <Text>{t('family.effect.gap')}</Text> : null}
      {otherPhraseIn.length === 0 ? null : <Text>{t('family.effect.otherPhrase', labelsOf(otherPhraseIn))}</Text>}
    </Stack>
  );
}

/** The same for a renewal, which sets the phrase itself. */
export function RenewedPeople({
  plans,
  heirs,
}: {
  readonly plans: readonly InheritancePlan[];
  readonly heirs: Heirs;
}): React.JSX.Element | null {
  const draft = { executors: peopleOf(heirs), together: togetherOf(heirs) };
  const effects = usePeopleEffects(plans, ({ policy }) => policy === heirs.previous, draft);
  // `findPeopleFault` refuses such a renewal.
  return heirs.plan === null && heirs.people.length === 0 ? null : (
    <PeopleChanges effects={{ ...effects, suggestsNewPhrase: false, otherPhraseIn: [] }} />
  );
}

/** The same for a renewal that leaves the item to nobody. The secret phrase then opens nothing of it. */
export function DroppedPeople(props: {
  readonly plans: readonly InheritancePlan[];
  readonly backupId: string | undefined;
  readonly isByName: boolean;
}): React.JSX.Element {
  const { t } = useTranslation('later');
  const nobody = { executors: [], together: 1 };
  const effects = usePeopleEffects(props.plans, ({ backup }) => backup.backupId === props.backupId, nobody);
  const isWill = props.plans.some(({ items }) =>
    items.some(({ backup }) => backup.backupId === props.backupId && backup.isWill),
  );
  // A will cannot be renewed so.
  if (isWill) return <Text>{t('family.dropped.will')}</Text>;
  return (
    <>
      <PeopleChanges effects={{ ...effects, suggestsNewPhrase: false }} />
      <Text size="sm">{t(props.isByName ? 'family.dropped.appointedByName' : 'family.dropped.appointed')}</Text>
    </>
  );
}
