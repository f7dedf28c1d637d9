import { findUrl } from '@wardkeep/protocol/internal';

/**
 * Identifies a case in mail and on the phone. The six words must not be used for that: anyone who read them in a mail
 * could recite them without having opened the claim.
 */
export const referenceOf = (claimId: string): string => claimId.slice(0, 8);

/** Parses a video call link. Returns null unless it is an HTTPS URL without credentials. */
export function findVideoLink(typed: string): string | null {
  const url = findUrl(typed.trim());
  return url?.protocol === 'https:' && url.username + url.password === '' ? url.href : null;
}
