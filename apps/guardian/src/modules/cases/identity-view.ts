import type { CaseView } from '@wardkeep/operator';
import { type ClaimantDetails, identityInputOf, isProtocolError, normalizeIdentity } from '@wardkeep/protocol/internal';
import type { ClaimSnapshot, ItemSnapshot } from '../claims/status/claim-snapshot.js';

/** @param now - Unix time in milliseconds. */
export function identityView(
  { identity, contact }: Pick<ClaimantDetails, 'identity' | 'contact'>,
  now: number,
): NonNullable<CaseView['identity']> {
  const { surname, givenNames, dateOfBirth } = identity;
  return { surname, givenNames, dateOfBirth, display: displayOf(identity, now), contact };
}

/** Formats the contact details of a person in an owner's plan. Empty if the owner gave none. */
export const contactOf = ({ contact, mail }: { readonly contact: string; readonly mail: string | null }): string =>
  [...new Set([contact, mail ?? ''])].filter((each) => each !== '').join(' · ');

/**
 * The claimant must state a number or address before she can see it on the guardian's screen. The owner's other items are
 * likely to have the same one.
 *
 * @param self - This guardian's index, unless it has left the federation.
 */
export function isContactAGround(
  { backups, facts }: ClaimSnapshot,
  item: Pick<ItemSnapshot, 'backupId' | 'ownerId'>,
  self: number | undefined,
): boolean {
  const byName = backups.filter((each) => each.byName !== null && each.ownerId === item.ownerId);
  const own = byName.filter(({ backupId }) => backupId === item.backupId);
  return (own.length > 0 ? own : byName.filter(({ isClaimable }) => isClaimable)).some(({ backupId }) =>
    facts.backupMatches.every((each) => each.backupId !== backupId || each.by.index !== self),
  );
}

/** Returns null for an invalid name. Sealed details are untrusted input. */
function displayOf(identity: ClaimantDetails['identity'], now: number): string | null {
  try {
    return normalizeIdentity(identityInputOf(identity), now).display;
  } catch (error) {
    if (!isProtocolError(error)) throw error;
    return null;
  }
}
