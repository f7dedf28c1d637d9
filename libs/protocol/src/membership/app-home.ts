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
  /** The time by which q of them had signed, in milliseconds since 1970. */
  readonly signedAt: number;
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
 * Lists every home that q guardians of one config of the chain have signed, the newest first: by epoch, then number.
 *
 * A fire can forget a change that devices have stored, and guardians then use its number again. Of two homes under one
 * number, the one that was signed later is therefore the newer.
 */
export function listHomes(votes: readonly HomeVote[], membership: Membership): AppHome[] {
  const homes = new Map<string, [HomeVote, ...HomeVote[]]>();
  // The order in which votes arrived must not matter.
  for (const vote of votes.toSorted((a, b) => a.body.issuedAt - b.body.issuedAt || (a.id < b.id ? -1 : 1))) {
    const key = canonicalize([vote.by.configId, vote.body.number, vote.body.url, vote.body.holder]);
    const same = homes.get(key);
    if (same === undefined) homes.set(key, [vote]);
    else if (!same.some(({ by }) => by.index === vote.by.index)) same.push(vote);
  }
  const agreed = [...homes.values()].flatMap((same): AppHome[] => {
    const { configId, epoch, number, url, holder } = same[0].body;
    const size = membership.findConfig(configId)?.config.size;
    const deciding = size && same[size.approvalThreshold - 1];
    if (deciding === undefined) return [];
    return [{ url, holder, epoch, number, signedAt: deciding.body.issuedAt, proof: same.map(({ text }) => text) }];
  });
  return agreed.reverse().sort((a, b) => b.epoch - a.epoch || b.number - a.number || b.signedAt - a.signedAt);
}

/** Finds the home in force. After a reshare the former home stands until q of the new guardians have signed one. */
export function findHome(votes: readonly HomeVote[], membership: Membership): AppHome | null {
  return listHomes(votes, membership)[0] ?? null;
}

/** Lists the newest home at each address that the federation has left, the newest first. */
export function listFormerHomes(votes: readonly HomeVote[], membership: Membership): AppHome[] {
  const homes = listHomes(votes, membership);
  return homes.filter(({ url }, at) => at > 0 && homes.findIndex((home) => home.url === url) === at);
}
