// What a claimant and the other guardians say about guesses in tests of attempts.
import { blind, encodeBase64url, systemRng, utf8, type Blinded } from '@wardkeep/crypto/internal';
import { alphaDigestOf, type AttemptFields, type BuiltClaim, type SealedBackup } from '@wardkeep/protocol/internal';
import type { RecoveryNode } from '../../../testing/claims-node.fixture.js';
import { findRow } from '../../../testing/tables.js';

/** Whose guesses they are; a test may open another claim. */
interface Guessing {
  readonly node: RecoveryNode;
  readonly sealed: SealedBackup;
  readonly built: BuiltClaim;
  readonly guess: Blinded;
}

export const otherAlpha = (): Uint8Array => blind(utf8('y'), systemRng).alpha;

/** @param now - what holds when something is said */
export function guessesOf(now: () => Guessing) {
  const request = (fields: AttemptFields): string => now().node.signAsClaimant(now().built, 'attempt-request', fields);
  return {
    attempt: (number: number, alpha: Uint8Array = now().guess.alpha, change: object = {}): AttemptFields => ({
      configId: now().node.config.id,
      manifestId: now().sealed.manifest.id,
      path: 'recovery',
      attempt: number,
      claimId: now().built.claim.id,
      alphaDigest: alphaDigestOf(alpha),
      ...change,
    }),
    ask: (fields: AttemptFields): Promise<string> => now().node.tickets.issue(request(fields)),
    ticketsOf: (fields: AttemptFields, indexes: readonly number[] = now().node.quorum): string[] =>
      indexes.map((index) => now().node.signAs(index, 'ticket', fields).text),
    evaluate: (fields: AttemptFields, tickets: string[], alpha: Uint8Array = now().guess.alpha): Promise<string> =>
      now().node.evaluations.evaluate({ request: request(fields), alpha: encodeBase64url(alpha), tickets }),
    lastCounted: async (): Promise<number> => {
      const row = await findRow(now().node.db, 'attempts', {});
      return row?.last ?? 0;
    },
  };
}
