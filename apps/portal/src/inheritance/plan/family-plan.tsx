import { Alert, Button, Checkbox, Group, List, Stack, Text } from '@mantine/core';
import type { OwnPolicy } from '@wardkeep/client/internal';
import { type HeirsCondition, LIMITS } from '@wardkeep/protocol/internal';
import { ErrorText, Icon, isPendingError, Page, SectionCard, UnsavedInputGuard, useFormat, useNow } from '@wardkeep/ui';
import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, useNavigate } from 'react-router';
import { useSessionState } from '../../backups/enrolment/session-state.js';
import { PendingActs } from '../../backups/notices/pending-acts.js';
import { RenewalLinks } from '../../backups/renewal-links.js';
import { TooFewNotice } from '../../backups/too-few-notice.js';
import { UnrestoredNotice } from '../../backups/unrestored-notice.js';
import { GuardianProgress } from '../../device/guardian-progress.js';
import { useTask } from '../../device/use-task.js';
import { usePlace } from '../../shell/use-place.js';
import { BeneficiaryForm } from './beneficiary-form.js';
import { ConditionsCard } from './conditions-card.js';
import { ConsentStep } from './consent-step.js';
import { faultOf } from './draft-fault.js';
import { draftOf, type FamilyDraft, namesNobody, pendingChanges, unreadableExecutors } from './family-draft.js';
import { GuardianNotesCard, InformedCard } from './guardian-notes-card.js';
import { OwnHeirNotice } from './own-heir-notice.js';
import { PeopleCard } from './people-card.js';
import { PeopleChanges, usePeopleEffects } from './people-changes.js';
import { PeopleSaved } from './people-saved.js';
import { backupIdsOf, type InheritancePlan, type PlanItem } from './plans.js';
import { changesOf, previewChanges, type PreviewedChange, saveChanges } from './save-plan.js';
import { usePlanName } from './use-plan-name.js';
import { UnfinishedNotice } from '../../backups/missing-items-notices.js';
import { useOverview } from '../../device/use-overview.js';

/** When a change that makes access easier takes effect, in milliseconds since 1970. */
const looserFrom = (signedAt: number): number => signedAt + LIMITS.looserInheritanceSeconds * 1000;

/** Explains that stricter rules apply at once and looser ones after 30 days. */
function TakesEffect({ waits }: { readonly waits: readonly HeirsCondition[] }): React.JSX.Element {
  const { t } = useTranslation('later');
  const format = useFormat();
  const when = format.date(looserFrom(useNow(60_000)));
  return (
    <SectionCard title={t('family.effect.title')} text={t('family.effect.now')}>
      {waits.length === 0 ? null : (
        <div>
          <Text fw={600}>{t('family.effect.later', { when })}</Text>
          <List spacing={4} mt="xs">
            {waits.map((field) => (
              <List.Item key={field}>{t(`family.effect.fields.${field}`)}</List.Item>
            ))}
          </List>
          <Text size="sm" c="dimmed" mt="xs">
            {t('family.effect.why')}
          </Text>
        </div>
      )}
    </SectionCard>
  );
}

/** Shows until when the previous rules still apply. */
function StillWaits({ policy }: { readonly policy: Pick<OwnPolicy, 'number' | 'issuedAt'> }): React.JSX.Element | null {
  const { t } = useTranslation('later');
  const format = useFormat();
  const now = useNow(60_000);
  const { number, issuedAt } = policy;
  const from = looserFrom(issuedAt);
  if (number === 1 || now >= from) return null;
  return <Text size="sm">{t('family.effect.waits', { when: format.date(issuedAt), from: format.date(from) })}</Text>;
}

interface ItemsCardProps {
  readonly items: readonly PlanItem[];
  /** Ids of the backups that keep their own conditions. */
  readonly excluded: readonly string[];
  readonly onChange: (excluded: readonly string[]) => void;
}

function ItemsCard({ items, excluded, onChange }: ItemsCardProps): React.JSX.Element {
  const { t } = useTranslation(['app', 'later']);
  return (
    <SectionCard title={t('family.items.title')} text={t('family.items.text')}>
      {items.map(({ backup: { backupId, label } }) => (
        <Checkbox
          key={backupId}
          label={label}
          checked={!excluded.includes(backupId)}
          onChange={({ currentTarget: { checked } }) =>
            onChange(checked ? excluded.filter((id) => id !== backupId) : [...excluded, backupId])
          }
        />
      ))}
    </SectionCard>
  );
}

interface FamilyPlanProps {
  readonly plans: readonly InheritancePlan[];
  /** Edits the beneficiaries, and no other condition. */
  readonly isPeopleOnly: boolean;
  /** Starts with the plan's other items unticked. */
  readonly isOneItem: boolean;
  readonly plan: InheritancePlan;
  /** The item whose conditions the form starts with. */
  readonly shown: PlanItem;
}

/** Edits the beneficiaries and release conditions of all items in a plan. No secret is needed. */
export function FamilyPlan({ plans, plan, shown, isPeopleOnly, isOneItem }: FamilyPlanProps): React.JSX.Element {
  const { t } = useTranslation('later');
  const navigate = useNavigate();
  const format = useFormat();
  const task = useTask();
  const now = useNow(60_000);
  const name = usePlanName()(plan);
  const { federation, unlock } = plan;
  const { enrolments = [], pendingActs = [] } = useOverview().data ?? {};
  const error = isPendingError(task.error) && pendingActs.length === 0 ? null : task.error;
  const unfinished = enrolments.filter(
    ({ backupId: id, beneficiaries = [] }) => beneficiaries.length > 0 && !backupIdsOf(plan).includes(id),
  );
  const { policy } = shown;
  const { backupId } = shown.backup;
  const saved = useMemo(() => draftOf(policy), [policy]);
  const key = `wardkeep-${isPeopleOnly ? 'people' : 'family'}-${backupId}-${String(policy.number)}`;
  const [draft, keep, forget] = useSessionState(key, saved);
  const [excluded, keepExcluded, forgetExcluded] = useSessionState<readonly string[]>(
    `${key}-${isOneItem ? 'others' : 'excluded'}`,
    isOneItem ? backupIdsOf(plan).filter((id) => id !== backupId) : [],
  );
  // The shown item is saved last, so that a reload after a failure finds the draft and the unsaved items.
  const [items, setItems] = useState(() => [...plan.items.filter((item) => item !== shown), shown]);
  const [step, goTo] = usePlace<'plan' | number>('step', 'plan');
  // The form would otherwise reappear while the next page loads.
  const [isSaved, setSaved] = useState(false);
  const [asked, setAsked] = useState<readonly PreviewedChange[] | null>(null);
  const isBusy = task.isRunning || isSaved;
  const hasPhrase = unlock !== 'quorum';
  const unreadableCount = unreadableExecutors(policy).length;
  const admitsAnyone = saved.executors.length + unreadableCount === 0 && !namesNobody(policy);
  const hasLetters = !isPeopleOnly && (admitsAnyone || draft.executors.length + unreadableCount > 0);
  const isEdited = JSON.stringify(draft) !== JSON.stringify(saved);
  const chosen = items.filter(({ backup }) => !excluded.includes(backup.backupId));
  const changes = changesOf(chosen, { draft, saved, now, isPeopleOnly });
  const labelsOf = (some: readonly PlanItem[]): string => format.list(some.map(({ backup }) => backup.label));
  const unsaved = labelsOf(changes.map(({ item }) => item));
  const done = chosen.filter((item) => !plan.items.includes(item) && !changes.some((change) => change.item === item));
  const looserIn = (change: (typeof changes)[number]) =>
    pendingChanges(change.draft, change.item.policy, federation.policies.inheritanceWaitingSeconds);
  const waits = changes.flatMap(looserIn);
  const unrenewed = changes.filter((each) => each.item.backup.isUnopenedWill === true && looserIn(each).length > 0);
  const effects = usePeopleEffects(plans, ({ backup }) => chosen.some((each) => each.backup === backup), draft);
  const fault = faultOf(draft, {
    federation,
    signed: chosen.flatMap((item) => item.policy.paths.inheritance ?? []),
    unreadableCount,
    now,
  });
  const isTimed = isPeopleOnly
    ? waits.some((field) => field !== 'executors' || effects.addedFrom === null)
    : changes.length > 0;
  const save = (agreed?: readonly PreviewedChange[]): void => {
    setAsked(null);
    void task.run(async (client, options) => {
      const previewed = agreed ?? (await previewChanges(client, changes, options));
      if (agreed === undefined && previewed.some(({ needsConsent }) => needsConsent)) {
        setAsked(previewed);
        return;
      }
      const onSaved = (next: PlanItem): void =>
        setItems((all) => all.map((each) => (each.backup === next.backup ? next : each)));
      await saveChanges(client, previewed, onSaved, options);
      for (const { backup } of items.filter((item) => !chosen.includes(item)))
        await client.keepUnchanged(backup.backupId, 'heir', options);
      setSaved(true);
      forget();
      forgetExcluded();
      if (!hasLetters) return;
      const changed = changes[0]?.item.backup.backupId ?? backupId;
      await navigate(`/inheritance/letters?backup=${changed}`, { replace: true, state: { saved: true } });
    });
  };
  const setPerson = (place: number, executor: FamilyDraft['executors'][number]): void => {
    setAsked(null);
    const others = draft.executors.slice(0, place);
    keep({ ...draft, executors: [...others, executor, ...draft.executors.slice(place + 1)] });
    void navigate(-1);
  };
  if (isSaved && !hasLetters) return <PeopleSaved effects={effects} backups={chosen.map(({ backup }) => backup)} />;
  const part = { draft, onChange: keep };
  return (
    <UnsavedInputGuard isStored={isBusy || (step === 'plan' && (!isEdited || unrenewed.length > 0))}>
      {step !== 'plan' ? (
        <Page key={step} title={t('family.person.title')} text={t('family.person.text')}>
          <BeneficiaryForm
            guardians={federation.guardians}
            next={t('family.person.done')}
            initial={draft.executors[step]}
            onBack={() => void navigate(-1)}
            onDone={(executor) => setPerson(step, executor)}
          />
        </Page>
      ) : isBusy ? (
        <Page key="run" title={t('family.saving')}>
          <GuardianProgress progress={task.progress} federation={federation} />
        </Page>
      ) : asked !== null ? (
        <ConsentStep
          labels={asked.map(({ backup }) => backup.label)}
          differences={asked.flatMap(({ differences }) => differences)}
          onBack={() => setAsked(null)}
          onAgree={() => save(asked)}
        />
      ) : (
        <Page
          key="plan"
          title={t(isPeopleOnly ? 'who.title' : 'family.conditions.title')}
          text={isPeopleOnly ? labelsOf(chosen) : t('family.text', { name })}
        >
          <PendingActs only={({ type }) => type === 'policy'} />
          {isPeopleOnly ? null : (
            <Alert variant="light" icon={<Icon name="info" />} title={t('family.rulesTitle')}>
              {t(hasPhrase ? 'family.rules' : 'family.rulesOpen', { needed: federation.size.approvalThreshold })}
            </Alert>
          )}
          <UnrestoredNotice />
          <UnfinishedNotice items={unfinished} />
          <StillWaits policy={policy} />
          <PeopleCard {...part} unreadableCount={unreadableCount} admitsAnyone={admitsAnyone} onPerson={goTo} />
          <OwnHeirNotice people={draft.executors} owner={shown.backup} now={now} />
          <PeopleChanges effects={effects} />
          {isPeopleOnly ? null : (
            <>
              <ConditionsCard {...part} federation={federation} unlock={unlock} />
              <GuardianNotesCard {...part} backupId={backupId} />
              <InformedCard {...part} />
            </>
          )}
          {items.length > 1 ? <ItemsCard items={plan.items} excluded={excluded} onChange={keepExcluded} /> : null}
          {changes.length > 0 && !isEdited ? <Text>{t('family.items.differ', { labels: unsaved })}</Text> : null}
          {isTimed ? <TakesEffect waits={[...new Set(waits)]} /> : null}
          {unrenewed.length === 0 ? null : (
            <SectionCard title={t('family.changed.will')} text={t('family.changed.willText')}>
              <RenewalLinks backups={unrenewed.map(({ item }) => item.backup)} action={t('family.changed.renew')} />
            </SectionCard>
          )}
          {done.length > 0 && changes.length > 0 ? (
            <ErrorText>{t('family.items.partly', { saved: labelsOf(done), unsaved })}</ErrorText>
          ) : null}
          {error === null ? null : <TooFewNotice error={error} federation={federation} />}
          {fault === null ? null : <ErrorText>{t(`family.faults.${fault}`)}</ErrorText>}
          <Stack gap="sm">
            <Button
              size="lg"
              disabled={changes.length === 0 || fault !== null || unrenewed.length > 0}
              onClick={() => save()}
            >
              {t('family.save')}
            </Button>
            <Group gap="sm">
              {isEdited ? (
                <Button
                  variant="default"
                  onClick={() => {
                    keep(saved);
                    forget();
                  }}
                >
                  {t('family.undo')}
                </Button>
              ) : (
                <Button
                  variant="light"
                  leftSection={<Icon name="print" />}
                  component={Link}
                  to={`/inheritance/letters?backup=${backupId}`}
                >
                  {t('family.toLetters')}
                </Button>
              )}
              <Button variant="default" component={Link} to="/inheritance">
                {t('shell.back')}
              </Button>
            </Group>
          </Stack>
        </Page>
      )}
    </UnsavedInputGuard>
  );
}
