/** The app's home: the static site to which a federation's invites and mails link (docs/protocol/membership.md). */
import { canonicalize } from '@wardkeep/crypto/internal';
import { isProtocolError } from '../errors.js';
import { verifyGuardianStatement, type GuardianStatement } from './guardian-statement.js';
import type { Membership } from './membership.js';

/** One guardian's verified vote for a home. */
export type HomeVote = GuardianStatement<'app-home'>;

/** A home that q guardians of one epoch have signed. */
export interface AppHome {
  /** Without a final slash. */
  readonly url: string;
  readonly holder: string;
  readonly epoch: number;
  readonly number: number;
  /** The votes that show it. */
  readonly proof: readonly string[];
}

/** Verifies untrusted votes of any epoch, and skips invalid ones. A restore does not revoke a vote. */
export function collectHomeVotes(texts: Iterable<string>, membership: Membership): HomeVote[] {
  return [...new Set(texts)].flatMap((text) => {
    try {
      return [verifyGuardianStatement(text, 'app-home', membership, { superseded: true })];
    } catch (error) {
      if (!isProtocolError(error)) throw error;
      return [];
    }
  });
}

/**
 * Finds the home in force: in the latest epoch that has one, the highest number under which q of that epoch's guardians
 * signed the same. So after a reshare the former home stands until the new guardians have signed.
 *
 * If two homes under one number both have q votes, 2q − n guardians have equivocated, and neither applies.
 */
export function findHome(votes: readonly HomeVote[], membership: Membership): AppHome | null {
  const homes = new Map<string, [HomeVote, ...HomeVote[]]>();
  for (const vote of votes) {
    const key = canonicalize([vote.by.epoch, vote.body.number, vote.body.url, vote.body.holder]);
    const same = homes.get(key);
    if (same === undefined) homes.set(key, [vote]);
    else if (!same.some(({ by }) => by.index === vote.by.index)) same.push(vote);
  }
  const agreed = [...homes.values()].flatMap((same): AppHome[] => {
    const { epoch, number, url, holder } = same[0].body;
    const hasQuorum = membership.findEpoch(epoch)?.size.hasApprovalQuorum(same.map(({ by }) => by.index)) === true;
    return hasQuorum ? [{ url, holder, epoch, number, proof: same.map(({ text }) => text) }] : [];
  });
  const compare = (a: AppHome, b: AppHome): number => b.epoch - a.epoch || b.number - a.number;
  const unrivalled = agreed.filter((home) => !agreed.some((other) => other !== home && compare(home, other) === 0));
  return unrivalled.sort(compare)[0] ?? null;
}
