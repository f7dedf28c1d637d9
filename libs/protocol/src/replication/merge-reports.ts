/** Merges guardians' reports on a backup or claim (docs/protocol/replication.md). Times are in ms since 1970. */
import type { RecordEntry } from '../api/peer-records.js';
import type { PeerStatement } from '../api/peer.js';
import { corroboratedInvites, type ReportedInvites } from '../invite/reported-invites.js';
import type { FederationSize, GuardianIndex } from '../membership/federation-size.js';
import { corroboratedHistory, unlessEmpty, type OwnerHistory } from '../decision/owner/owner-history.js';

/** One guardian's unverified report on one record. */
export interface HistoryReport {
  readonly index: GuardianIndex;
  /** Only witnesses count towards thresholds. They are the guardians of one config. */
  readonly isWitness: boolean;
  readonly ownerKey: string | null;
  /** Time at which the claim ended permanently; null while it is live; undefined if the guardian abstains. */
  readonly closedAt?: number | null | undefined;
  readonly history?: OwnerHistory | undefined;
  readonly invited?: ReportedInvites | undefined;
  readonly entries: readonly RecordEntry[];
}

/** One statement, as all reports together describe it. */
export interface MergedEntry {
  readonly text: string;
  /** The first guardian that reported it. */
  readonly from: GuardianIndex;
  /** Whether t witnesses have accepted it, so that an honest one has verified it. */
  readonly isCorroborated: boolean;
  /** Whether q witnesses have accepted it. */
  readonly isConfirmed: boolean;
  /** Time at which the q-th witness accepted it, or now. Never earlier than an honest guardian's time. */
  readonly receivedAt: number;
  /** The q-th latest of the witnesses' lower bounds, or 0: never after an honest guardian accepted it. */
  readonly notBefore: number;
  /** The earliest time that any witness gives, or now. */
  readonly firstReportedAt: number;
  readonly shared: boolean;
  /** Every version of the attachments that was offered. */
  readonly parcels: readonly NonNullable<PeerStatement['parcels']>[];
  readonly planKeys: readonly string[];
  readonly details: readonly string[];
}

/** Whether a claim can still lead to a release, according to the witnesses. */
export type ReportedStatus =
  /** At least n − q + 1 witnesses report that it has ended. */
  | { readonly status: 'closed'; readonly closedAt: number }
  /** `live`: q say so. Otherwise `disputed` if some say that it has ended, and `unknown` if none does. */
  | { readonly status: 'live' | 'disputed' | 'unknown' };

/** All reports on one record together. */
export interface MergedHistory {
  /** The owner key in force according to q witnesses; null when fewer agree. */
  readonly ownerKey: string | null;
  /** Every owner key that some witness names. */
  readonly reportedKeys: readonly string[];
  /** The history of the owner's other items, according to t witnesses. */
  readonly history?: OwnerHistory;
  /** The invites that admitted a backup, according to t witnesses. Absent if none reports any. */
  readonly invited?: ReportedInvites;
  readonly claim: ReportedStatus;
  readonly entries: readonly MergedEntry[];
}

/**
 * Merges reports. The result does not depend on their order, except for `from` and the order of entries.
 *
 * @param size - the thresholds of the witnesses' config
 */
export function mergeReports(reports: readonly HistoryReport[], size: FederationSize, now: number): MergedHistory {
  const witnesses = reports.filter(({ isWitness }) => isWitness);
  const reportedKeys = [...new Set(witnesses.flatMap(({ ownerKey }) => ownerKey ?? []))];
  const agreed = reportedKeys.find((key) =>
    size.hasApprovalQuorum(witnesses.filter(({ ownerKey }) => ownerKey === key).map(({ index }) => index)),
  );
  const byText = new Map<string, { from: GuardianIndex; listed: Map<HistoryReport, RecordEntry> }>();
  for (const report of reports)
    for (const entry of report.entries) {
      const found = byText.get(entry.text) ?? { from: report.index, listed: new Map() };
      byText.set(entry.text, found);
      found.listed.set(report, entry);
    }
  const entries = [...byText].map(([text, { from, listed }]) => ({ text, from, ...mergeEntry(listed, size, now) }));
  const history = unlessEmpty(corroboratedHistory(witnesses, size));
  const ownerKey = agreed ?? null;
  const invited = witnesses.some((each) => each.invited !== undefined) && {
    invited: corroboratedInvites(witnesses, ownerKey, size),
  };
  return { ownerKey, reportedKeys, claim: statusOf(witnesses, size, now), entries, ...history, ...invited };
}

function mergeEntry(
  listed: ReadonlyMap<HistoryReport, RecordEntry>,
  size: FederationSize,
  now: number,
): Omit<MergedEntry, 'text' | 'from'> {
  const witnessed = new Map([...listed].flatMap(([by, entry]) => (by.isWitness ? [[by.index, entry] as const] : [])));
  const upper = [...witnessed.values()].map(({ receivedAt }) => receivedAt);
  const lower = [...witnessed.values()].map(({ notBefore = 0 }) => notBefore);
  const receivedAt = Math.min(size.quorumReachedAt(upper) ?? now, now);
  const offered = [...listed.values()];
  return {
    isCorroborated: size.hasRecoverQuorum(witnessed.keys()),
    isConfirmed: size.hasApprovalQuorum(witnessed.keys()),
    receivedAt,
    notBefore: Math.min(size.highestWithApprovalQuorum(lower) ?? 0, receivedAt),
    firstReportedAt: Math.min(...upper, now),
    shared: offered.some(({ shared }) => shared),
    parcels: offered.flatMap(({ parcels }) => (parcels === undefined ? [] : [parcels])),
    planKeys: offered.flatMap(({ planKey }) => planKey ?? []),
    details: offered.flatMap(({ details }) => details ?? []),
  };
}

function statusOf(witnesses: readonly HistoryReport[], size: FederationSize, now: number): ReportedStatus {
  const reported = [...new Map(witnesses.map(({ index, closedAt }) => [index, closedAt]))];
  const closed = reported.flatMap(([, closedAt]) => closedAt ?? []).toSorted((a, b) => a - b);
  const closedAt = closed[size.rejectionsToClose - 1];
  if (closedAt !== undefined) return { status: 'closed', closedAt: Math.min(closedAt, now) };
  if (size.hasApprovalQuorum(reported.filter(([, at]) => at === null).map(([index]) => index)))
    return { status: 'live' };
  return { status: closed.length > 0 ? 'disputed' : 'unknown' };
}
