/** The rejection of a claim whose claimant was genuine (docs/protocol/owner.md#overrides). */
import type { VoteReason } from '../../statements/claims.js';
import type { KnownVote } from './vote.js';

/**
 * The reason for closing a claim that its claimant cannot withdraw, because she has lost that device too. Released programs
 * accept no new kind of reason, so the text identifies it and must never change. Current apps translate it.
 */
export const CLAIM_GIVEN_UP = {
  kind: 'not-convinced',
  text: 'The claimant no longer uses this claim. Its override stands.',
} as const satisfies VoteReason;

export const isGivingUp = ({ vote }: KnownVote): boolean => vote.statement.body.reason?.text === CLAIM_GIVEN_UP.text;
