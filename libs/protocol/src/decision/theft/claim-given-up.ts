/** The rejection of a claim whose claimant was genuine (docs/protocol/theft.md). */
import type { VoteReason } from '../../statements/claims.js';
import type { ClaimStatus } from '../status/claim-state.js';
import type { KnownVote } from '../votes/vote.js';

/**
 * The reason for closing a claim that its claimant cannot withdraw, because she has lost that device too. Released programs
 * accept no new kind of reason, so the text identifies it and must never change. Current apps translate it.
 */
export const CLAIM_GIVEN_UP = {
  kind: 'not-convinced',
  text: 'The claimant no longer uses this claim. Its override stands.',
} as const satisfies VoteReason;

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
}): boolean =>
  status !== 'rejected' || votes.some(({ vote }) => vote.statement.body.reason?.text === CLAIM_GIVEN_UP.text);
