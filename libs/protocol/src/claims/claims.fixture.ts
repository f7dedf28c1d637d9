/** Claims, votes and keys of the specs of a recovery. */
import { encodeBase64url, sha256, signingKeyPairFromSeed, utf8, type Rng } from '@wardkeep/crypto/internal';
import { ProtocolError, type ProtocolErrorCode } from '../errors.js';
import { FIRST, guardianStatement, ISSUED_AT } from '../membership/members.fixture.js';
import { verifyVote, type Vote } from '../decision/votes/vote.js';

export const CLAIM_ID = encodeBase64url(sha256(utf8('claim')));
export const OTHER_CLAIM_ID = encodeBase64url(sha256(utf8('other claim')));
export const NOW = ISSUED_AT + 1000;
export const IDENTITY = { surname: 'Löwe', givenNames: 'Anna Maria', dateOfBirth: '1984-02-29' };

/** Randomness that repeats itself: bytes that count up. */
export function countingRng(start = 1): Rng {
  let next = start;
  return { bytes: (length) => Uint8Array.from({ length }, () => next++ % 251) };
}

export function voteText(
  index: number,
  decision: 'approve' | 'reject',
  change: object = {},
  common: object = {},
  { config } = FIRST,
): string {
  const fields = { claimId: CLAIM_ID, configId: config.id, decision, method: 'in-person', documents: ['passport'] };
  // What is undefined is left out.
  const said = JSON.parse(JSON.stringify({ ...fields, ...change })) as object;
  return guardianStatement(config, index, 'vote', said, common);
}

export function voteOf(
  index: number,
  decision: 'approve' | 'reject' = 'approve',
  change: object = {},
  federation = FIRST,
): Vote {
  const text = voteText(index, decision, change, {}, federation);
  return verifyVote(text, { membership: federation.membership, claimId: CLAIM_ID });
}

export const keyOf = (name: string) => signingKeyPairFromSeed(sha256(utf8(name)));
export const textOf = (name: string): string => encodeBase64url(keyOf(name).publicKey);

/** Code of the ProtocolError that an action ends with, or `none`. */
export async function codeOf(action: () => unknown): Promise<ProtocolErrorCode | 'none'> {
  try {
    await action();
    return 'none';
  } catch (error) {
    if (error instanceof ProtocolError) return error.code;
    throw error;
  }
}
