import type { BackupOverview, BrowserClient, CallOptions, FederationView } from '@wardkeep/client/browser';
import type { ChangePreview, EnrolRequest } from '@wardkeep/client/internal';
import { errorCode, errorDetail } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useNavigate } from 'react-router';
import { useFreshOverview } from '../../device/use-overview.js';
import { useTask } from '../../device/use-task.js';
import { forHeirs, type Heirs, messageIn } from '../../inheritance/plan/heirs-choice.js';
import { type PhraseDraft, type PhraseFault, settlePhrase } from '../../inheritance/plan/phrase-draft.js';
import { findPlan } from '../../inheritance/plan/plans.js';
import { afterEnrolment } from '../../kit/after-enrolment.js';
import { type DraftSecret, secretsOf } from './draft.js';
import type { Owner } from './person.js';

/** Everything that the owner has entered for one backup version. */
interface EnrolmentDraft {
  readonly secret: DraftSecret;
  readonly owner: Owner;
  /** A will has `memorable: null`. */
  readonly lock: Pick<EnrolRequest, 'lock' | 'memorable'>;
  readonly heirs: Heirs | null;
  readonly phrase: PhraseDraft;
  readonly message: string;
  /** The owner has been told that her key is reported stolen, and wants a new one. */
  readonly mayMakeNewKey: boolean;
}

interface EnrolmentTarget {
  readonly federation: FederationView;
  /** The backup that gets a new version. Undefined for a new backup. */
  readonly replaces?: BackupOverview | undefined;
  /** The owner has forgotten her memorable information, so a renewal does not test it. */
  readonly isNewMemorable: boolean;
  /** The form's state. A preview lapses when any of these changes. */
  readonly inputs: readonly unknown[];
  /** Called when the secret phrase is refused, before anything is encrypted. */
  readonly onFault: (fault: PhraseFault) => void;
  /** Called once the device has stored the encrypted backup, so that the input can be forgotten. */
  readonly onStored: () => void;
}

/** A version that is ready to be signed. */
interface Prepared extends Pick<EnrolmentTarget, 'inputs'> {
  readonly request: EnrolRequest;
  /** The labels of the plan's items that the secret phrase is not known to open. */
  readonly others: readonly string[];
  /** Null for a new backup. */
  readonly preview: ChangePreview | null;
}

export interface Enrolment extends Omit<ReturnType<typeof useTask>, 'run'> {
  /** True from the acceptance of the input until the page is left, or the enrolment fails. */
  readonly isSending: boolean;
  /** The differences of a renewal. While they are set, `start` means that the owner agrees to them. */
  readonly preview: ChangePreview | null;
  readonly start: (draft: EnrolmentDraft) => void;
}

/** Checks the secret phrase, enrols the backup, and opens the page that comes next. */
export function useEnrolment(target: EnrolmentTarget): Enrolment {
  const { federation, replaces, isNewMemorable, inputs, onFault, onStored } = target;
  const { t, i18n } = useTranslation('later');
  const navigate = useNavigate();
  const { run, ...task } = useTask();
  const freshOverview = useFreshOverview();
  const [isAccepted, setAccepted] = useState(false);
  const [asked, setAsked] = useState<Prepared | null>(null);
  const shown = asked?.inputs.every((input, at) => input === inputs[at]) === true ? asked : null;
  const { federationId } = federation;
  const backupId = replaces?.backupId;
  const prepare = async (
    client: BrowserClient,
    { secret, owner, lock, heirs, message, ...draft }: EnrolmentDraft,
    options: CallOptions,
  ): Promise<Prepared | null> => {
    const plan = heirs?.plan ?? null;
    const wanted = heirs === null ? { ...draft.phrase, source: 'none' as const } : draft.phrase;
    const settled = await settlePhrase(client, wanted, { plan, backupId }, options);
    if (settled.fault !== null) {
      onFault(settled.fault);
      return null;
    }
    setAccepted(backupId === undefined);
    const { identity, mail } = owner;
    // Another of her devices may have changed the number that this one has.
    const contact = owner.contact === replaces?.contact ? '' : owner.contact;
    const { language } = i18n;
    const request = {
      federationId,
      identity,
      remembersName: true,
      ...lock,
      // `afterEnrolment` leads to the kit if nothing else ties the backup to her.
      savesKit: lock.lock === 'name',
      secrets: [...secretsOf(secret), ...(heirs === null ? [] : messageIn(message, t('family.way.messageLabel')))],
      label: secret.label,
      despite: secret.despite,
      ...(contact === '' ? {} : { contact }),
      ...(mail === '' ? {} : { mail, language: mail === replaces?.mail?.address ? undefined : language }),
      ...(await forHeirs(client, heirs, { federation, backupId, phrase: settled.phrase, contact, language }, options)),
    };
    const preview =
      backupId === undefined ? null : await client.previewRenewal({ ...request, backupId, isNewMemorable }, options);
    return { inputs, request, others: settled.others, preview };
  };
  const start = (draft: EnrolmentDraft): void => {
    void run(async (client, options) => {
      setAsked(null);
      setAccepted(false);
      const prepared = shown ?? (await prepare(client, draft, options));
      if (prepared === null) return;
      const { request, others, preview } = prepared;
      if (shown === null && preview !== null && preview.differences.length > 0) {
        setAsked(prepared);
        return;
      }
      setAccepted(true);
      const { heirs } = draft;
      const startedAt = Date.now();
      try {
        const result = await (backupId === undefined
          ? client.enrol({ ...request, mayMakeNewKey: draft.mayMakeNewKey }, options)
          : client.renew({ ...request, backupId, consent: preview?.consent }, options));
        onStored();
        const plan = heirs?.plan ?? null;
        const isPlainRenewal = plan !== null && findPlan([plan], backupId) !== null && others.length === 0;
        const kitOrNextItem = replaces?.newIdentity === undefined ? `/kit/${federationId}` : '/backups';
        const path =
          heirs === null || isPlainRenewal
            ? kitOrNextItem
            : plan === null
              ? `/inheritance/letters?backup=${result.backupId}`
              : '/inheritance';
        const { to, state } = afterEnrolment(path, result, (await freshOverview()).backups);
        await navigate(to, { replace: true, state });
      } catch (error) {
        // If the encrypted backup was stored, the owner can resume without typing anything again.
        const stored = (await freshOverview()).enrolments.find(
          (each) => each.federationId === federationId && each.startedAt >= startedAt,
        );
        if (stored === undefined) throw error;
        if (options.signal?.aborted === true) return;
        onStored();
        const refusal = { code: errorCode(error), message: errorDetail(error) };
        await navigate(`/enrolments/${stored.backupId}`, { replace: true, state: { refusal } });
      }
    });
  };
  return { ...task, isSending: isAccepted && task.error === null, preview: shown?.preview ?? null, start };
}
