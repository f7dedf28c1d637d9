import { type BackupOverview, type FederationView, generateSecretPhrase } from '@wardkeep/client/browser';
import { distinctLabel } from '@wardkeep/client/internal';
import { Hint, Page, UnsavedInputGuard, useFormat, useNow } from '@wardkeep/ui';
import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useNavigate } from 'react-router';
import { GuardianProgress } from '../../device/guardian-progress.js';
import { type Heirs, type HeirsChoice, heirsOf } from '../../inheritance/plan/heirs-choice.js';
import type { Plans } from '../../inheritance/plan/own-plans.js';
import { firstPhraseDraft, type PhraseDraft, type PhraseFault } from '../../inheritance/plan/phrase-draft.js';
import { PhraseFields, PhraseSources } from '../../inheritance/plan/phrase-fields.js';
import { usePlanName } from '../../inheritance/plan/use-plan-name.js';
import { fullName } from '../../shell/full-name.js';
import { usePlace } from '../../shell/use-place.js';
import { EnrolmentError } from '../overridden-notice.js';
import { type DraftSecret, sizeOf, wipeSecret } from './draft.js';
import { withOwnerName } from './enrolled-identity.js';
import { ExposedNotice } from './exposed-notice.js';
import { formKindOf } from './form-kind.js';
import { IdentityForm } from './identity-form.js';
import { findKnownName, knownReach } from './known-owner.js';
import { LastStep } from './last-step.js';
import { MessageField } from './message-field.js';
import { MisspeltNotice } from './misspelt-notice.js';
import { isByName, type RecoveryDraft } from './owner-fields.js';
import { NOBODY, type OwnerDraft } from './person.js';
import { useReachEntry } from './reach-input.js';
import { readIdentity } from './read-identity.js';
import { reachText } from './read-reach.js';
import { SecretStep } from './secret-step.js';
import { useSessionOwner, useSessionState } from './session-state.js';
import { UnreachableNotice } from './unreachable-guardians.js';
import { useEnrolment } from './use-enrolment.js';

/** Steps at which the encrypted backup is already stored on the device, so the enrolment can be resumed. */
const STORED: ReadonlySet<string | null> = new Set(['stage', 'commit']);

interface ProtectStepsProps {
  readonly federation: FederationView;
  readonly own: Plans;
  /** The backup that gets a new version. Omit for a new backup. */
  readonly replaces?: BackupOverview;
  /** The beneficiaries, unless the owner changes them in the review. */
  readonly choice: HeirsChoice;
  /** Enrols a will. It takes one screen if the device knows the owner's name. */
  readonly isWill?: boolean;
  /** The owner has forgotten the memorable information of the backup that is replaced. */
  readonly isNewMemorable?: boolean;
  readonly onStored?: () => void;
}

/** The enrolment wizard. The secret, the memorable information and the secret phrase exist only in its state. */
export function ProtectSteps(props: ProtectStepsProps): React.JSX.Element {
  const { federation, replaces } = props;
  // Preloads the `later` messages, or the page would flash at the steps that need them.
  const { t } = useTranslation(['app', 'later']);
  const navigate = useNavigate();
  const format = useFormat();
  const nameOf = usePlanName();
  const now = useNow(60_000);
  const { federationId } = federation;
  const backupId = replaces?.backupId;
  const plans = props.own.plans.filter((plan) => plan.federation.federationId === federationId);
  const [wanted, goTo] = usePlace<'secret' | 'review'>('step', 'secret');
  const [secret, setSecret] = useState<DraftSecret | null>(null);
  // The people survive a reload, but are not carried over to her next backup.
  const [choice, setChoice, forgetChoice] = useSessionState(
    `wardkeep-who${JSON.stringify([backupId, props.choice])}`,
    props.choice,
  );
  useEffect(() => forgetChoice, [forgetChoice]);
  const replaced = replaces && withOwnerName(replaces);
  const knownName = findKnownName(replaces, plans, props.choice);
  const isOneScreen = props.isWill === true && knownName !== null;
  const first = { identity: knownName ?? NOBODY.identity };
  const draftId = backupId ?? (props.choice.to === 'plan' ? `-for-${props.choice.plan}` : '');
  const [kept, keepOwner, forgetOwner] = useSessionOwner(first, draftId);
  const typed: OwnerDraft = isOneScreen ? first : kept;
  const [isChangingName, setChangingName] = useState(false);
  const place = { plans, backupId, owner: replaced ?? { identity: typed.identity }, now };
  const heirs = heirsOf(choice, place);
  const [recovery, setRecovery] = useState<RecoveryDraft>({
    isWill: props.isWill ?? replaces?.isWill ?? false,
    // A renewal starts from her earlier answer.
    lock: replaces === undefined || replaces.isWill ? null : (replaces.lock ?? 'memorable'),
    memorable: '',
    again: '',
  });
  const [phrase, setPhrase] = useState(() => firstPhraseDraft(heirs?.plan ?? null, generateSecretPhrase()));
  const [fault, setFault] = useState<PhraseFault | null>(null);
  const [message, setMessage] = useState('');
  const enrolment = useEnrolment({
    federation,
    replaces,
    isNewMemorable: props.isNewMemorable === true,
    inputs: [secret, kept, recovery, choice, phrase, message],
    onFault: (found) => {
      setFault(found);
      if (found === 'untested') setPhrase((draft) => ({ ...draft, again: '' }));
    },
    onStored: () => {
      forgetOwner();
      props.onStored?.();
    },
  });
  const held = useRef<DraftSecret | null>(null);
  useEffect(
    () => () => {
      if (held.current !== null) wipeSecret(held.current);
    },
    [],
  );
  const isLost = secret === null && wanted !== 'secret';
  useEffect(() => {
    // A reload loses the secret, so return to the first step.
    if (isLost) void navigate(-1);
  }, [isLost, navigate]);
  // A stored backup can lack its name.
  const hasName = readIdentity(typed.identity, now).error === null;
  const step = isLost || wanted === 'secret' ? 'secret' : hasName && !isChangingName ? 'review' : 'owner';
  const back = (): void => void navigate(-1);
  const { isWill } = recovery;
  const others = props.own.overview.backups.filter(
    (each) => each.federationId === federationId && each.backupId !== backupId,
  );
  const byName = isByName(recovery);
  const mayHavePhrase = isWill || recovery.lock === 'memorable';
  // The backup would hold the heirs' phrase, which may open her other items.
  const usedPhrase: PhraseDraft = byName ? { ...phrase, source: 'none' } : phrase;
  const known = knownReach({ replaces, others, heirs }, typed.identity, now);
  const offered = { ...known, contact: known.contact || (typed.slip?.phone ?? '') };
  const entry = useReachEntry(typed.reach ?? reachText(offered), offered.contact, federation);
  const { contact, mail } = entry.reach;
  const owner = { identity: typed.identity, contact: contact || known.contact, mail: mail || known.mail };
  const resetPhraseFor = (next: Heirs | null): void => {
    const isSame = next?.plan === heirs?.plan && (next?.people.length === 0) === (heirs?.people.length === 0);
    if (!isSame) changePhrase(firstPhraseDraft(next?.plan ?? null, phrase.generated));
  };
  const changeOwner = (next: OwnerDraft): void => {
    resetPhraseFor(heirsOf(choice, { ...place, owner: replaced ?? next }));
    keepOwner(next);
  };
  const start = (chosen: DraftSecret, mayMakeNewKey = false): void => {
    const lock = byName ? { lock: 'name' as const } : { memorable: isWill ? null : recovery.memorable };
    enrolment.start({ secret: chosen, owner, lock, heirs, phrase: usedPhrase, message, mayMakeNewKey });
  };
  const onNewKey = secret === null || replaces !== undefined ? undefined : () => start(secret, true);
  const keep = (entered: DraftSecret): void => {
    const unfinished = props.own.overview.enrolments.filter((each) => each.backupId !== backupId);
    const taken = entered.label === replaces?.label ? [] : [...others, ...unfinished].map(({ label }) => label);
    const next = { ...entered, label: distinctLabel(entered.label, taken) };
    // The held secret is in use while the phrase is being tested.
    if (enrolment.isRunning) {
      wipeSecret(next);
      return;
    }
    if (held.current !== null) wipeSecret(held.current);
    held.current = next;
    setSecret(next);
    if (isOneScreen) start(next);
    else goTo('review');
  };
  const changePhrase = (next: PhraseDraft): void => {
    setFault(null);
    setPhrase(next);
  };
  const phraseFields =
    heirs === null || !mayHavePhrase ? null : (
      <PhraseFields
        {...{ heirs, federation, fault }}
        identity={owner.identity}
        draft={phrase}
        onChange={changePhrase}
      />
    );
  const room = federation.mostSecretBytes - (secret === null ? 0 : sizeOf(secret));
  const plan = heirs?.plan ?? null;
  const shown = enrolment.isSending ? 'run' : step;
  const heading = shown === 'secret' && props.isWill === true ? 'will' : shown;
  return (
    <UnsavedInputGuard isStored={enrolment.isSending && STORED.has(enrolment.progress.step)}>
      <Page
        key={shown}
        title={t(`protect.titles.${heading}`, { name: plan === null ? '' : nameOf(plan) })}
        {...(heading === 'review' ? {} : { text: t(`protect.texts.${heading}`) })}
      >
        {replaces === undefined || shown === 'run' ? null : (
          <ExposedNotice {...{ federation, replaces }} overview={props.own.overview} />
        )}
        {shown === 'secret' ? <UnreachableNotice federation={federation} isNew={replaces === undefined} /> : null}
        {shown === 'secret' && replaces?.holds !== undefined ? (
          <Hint>{t('change.holds', { labels: format.list(replaces.holds) })}</Hint>
        ) : null}
        {shown === 'run' ? <GuardianProgress progress={enrolment.progress} federation={federation} /> : null}
        {shown === 'secret' ? (
          <SecretStep
            limit={federation.mostSecretBytes}
            place={{ federationId, backupId }}
            initial={secret}
            label={props.isWill === true ? t('plan.will') : replaces?.label}
            kind={formKindOf(replaces ?? { isWill: props.isWill === true })}
            {...(isOneScreen ? { next: t('plan.saveWill') } : {})}
            onBack={back}
            onDone={keep}
          >
            {isOneScreen ? (
              <>
                {phraseFields}
                <Hint>{t('plan.storedUnder', { name: fullName(owner.identity) })}</Hint>
                <EnrolmentError error={enrolment.error} onNewKey={onNewKey} />
                <div role="status">{enrolment.isRunning ? t('phrase.checking') : null}</div>
              </>
            ) : null}
          </SecretStep>
        ) : null}
        {shown === 'owner' ? (
          <IdentityForm
            whose="own"
            initial={{ ...NOBODY, identity: typed.identity }}
            onBack={hasName ? () => setChangingName(false) : back}
            onDone={({ identity }) => {
              changeOwner({ ...typed, identity });
              setChangingName(false);
            }}
          />
        ) : null}
        {shown === 'review' && secret !== null ? (
          <LastStep
            {...{
              federation,
              replaces,
              secret,
              typed,
              entry,
              owner,
              recovery,
              place,
              choice,
              heirs,
              enrolment,
              onNewKey,
            }}
            isNewMemorable={props.isNewMemorable === true}
            entered={entry.reach}
            notice={typed.slip ? null : <MisspeltNotice others={others} identity={owner.identity} />}
            unlock={usedPhrase.source === 'none' ? 'quorum' : 'phrase'}
            heirsOptions={
              heirs === null ? null : (
                <>
                  {mayHavePhrase ? <PhraseSources heirs={heirs} draft={phrase} onChange={changePhrase} /> : null}
                  <MessageField room={room} value={message} onChange={setMessage} />
                </>
              )
            }
            onOwner={changeOwner}
            onRecovery={setRecovery}
            onChoice={(next) => {
              if (enrolment.isRunning) return;
              resetPhraseFor(heirsOf(next, place));
              setChoice(next);
            }}
            onChangeName={typed.slip ? undefined : () => setChangingName(true)}
            onBack={back}
            onDone={() => start(secret)}
          >
            {phraseFields}
          </LastStep>
        ) : null}
      </Page>
    </UnsavedInputGuard>
  );
}
