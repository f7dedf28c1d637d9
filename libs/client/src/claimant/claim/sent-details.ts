/** The claimant details that were sent to guardians. */
import { identityInputOf, normalizeIdentity, type IdentityInput } from '@wardkeep/protocol/internal';
import type { StoredClaim } from '../../core/index.js';

/** The details in a claim, for the claimant to review. */
export interface SentDetails {
  /** The owner's normalised name and date of birth, as guardians compare them. */
  readonly display: string;
  /** The identity as typed. */
  readonly identity: IdentityInput;
  /** May be empty. */
  readonly contact: string;
  /** Set for an inheritance claim; `identity` is then that of the deceased. */
  readonly heir: SentHeir | null;
}

/** The claimant of an inheritance claim. */
interface SentHeir {
  readonly display: string;
  readonly identity: IdentityInput;
  /** Other names of the deceased. */
  readonly otherNames: readonly IdentityInput[];
}

/** @returns null if the claim was stored without its details */
export function sentDetailsOf({ sent, openedAt }: Pick<StoredClaim, 'sent' | 'openedAt'>): SentDetails | null {
  if (sent === undefined) return null;
  const describe = (typed: typeof sent.identity) => {
    const identity = identityInputOf(typed);
    return { display: normalizeIdentity(identity, openedAt).display, identity };
  };
  const otherNames = (sent.otherNames ?? []).map(identityInputOf);
  const heir = sent.heir === undefined ? null : { ...describe(sent.heir), otherNames };
  return { ...describe(sent.identity), contact: sent.contact, heir };
}
