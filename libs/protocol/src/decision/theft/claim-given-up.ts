/** The rejection of a claim whose claimant was genuine (docs/protocol/theft.md). */
import type { ClaimStatus } from '../status/claim-state.js';
import type { KnownVote } from '../votes/vote.js';
import { reasonOf } from '../votes/vote-reason.js';

/**
 * After its delay, an override also takes the key's right to check in and to rehearse. That does not hold if guardians have
 * rejected the claimant as an impostor, because the key is then likely to be in her own hands (promise 8).
 */
export const locksKeyOut = ({
  status,
  votes,
}: {
  readonly status: ClaimStatus;
  readonly votes: readonly KnownVote[];
}): boolean => status !== 'rejected' || votes.some(({ vote }) => reasonOf(vote.statement.body) === 'given-up');
