import type { CaseView } from '@wardkeep/operator';
import { type ClaimantDetails, identityInputOf, isProtocolError, normalizeIdentity } from '@wardkeep/protocol/internal';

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

/** Returns null for an invalid name. Sealed details are untrusted input. */
function displayOf(identity: ClaimantDetails['identity'], now: number): string | null {
  try {
    return normalizeIdentity(identityInputOf(identity), now).display;
  } catch (error) {
    if (!isProtocolError(error)) throw error;
    return null;
  }
}
