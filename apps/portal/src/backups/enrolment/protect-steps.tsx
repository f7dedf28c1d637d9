import { Alert } from '@mantine/core';
import { type BackupOverview, type FederationView, generateSecretPhrase } from '@wardkeep/client/browser';
import { distinctLabel, isSamePerson } from '@wardkeep/client/internal';
import { findMailAddress } from '@wardkeep/protocol/internal';
import { ErrorText, Hint, Icon, Page, UnsavedInputGuard, useFormat, useNow } from '@wardkeep/ui';
import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useNavigate } from 'react-router';
import { GuardianProgress } from '../../device/guardian-progress.js';
import {
  findPeopleFault,
  type Heirs,
  type HeirsChoice,
  heirsOf,
  templateOf,
} from '../../inheritance/plan/heirs-choice.js';
import type { Plans } from '../../inheritance/plan/own-plans.js';
import { RenewedPeople } from '../../inheritance/plan/people-changes.js';
import { firstPhraseDraft, type PhraseDraft, type PhraseFault } from '../../inheritance/plan/phrase-draft.js';
import { PhraseFields, PhraseSources } from '../../inheritance/plan/phrase-fields.js';
import { personKey } from '../../inheritance/plan/plans.js';
import { usePlanName } from '../../inheritance/plan/use-plan-name.js';
import { WhoGetsThis } from '../../inheritance/plan/who-gets-this.js';
import { BackAndNext } from '../../shell/back-and-next.js';
import { usePlace } from '../../shell/use-place.js';
import { EnrolmentError } from '../overridden-notice.js';
import { RenewalDifferences } from './differences.js';
import { type DraftSecret, NOBODY, sizeOf, wipeSecret } from './draft.js';
import { withOwnerName } from './enrolled-identity.js';
import { Folded } from './folded.js';
import { MessageField } from './message-field.js';
import { type OwnerDraft, OwnerStep, type RecoveryDraft, recoveryFault } from './owner-step.js';
import { Review } from './review.js';
import { presentNameOf, warningAddressOf } from './same-owner.js';
import { SecretStep } from './secret-step.js';
import { useSessionState } from './session-state.js';
import { BEFORE, placeOf, type Step } from './steps.js';
import { UnreachableNotice } from './unreachable-guardians.js';
import { useEnrolment } from './use-enrolment.js';
import { fullName } from '../../shell/full-name.js';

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
  /** Number of steps that came before. */
  readonly earlier?: number;
  readonly onStored?: () => void;
}

/** The owner's details, taken from the replaced backup, the plan or earlier backups, in that order. */
function knownOwner({ own, federation, replaces }: ProtectStepsProps, heirs: Heirs | null): OwnerDraft {
  const all = own.overview.backups.filter(({ federationId }) => federationId === federation.federationId);
  const sources = replaces === undefined ? (heirs?.plan?.items.map(({ backup }) => backup) ?? all) : [replaces];
  const reach = heirs === null ? undefined : templateOf(heirs)?.plan?.owner;
  const identity = presentNameOf(sources);
  return {
    identity: identity ?? NOBODY.identity,
    contact: reach?.contact ?? '',
    mail: replaces?.mail?.address ?? reach?.mail ?? (replaces === undefined ? warningAddressOf(all, identity) : ''),
  };
}

/** The enrolment wizard. The secret, the memorable information and the secret phrase exist only in its state. */
export function ProtectSteps(props: ProtectStepsProps): React.JSX.Element {
  const { federation, replaces, earlier = 0 } = props;
  // Preloads the `later` messages, or the page would flash at the steps that need them.
  const { t } = useTranslation(['app', 'later']);
  const navigate = useNavigate();
  const format = useFormat();
  const nameOf = usePlanName();
  const now = useNow(60_000);
  const { federationId } = federation;
  const backupId = replaces?.backupId;
  const plans = props.own.plans.filter((plan) => plan.federation.federationId === federationId);
  const [wanted, goTo] = usePlace<Step>('step', 'secret');
  const [secret, setSecret] = useState<DraftSecret | null>(null);
  // The people survive a reload, but are not carried over to her next backup.
  const [choice, setChoice, forgetChoice] = useSessionState(
    `wardkeep-who${JSON.stringify([backupId, props.choice])}`,
    props.choice,
  );
  useEffect(() => forgetChoice, [forgetChoice]);
  const replaced = replaces && withOwnerName(replaces);
  const [known] = useState(() => knownOwner(props, heirsOf(choice, { plans, backupId, owner: replaced ?? {}, now })));
  const isOneScreen = props.isWill === true && known.identity !== NOBODY.identity;
  const [typed, keepOwner, forgetOwner] = useSessionState(`wardkeep-owner${backupId ?? ''}`, known);
  const place = { plans, backupId, owner: replaced ?? { identity: (isOneScreen ? known : typed).identity }, now };
  const heirs = heirsOf(choice, place);
  const [recovery, setRecovery] = useState<RecoveryDraft>({
    isWill: props.isWill ?? replaces?.isWill ?? false,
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
    inputs: [secret, typed, recovery, choice, phrase, message],
    onFault: (found) => {
      setFault(found);
      if (found === 'untested') setPhrase((draft) => ({ ...draft, again: '' }));
    },
    onStored: () => {
      forgetOwner();
      props.onStored?.();
    },
  });
  const { preview } = enrolment;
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
    if (isLost) void navigate(-BEFORE[wanted]);
  }, [isLost, wanted, navigate]);
  // The browser's Forward button must not skip the second entry of changed memorable information.
  const step = isLost ? 'secret' : wanted !== 'secret' && recoveryFault(recovery) !== null ? 'owner' : wanted;
  const back = (): void => void navigate(-1);
  const { isWill } = recovery;
  const contact = typed.contact.trim();
  const others = props.own.overview.backups.filter(
    (each) => each.federationId === federationId && each.backupId !== backupId,
  );
  // Someone else who shares the device must not inherit the known owner's address.
  const addressOf = ({ identity }: OwnerDraft): string =>
    replaces !== undefined || known.identity === NOBODY.identity || isSamePerson(known.identity, identity, now)
      ? known.mail
      : warningAddressOf(others, identity);
  const resetPhraseFor = (next: Heirs | null): void => {
    const isSame = next?.plan === heirs?.plan && (next?.people.length === 0) === (heirs?.people.length === 0);
    if (!isSame) changePhrase(firstPhraseDraft(next?.plan ?? null, phrase.generated));
  };
  const changeOwner = (next: OwnerDraft): void => {
    resetPhraseFor(heirsOf(choice, { ...place, owner: replaced ?? next }));
    keepOwner(next.mail === addressOf(typed) ? { ...next, mail: addressOf(next) } : next);
  };
  const mail = typed.mail.trim() || (findMailAddress(contact) ?? addressOf(typed));
  const owner = isOneScreen ? known : { identity: typed.identity, contact: contact || known.contact, mail };
  const start = (chosen: DraftSecret, mayMakeNewKey = false): void => {
    const memorable = isWill ? null : recovery.memorable;
    enrolment.start({ secret: chosen, owner, memorable, heirs, phrase, message, mayMakeNewKey });
  };
  const onNewKey = secret === null || replaces !== undefined ? undefined : () => start(secret, true);
  const keep = (entered: DraftSecret): void => {
    const taken = entered.label === replaces?.label ? [] : others.map(({ label }) => label);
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
    else goTo('owner');
  };
  const changePhrase = (next: PhraseDraft): void => {
    setFault(null);
    setPhrase(next);
  };
  const phraseFields =
    heirs === null ? null : (
      <PhraseFields
        {...{ heirs, federation, fault }}
        identity={owner.identity}
        draft={phrase}
        onChange={changePhrase}
      />
    );
  const room = federation.mostSecretBytes - (secret === null ? 0 : sizeOf(secret));
  const plan = heirs?.plan ?? null;
  const peopleFault = findPeopleFault(heirs, federation, now);
  const shown = enrolment.isSending ? 'run' : step;
  const isRenamed =
    shown === 'review' &&
    plan?.items.some(({ backup }) => backup.backupId !== backupId) === true &&
    known.identity !== NOBODY.identity &&
    personKey(known.identity, now) !== personKey(owner.identity, now);
  const heading = shown === 'secret' && props.isWill === true ? 'will' : shown;
  return (
    <UnsavedInputGuard isStored={enrolment.isSending && STORED.has(enrolment.progress.step)}>
      <Page
        key={shown}
        step={shown === 'run' || isOneScreen ? undefined : placeOf(shown, earlier)}
        title={t(`protect.titles.${heading}`, { name: plan === null ? '' : nameOf(plan) })}
        text={t(`protect.texts.${heading}`)}
      >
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
            {...(props.isWill === true ? { kind: 'file' as const } : {})}
            {...(isOneScreen ? { next: t('plan.saveWill') } : {})}
            onBack={back}
            onDone={keep}
          >
            {isOneScreen ? (
              <>
                {phraseFields}
                <Hint>{t('plan.storedUnder', { name: fullName(known.identity) })}</Hint>
                <EnrolmentError error={enrolment.error} onNewKey={onNewKey} />
                <div role="status">{enrolment.isRunning ? t('phrase.checking') : null}</div>
              </>
            ) : null}
          </SecretStep>
        ) : null}
        {shown === 'owner' ? (
          <OwnerStep
            federation={federation}
            owner={typed}
            recovery={recovery}
            note={
              replaces?.isWill === false
                ? t(props.isNewMemorable === true ? 'change.newMemorable' : 'change.sameMemorable')
                : null
            }
            onOwner={changeOwner}
            onRecovery={setRecovery}
            onBack={back}
            onDone={() => goTo('review')}
          />
        ) : null}
        {shown === 'review' && secret !== null ? (
          <WhoGetsThis
            known={place}
            guardians={federation.guardians}
            choice={choice}
            onChange={(next) => {
              if (enrolment.isRunning) return;
              resetPhraseFor(heirsOf(next, place));
              setChoice(next);
            }}
          >
            <Review
              {...{ federation, secret, owner, heirs, isWill }}
              delaySeconds={replaces?.delaySeconds}
              unlock={phrase.source === 'none' ? 'quorum' : 'phrase'}
            />
            {heirs === null ? null : <RenewedPeople {...{ plans, heirs }} />}
            {isRenamed ? (
              <Alert color="yellow" variant="light" icon={<Icon name="warning" />}>
                {t('review.otherName', { name: fullName(known.identity) })}
              </Alert>
            ) : null}
            {phraseFields}
            {heirs === null ? null : (
              <Folded title={t('protect.more')}>
                <PhraseSources heirs={heirs} draft={phrase} onChange={changePhrase} />
                <MessageField room={room} value={message} onChange={setMessage} />
              </Folded>
            )}
            {heirs !== null && heirs.previous !== null ? <Hint>{t('review.message')}</Hint> : null}
            <Hint>{t(isWill ? 'protect.texts.will' : 'review.forgets')}</Hint>
            {peopleFault === null ? null : <ErrorText>{t(`family.faults.${peopleFault}`)}</ErrorText>}
            {isWill && heirs === null ? <ErrorText>{t('review.willNeedsBeneficiary')}</ErrorText> : null}
            <EnrolmentError error={enrolment.error} onNewKey={onNewKey} />
            {preview === null ? null : <RenewalDifferences differences={preview.differences} />}
            <BackAndNext
              onBack={back}
              onNext={() => start(secret)}
              next={t(preview === null ? 'review.go' : 'differences.go')}
              loading={enrolment.isRunning}
              disabled={(isWill && heirs === null) || peopleFault !== null}
            />
          </WhoGetsThis>
        ) : null}
      </Page>
    </UnsavedInputGuard>
  );
}
