/** Rules for a backup's history that do not depend on when a guardian received it (docs/protocol/replication.md). */
import { LIMITS } from '../../limits.js';
import { parseEnvelopeOf } from '../../statements/envelope.js';
import type { StatementId } from '../../statements/fields.js';
import type { Body } from '../../statements/registry.js';

/** Facts proven by a verified commit and its receipts. Times are milliseconds since 1970. */
export interface CommitFacts {
  /** The policy that the version was staged with. */
  readonly policyId: StatementId;
  /** Time of the last receipt: every honest signer had the policy by then. */
  readonly stagedBy: number;
  /** The owner's signed time, or the median of the receipts if that is later. */
  readonly committedAt: number;
  /** A deletion signed before this time is about an earlier version. */
  readonly deletableFrom: number;
}

/** Reads a verified commit. A minority of its receipts changes neither the policy nor the order of deletions. */
export function readCommit({ issuedAt, receipts }: Pick<Body<'commit'>, 'issuedAt' | 'receipts'>): CommitFacts {
  const parsed = receipts.map((text) => parseEnvelopeOf(text, 'receipt').body);
  const distinct = [...new Map(parsed.map((body) => [body.signer.index, body])).values()];
  const votesFor = (id: StatementId): number => distinct.filter((body) => body.policyId === id).length;
  const policyId = distinct.map((body) => body.policyId).reduce((a, b) => (votesFor(b) > votesFor(a) ? b : a));
  const times = distinct.map((body) => body.issuedAt).toSorted((a, b) => a - b);
  const median = times[Math.floor(times.length / 2)] ?? issuedAt;
  return {
    policyId,
    stagedBy: Math.max(...times),
    committedAt: Math.max(issuedAt, median),
    deletableFrom: Math.max(issuedAt, median - LIMITS.clockSkewSeconds * 1000),
  };
}

/**
 * Whether a deletion covers a version: only if it was both signed and received after the commit. In doubt the data is
 * kept (promise 6).
 *
 * @param committedAt - when this node counts the version as committed; a signed time after that is wrong, and is ignored
 */
export function deletionCovers(
  deletion: { readonly issuedAt: number; readonly receivedAt: number },
  { deletableFrom }: Pick<CommitFacts, 'deletableFrom'>,
  committedAt: number,
): boolean {
  return deletion.receivedAt >= committedAt && deletion.issuedAt >= Math.min(deletableFrom, committedAt);
}

/**
 * The id of the epoch part that all receipts of a verified commit name. An owner can sign several parts for one
 * manifest, and shares of any other do not combine with the committed ones.
 */
export function committedPartId({ receipts: [first = ''] }: Pick<Body<'commit'>, 'receipts'>): StatementId {
  return parseEnvelopeOf(first, 'receipt').body.epochPartId;
}
