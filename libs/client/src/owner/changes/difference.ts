/** The result of comparing a change with what it replaces. */

/**
 * Why the device cannot compare.
 * - `not-recorded`: this device has no record of the old value, as when another device saved it.
 * - `heirs-only`: the item has no memorable information, without which only seeds and keys can be compared.
 * - `locked-by-name`: the same for a backup that is locked by a name.
 * - `other-memorable`: the request does not have the old version's memorable information.
 * - `used-up`, `unavailable`: no rehearsal is left, or the guardians did not hold one.
 */
export type UnknownReason =
  | 'not-recorded'
  | 'heirs-only'
  | 'locked-by-name'
  | 'other-memorable'
  | 'used-up'
  | 'unavailable';

/** One thing that a change alters, or may alter. */
export interface Difference {
  /** `unknown` means that the device cannot compare the two, so the old one may be lost. */
  readonly change: 'added' | 'tightened' | 'replaced' | 'dropped' | 'loosened' | 'unknown';
  /**
   * `contents` and `plan` stand for all secrets and all notes, if the device does not know the old ones. `renewal` is a
   * pending one, and `deletion` is another device's, which a renewal undoes. `memorable` is `dropped` or `added` when the lock
   * changes. Added words protect only a new seed, because guardians keep the earlier versions.
   */
  readonly subject:
    | 'contents'
    | 'renewal'
    | 'deletion'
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
    | 'language'
    | 'contact'
    | 'informed'
    | 'personContact'
    | 'facts'
    | 'instruction';
  /** Set if `change` is `unknown`. */
  readonly reason?: UnknownReason;
  /** The secret's label, the person's name, the kind of document, or the address whose `language` changes. */
  readonly name?: string;
  /** The old and new value, never a secret. Periods are in seconds, `notBefore` in milliseconds; 0 or '' is none. */
  readonly values?: readonly [before: string | number, after: string | number];
}

/** The differences that a change would make, and the token that consents to them. */
export interface ChangePreview {
  readonly differences: readonly Difference[];
  /** Whether anything is replaced, dropped or loosened, or cannot be compared. */
  readonly needsConsent: boolean;
  /**
   * Pass this to the checked call once the owner agrees. It is valid for the same request, in the same process or
   * worker, until the backup changes.
   */
  readonly consent: string;
}
