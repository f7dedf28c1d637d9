/** Rules for a backup's history that do not depend on when a guardian received it (protocol.md §9, "Owners' conditions"). */
import type { CarriedStatement, HistoryEntry } from '../api/peer.js';
import type { FederationSize, GuardianIndex } from '../federation-size.js';
import { LIMITS } from '../limits.js';
import { parseEnvelopeOf } from '../statements/envelope.js';
import type { StatementId } from '../statements/fields.js';
import type { Body } from '../statements/registry.js';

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
 * Whether a deletion covers a version: only if it was both signed and received after the commit. In doubt the data is kept.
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

/** One guardian's unverified report on one backup. */
export interface HistoryReport {
  readonly index: GuardianIndex;
  /** True for a guardian of the config in force. Only witnesses count towards times and the owner key. */
  readonly isWitness: boolean;
  readonly ownerKey: string | null;
  readonly entries: readonly HistoryEntry[];
}

/** One statement, as all reports together describe it. */
export interface MergedEntry {
  readonly text: string;
  /** The first guardian that reported it. */
  readonly from: GuardianIndex;
  /** Whether q guardians have accepted it. */
  readonly isConfirmed: boolean;
  /** When the q-th guardian accepted it, or now: never before an honest guardian did. */
  readonly receivedAt: number;
  readonly shared: boolean;
  /** Every version of the attachments that was offered. */
  readonly parcels: readonly NonNullable<CarriedStatement['parcels']>[];
  readonly planKeys: readonly string[];
}

/** All reports on one backup together. */
export interface MergedHistory {
  /** The owner key in force according to q guardians; null when fewer agree. */
  readonly ownerKey: string | null;
  readonly entries: readonly MergedEntry[];
}

/**
 * Merges reports. One guardian is enough to supply a statement; it takes q to date it back or to name the owner key.
 *
 * @param size - the thresholds of the witnesses' config
 * @param now - milliseconds since 1970
 */
export function mergeReports(reports: readonly HistoryReport[], size: FederationSize, now: number): MergedHistory {
  const witnesses = reports.filter(({ isWitness }) => isWitness);
  const agreed = witnesses.find(({ ownerKey }) =>
    size.hasApprovalQuorum(witnesses.filter((other) => other.ownerKey === ownerKey).map(({ index }) => index)),
  );
  const byText = new Map<string, { from: GuardianIndex; listed: Map<HistoryReport, HistoryEntry> }>();
  for (const report of reports)
    for (const entry of report.entries) {
      const found = byText.get(entry.text) ?? { from: report.index, listed: new Map() };
      byText.set(entry.text, found);
      found.listed.set(report, entry);
    }
  const entries = [...byText].map(([text, { from, listed }]): MergedEntry => {
    const times = new Map(
      [...listed].flatMap(([{ index, isWitness }, { receivedAt }]) =>
        isWitness ? [[index, receivedAt] as const] : [],
      ),
    );
    const qth = [...times.values()].toSorted((a, b) => a - b)[size.approvalThreshold - 1];
    const offered = [...listed.values()];
    return {
      text,
      from,
      isConfirmed: qth !== undefined,
      receivedAt: Math.min(qth ?? now, now),
      shared: offered.some(({ shared }) => shared),
      parcels: offered.flatMap(({ parcels }) => (parcels === undefined ? [] : [parcels])),
      planKeys: offered.flatMap(({ planKey }) => planKey ?? []),
    };
  });
  return { ownerKey: agreed?.ownerKey ?? null, entries };
}
