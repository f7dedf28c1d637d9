import type { BackupOverview, FederationView } from '@wardkeep/client/browser';
import type { ChangePreview } from '@wardkeep/client/internal';
import { errorCode, errorDetail } from '@wardkeep/ui';
import { useCallback, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useNavigate } from 'react-router';
import { useFreshOverview } from '../../device/use-overview.js';
import { useTask } from '../../device/use-task.js';
import { forHeirs, type Heirs, messageIn } from '../../inheritance/plan/heirs-choice.js';
import { type PhraseDraft, type PhraseFault, settlePhrase } from '../../inheritance/plan/phrase-draft.js';
import { findPlan } from '../../inheritance/plan/plans.js';
import { type DraftSecret, secretsOf } from './draft.js';
import { keepEnrolledIdentity, keepPendingIdentity } from './enrolled-identity.js';
import type { OwnerDraft } from './owner-step.js';

/** Everything that the owner has entered for one backup version. */
interface EnrolmentDraft {
  readonly secret: DraftSecret;
  readonly owner: OwnerDraft;
  /** Null for a will. */
  readonly memorable: string | null;
  readonly heirs: Heirs | null;
  readonly phrase: PhraseDraft;
  readonly message: string;
}

interface EnrolmentTarget {
  readonly federation: FederationView;
  /** The backup that gets a new version. Undefined for a new backup. */
  readonly replaces?: BackupOverview | undefined;
  /** Called when the secret phrase is refused, before anything is encrypted. */
  readonly onFault: (fault: PhraseFault) => void;
  /** Called once the device has stored the encrypted backup, so that the input can be forgotten. */
  readonly onStored: () => void;
}

interface Enrolment extends Omit<ReturnType<typeof useTask>, 'run'> {
  /** True from the acceptance of the secret phrase until the page is left, or the enrolment fails. */
  readonly isSending: boolean;
  /** The differences of a renewal. While they are set, `start` means that the owner agrees to them. */
  readonly preview: ChangePreview | null;
  readonly dismissPreview: () => void;
  readonly start: (draft: EnrolmentDraft) => void;
}

/** Checks the secret phrase, enrols the backup, and opens the page that comes next. */
export function useEnrolment({ federation, replaces, onFault, onStored }: EnrolmentTarget): Enrolment {
  const { t, i18n } = useTranslation('later');
  const navigate = useNavigate();
  const { run, ...task } = useTask();
  const freshOverview = useFreshOverview();
  const [isAccepted, setAccepted] = useState(false);
  const [preview, setPreview] = useState<ChangePreview | null>(null);
  const dismissPreview = useCallback(() => setPreview(null), []);
  const { federationId } = federation;
  const backupId = replaces?.backupId;
  const start = ({ secret, owner, memorable, heirs, message, ...draft }: EnrolmentDraft): void => {
    void run(async (client, options) => {
      setPreview(null);
      setAccepted(false);
      const plan = heirs?.plan ?? null;
      const wanted = heirs === null ? { ...draft.phrase, source: 'none' as const } : draft.phrase;
      const settled = await settlePhrase(client, wanted, { plan, backupId }, options);
      if (settled.fault !== null) {
        onFault(settled.fault);
        return;
      }
      setAccepted(true);
      const { identity, contact, mail } = owner;
      const { language } = i18n;
      const request = {
        federationId,
        identity,
        remembersName: true,
        memorable,
        secrets: [...secretsOf(secret), ...(heirs === null ? [] : messageIn(message, t('family.way.messageLabel')))],
        label: secret.label,
        despite: secret.despite,
        ...(contact === '' ? {} : { contact }),
        ...(mail === '' ? {} : { mail, language: mail === replaces?.mail?.address ? undefined : language }),
        ...(await forHeirs(
          client,
          heirs,
          { federation, backupId, phrase: settled.phrase, contact, language },
          options,
        )),
      };
      if (backupId !== undefined && preview === null) {
        const found = await client.previewRotation({ ...request, backupId }, options);
        if (found.differences.length > 0) {
          setAccepted(false);
          setPreview(found);
          return;
        }
      }
      const startedAt = Date.now();
      try {
        const result = await (backupId === undefined
          ? client.enrol(request, options)
          : client.rotateChecked({ ...request, backupId, consent: preview?.consent }, options));
        keepEnrolledIdentity(result.backupId, identity);
        onStored();
        const { others } = settled;
        const isPlainRenewal = plan !== null && findPlan([plan], backupId) !== null && others.length === 0;
        const path =
          heirs === null || isPlainRenewal
            ? `/kit/${federationId}`
            : plan === null
              ? `/inheritance/letters?backup=${result.backupId}`
              : '/inheritance';
        const state = { enrolled: true, missing: result.missing.length, backupId: result.backupId, others };
        await navigate(path, { replace: true, state });
      } catch (error) {
        // If the encrypted backup was stored, the owner can resume without typing anything again.
        const stored = (await freshOverview()).enrolments.find(
          (each) => each.federationId === federationId && each.startedAt >= startedAt,
        );
        if (stored === undefined) throw error;
        keepPendingIdentity(stored, identity);
        if (options.signal?.aborted === true) return;
        onStored();
        const refusal = { code: errorCode(error), message: errorDetail(error) };
        await navigate(`/enrolments/${stored.backupId}`, { replace: true, state: { refusal } });
      }
    });
  };
  return { ...task, isSending: isAccepted && task.error === null, preview, dismissPreview, start };
}
