/** The result of comparing a change with what it replaces, and the owner's consent to it. */
import { encodeBase64url, sha256, utf8 } from '@wardkeep/crypto/internal';
import { InputError } from '../../internal/index.js';

/** One thing that a change alters, or may alter. */
export interface Difference {
  /** `unknown` means that the device cannot compare the two, so the old one may be lost. */
  readonly change: 'added' | 'tightened' | 'replaced' | 'dropped' | 'loosened' | 'unknown';
  /** `contents` and `plan` stand for all secrets and all notes, if the device does not know the old ones. */
  readonly subject:
    | 'contents'
    | 'secret'
    | 'identity'
    | 'memorable'
    | 'phrase'
    | 'recovery'
    | 'inheritance'
    | 'recoveryDelay'
    | 'recoveryApprovals'
    | 'recoveryByHeirs'
    | 'waiting'
    | 'approvals'
    | 'executor'
    | 'executorVote'
    | 'anyClaimant'
    | 'together'
    | 'standIn'
    | 'papers'
    | 'notBefore'
    | 'silence'
    | 'plan'
    | 'mail'
    | 'contact'
    | 'informed'
    | 'personContact'
    | 'facts'
    | 'instruction';
  /** The secret's label, the person's name or the kind of document. */
  readonly name?: string;
  /** The old and new value, never a secret. Periods are in seconds, `notBefore` in milliseconds; 0 or '' is none. */
  readonly values?: readonly [before: string | number, after: string | number];
}

/** What a change would do. */
export interface ChangePreview {
  readonly differences: readonly Difference[];
  /** Whether anything is replaced, dropped or loosened, or cannot be compared. */
  readonly needsConsent: boolean;
  /** Pass this to the checked call once the owner agrees. It is valid only for these differences. */
  readonly consent: string;
}

/** The owner's agreement to a preview. */
export interface Consent {
  /** From the preview. Optional if the change only adds or tightens. */
  readonly consent?: string | undefined;
}

/** @param policyNumber - of the replaced policy; it rises with every version and change, which outdates a consent */
export function previewOf(backupId: string, policyNumber: number, differences: readonly Difference[]): ChangePreview {
  return {
    differences,
    needsConsent: differences.some(({ change }) => change !== 'added' && change !== 'tightened'),
    consent: encodeBase64url(sha256(utf8(JSON.stringify([backupId, policyNumber, differences])))),
  };
}

/** @throws InputError CHANGE_NOT_CONFIRMED */
export function requireConsent(preview: ChangePreview, { consent }: Consent): void {
  if (consent === undefined ? preview.needsConsent : consent !== preview.consent)
    throw new InputError('CHANGE_NOT_CONFIRMED', 'nothing was changed: preview the change and confirm its differences');
}
