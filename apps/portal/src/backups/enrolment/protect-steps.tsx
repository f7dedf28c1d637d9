import { Button, Group, Text, TextInput } from '@mantine/core';
import { type BackupOverview, type FederationView, requestPersistence } from '@wardkeep/client/browser';
import { findMailAddress } from '@wardkeep/protocol';
import { AS_TYPED, errorCode, errorDetail, ErrorNotice, Page, SectionCard, UnsavedInputGuard } from '@wardkeep/ui';
import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useNavigate } from 'react-router';
import { GuardianProgress } from '../../device/guardian-progress.js';
import { useFreshOverview } from '../../device/use-overview.js';
import { useTask } from '../../device/use-task.js';
import { isMailFit } from '../../inheritance/plan/draft-fault.js';
import { firstChoice, forHeirs, type HeirsChoice, messageIn } from '../../inheritance/plan/heirs-choice.js';
import { HeirsStep } from '../../inheritance/plan/heirs-step.js';
import { BackAndNext } from '../../shell/back-and-next.js';
import { usePlace } from '../../shell/use-place.js';
import { type DraftSecret, secretsOf, sizeOf, wipeSecret } from './draft.js';
import { IdentityForm } from './identity-form.js';
import { useSessionPerson, useSessionState } from './session-state.js';
import { MemorableStep, RehearsalStep } from './memorable-step.js';
import { ReviewStep } from './review-step.js';
import { SecretStep } from './secret-step.js';
import { BEFORE, placeOf, type Step } from './steps.js';

interface HeirsReviewProps {
  /** Null until the owner has decided. */
  readonly choice: HeirsChoice | null;
  /** The previous version's setting. */
  readonly heirs: BackupOverview['heirs'];
  readonly onChange: () => void;
}

/** Summarizes the inheritance choice in the review step. */
function HeirsReview({ choice, heirs, onChange }: HeirsReviewProps): React.JSX.Element {
  const { t } = useTranslation('later');
  const kept = heirs === null ? 'nobody' : 'quorum';
  const way = choice === null ? 'undecided' : choice.by === 'kept' ? kept : choice.by;
  return (
    <SectionCard title={t('family.review.title')}>
      <Text role={way === 'undecided' ? 'alert' : undefined}>{t(`family.review.${way}`)}</Text>
      {choice?.by === 'kept' && heirs !== null ? <Text size="sm">{t('family.review.message')}</Text> : null}
      <Group>
        <Button variant={way === 'undecided' ? 'filled' : 'light'} onClick={onChange}>
          {t(way === 'nobody' ? 'family.review.add' : 'family.review.change')}
        </Button>
      </Group>
    </SectionCard>
  );
}

interface MailInputProps {
  readonly value: string;
  readonly onChange: (value: string) => void;
}

/** Asks for the owner's warning address. Errors appear only after the owner leaves the field. */
function MailInput({ value, onChange }: MailInputProps): React.JSX.Element {
  const { t } = useTranslation('later');
  const [isTyping, setTyping] = useState(false);
  return (
    <TextInput
      label={t('warnings.field')}
      description={t('warnings.fieldHint')}
      error={isTyping || isMailFit({ mail: value }) ? null : t('family.reach.mailWrong')}
      {...AS_TYPED}
      inputMode="email"
      autoComplete="email"
      maxLength={254}
      value={value}
      onChange={(event) => {
        setTyping(true);
        onChange(event.currentTarget.value);
      }}
      onBlur={() => setTyping(false)}
      onKeyDown={(event) => {
        if (event.key === 'Enter') setTyping(false);
      }}
    />
  );
}

interface ProtectStepsProps {
  readonly federation: FederationView;
  /** The backup that gets a new version. Omit for a new backup. */
  readonly replaces?: Pick<BackupOverview, 'backupId' | 'label' | 'heirs' | 'isWill' | 'mail'>;
  readonly onBack?: () => void;
}

/** Steps at which the encrypted backup is already stored on the device, so the enrolment can be resumed. */
const STORED: ReadonlySet<string | null> = new Set(['stage', 'commit']);

/** The enrolment wizard. The secret and the memorable information exist only in this component's state. */
export function ProtectSteps({ federation, replaces, onBack }: ProtectStepsProps): React.JSX.Element {
  // Preloads the `later` messages, or the page would flash at the steps that need them.
  const { t, i18n } = useTranslation(['app', 'later']);
  const navigate = useNavigate();
  const task = useTask();
  const freshOverview = useFreshOverview();
  const [wanted, goTo] = usePlace<Step>('step', 'secret');
  const [isStarted, setStarted] = useState(false);
  const [secret, setSecret] = useState<DraftSecret | null>(null);
  const [typed, keepPerson, forgetPerson] = useSessionPerson();
  const [person, setPerson] = useState(typed);
  const previousMail = replaces?.mail?.address ?? null;
  const [typedMail, keepMail, forgetMail] = useSessionState(
    `wardkeep-mail${replaces?.backupId ?? ''}`,
    previousMail ?? '',
  );
  const mail = typedMail.trim() === '' ? (findMailAddress(person.contact) ?? previousMail) : typedMail.trim();
  const [memorable, setMemorable] = useState('');
  const [choice, setChoice] = useState<HeirsChoice | null>(() => firstChoice(replaces));
  const [isWill, setWill] = useState(replaces?.isWill === true);
  const held = useRef<DraftSecret | null>(null);
  useEffect(() => () => wipeSecret(held.current), []);
  const keep = (next: DraftSecret): void => {
    wipeSecret(held.current);
    held.current = next;
    setSecret(next);
    goTo('identity');
  };
  const back = (): void => void navigate(-1);
  const isLost = secret === null && wanted !== 'secret';
  useEffect(() => {
    // A reload loses the secret, so return to the first step.
    if (isLost) void navigate(-BEFORE[wanted]);
  }, [isLost, wanted, navigate]);
  const step = isLost ? 'secret' : wanted;
  const start = (): void => {
    setStarted(true);
    void task.run(async (client, options) => {
      if (secret === null || choice === null) return;
      const { federationId } = federation;
      const about = { federation, backupId: replaces?.backupId, contact: person.contact, language: i18n.language };
      const request = {
        federationId,
        identity: person.identity,
        memorable: isWill ? null : memorable,
        secrets: [...secretsOf(secret), ...messageIn(choice, t('family.way.messageLabel'))],
        label: secret.label,
        despite: secret.despite,
        ...(person.contact === '' ? {} : { contact: person.contact }),
        ...(mail === null ? {} : { mail, language: mail === previousMail ? undefined : i18n.language }),
        ...(await forHeirs(client, choice, about, options)),
      };
      try {
        const result = await (replaces === undefined
          ? client.enrol(request, options)
          : client.rotate({ ...request, backupId: replaces.backupId }, options));
        wipeSecret(secret);
        setMemorable('');
        setChoice(null);
        forgetPerson();
        forgetMail();
        void requestPersistence();
        await navigate(`/kit/${federation.federationId}`, {
          replace: true,
          state: { enrolled: true, missing: result.missing.length, backupId: result.backupId },
        });
      } catch (error) {
        // If the encrypted backup was stored, the owner can resume without typing anything again.
        const { enrolments } = await freshOverview();
        const [stored] = enrolments.filter(
          (each) =>
            each.federationId === federation.federationId && (replaces?.backupId ?? each.backupId) === each.backupId,
        );
        if (stored === undefined) throw error;
        const refusal = { code: errorCode(error), message: errorDetail(error) };
        await navigate(`/enrolments/${stored.backupId}`, { replace: true, state: { refusal } });
      }
    });
  };
  const shown = isStarted ? 'run' : step;
  return (
    <UnsavedInputGuard isStored={task.isRunning && STORED.has(task.progress.step)}>
      <Page
        key={shown}
        step={shown === 'run' ? undefined : placeOf(shown, replaces === undefined)}
        title={t(`protect.titles.${shown}`)}
        text={t(`protect.texts.${shown}`)}
      >
        {shown === 'secret' ? (
          <SecretStep
            limit={federation.mostSecretBytes}
            place={{ federationId: federation.federationId, backupId: replaces?.backupId }}
            initial={secret}
            label={replaces?.label}
            onBack={onBack}
            onDone={keep}
          />
        ) : null}
        {shown === 'identity' ? (
          <IdentityForm
            initial={typed}
            contactHint={t('protect.contactHint')}
            onTyped={keepPerson}
            onBack={back}
            onDone={(done) => {
              if (!isMailFit({ mail: typedMail })) return;
              setPerson(done);
              goTo('memorable');
            }}
          >
            <MailInput value={typedMail} onChange={keepMail} />
          </IdentityForm>
        ) : null}
        {shown === 'memorable' ? (
          <MemorableStep
            initial={memorable}
            identity={person.identity}
            federation={federation}
            isWill={isWill}
            onBack={back}
            onWill={() => goTo('will')}
            onDone={(done) => {
              setWill(false);
              setMemorable(done);
              goTo('rehearsal');
            }}
          />
        ) : null}
        {shown === 'rehearsal' ? (
          <RehearsalStep memorable={memorable} onBack={back} onDone={() => goTo('review')} />
        ) : null}
        {shown === 'will' || shown === 'family' ? (
          <HeirsStep
            federation={federation}
            identity={person.identity}
            heirs={replaces?.heirs ?? null}
            initial={choice}
            room={federation.mostSecretBytes - sizeOf(secret)}
            isWill={shown === 'will'}
            onBack={back}
            onDone={(done) => {
              setChoice(done);
              if (shown === 'will') {
                setWill(true);
                goTo('review');
              } else back();
            }}
          />
        ) : null}
        {shown === 'review' && secret !== null ? (
          <ReviewStep
            federation={federation}
            secret={secret}
            person={person}
            mail={mail}
            isWill={isWill}
            isDecided={choice !== null}
            onBack={back}
            onDone={start}
          >
            <HeirsReview
              choice={choice}
              heirs={replaces?.heirs ?? null}
              onChange={() => (isWill ? back() : goTo('family'))}
            />
          </ReviewStep>
        ) : null}
        {shown === 'run' && task.error === null ? (
          <GuardianProgress progress={task.progress} federation={federation} />
        ) : null}
        {shown === 'run' && task.error !== null ? (
          <>
            <ErrorNotice error={task.error} />
            <BackAndNext onBack={() => setStarted(false)} onNext={start} next={t('shell.tryAgain')} />
          </>
        ) : null}
      </Page>
    </UnsavedInputGuard>
  );
}
