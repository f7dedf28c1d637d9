/** Derives the status that the pages show for an inheritance claim. */
import {
  opensNow,
  type ClaimedBackupStatus,
  type ClaimStatusReport,
  type ClaimSummary,
  type HeirsBackupStatus,
  isOffline,
} from '@wardkeep/client/internal';
import { type ClosedStatus, isClosedStatus } from '@wardkeep/protocol/internal';

/** A beneficiary who joined the claim receives neither `backups` nor `evidence`. */
export type HeirsReport = Pick<
  ClaimSummary,
  'status' | 'approvals' | 'approvalsNeeded' | 'rejections' | 'decisions' | 'expiresAt' | 'heirs' | 'guardians'
> &
  Partial<
    Pick<
      ClaimStatusReport,
      | 'outlook'
      | 'backups'
      | 'evidence'
      | 'unavailable'
      | 'unconfirmedNames'
      | 'hasUnmatched'
      | 'hasPause'
      | 'voidedBy'
      | 'dispute'
      | 'awaitedGuardians'
    >
  >;

/** The stage that each condition of an item implies, most pressing first. The claim is in the first that occurs. */
const STAGE_BY_CONDITION = {
  READY: 'open',
  EVIDENCE_MISSING: 'missing',
  DEATH_UNCHECKED: 'missing',
  JOINS_TOO_FEW: 'missing',
  OTHER: 'missing',
  ALMOST_READY: 'waiting',
  DATE_UNKNOWN: 'waiting',
  DELAY_NOT_OVER: 'waiting',
  OWNER_NOT_SILENT: 'waiting',
  HELD: 'waiting',
  DISPUTED: 'disputed',
  TOO_EARLY: 'too-early',
  NOT_MATCHED: 'confirming',
  EXECUTOR_NOT_NAMED: 'not-named',
  CLAIM_VETOED: 'vetoed',
  CLAIM_EXPIRED: 'expired',
} as const;

type Condition = keyof typeof STAGE_BY_CONDITION;

export type Stage =
  | 'unknown'
  | 'talk'
  | 'votes'
  | 'name-unconfirmed'
  | 'unmatched'
  | 'nothing-found'
  | 'unavailable'
  | (typeof STAGE_BY_CONDITION)[Condition]
  | ClosedStatus;

/** One backup under the name of the deceased. */
export interface Item extends Omit<HeirsBackupStatus, 'missing'> {
  /** From 1, oldest first, with the claimant's items before the others. */
  readonly number: number;
  readonly condition: Condition;
  /** True if the guardians have all that they need, so that at most a wait remains. */
  readonly isComplete: boolean;
  /** The versions that this device can open now. There are several only after guardians overrode the owner's key. */
  readonly versions: readonly ClaimedBackupStatus[];
}

export interface Status {
  readonly stage: Stage;
  readonly items: readonly Item[];
  /** False once nothing more can be opened under this claim. */
  readonly isLive: boolean;
}

/** Whether guardians have linked an item to the claimant. They leave a sibling's or a namesake's unmatched. */
export const isClaimants = ({ condition, claimAgainAt }: Pick<Item, 'condition' | 'claimAgainAt'>): boolean =>
  claimAgainAt !== undefined || (condition !== 'NOT_MATCHED' && condition !== 'EXECUTOR_NOT_NAMED');

const isCondition = (code: string): code is Condition => Object.hasOwn(STAGE_BY_CONDITION, code);

/** @param hasJoined - a joined device never learns whether enough guardians would release the item */
function conditionOf(
  { missing, at, claimAgainAt, dispute }: HeirsBackupStatus,
  hasJoined: boolean,
  now: number,
): Condition {
  if (dispute !== undefined) return 'DISPUTED';
  if (missing === null) return hasJoined ? 'READY' : 'ALMOST_READY';
  if (missing === 'EXECUTOR_NOT_NAMED' && claimAgainAt !== undefined) return 'TOO_EARLY';
  if (!isCondition(missing)) return 'OTHER';
  if (STAGE_BY_CONDITION[missing] !== 'waiting') return missing;
  if (at === null) return 'DATE_UNKNOWN';
  return at <= now ? 'ALMOST_READY' : missing;
}

function itemsOf(report: HeirsReport, now: number): readonly Item[] {
  const { heirs, backups, awaitedGuardians } = report;
  const releasable = (backups ?? []).filter(opensNow);
  const unlisted = releasable.map(({ backupId, committedAt }): HeirsBackupStatus => {
    return { backupId, committedAt, missing: null, at: null, joined: null, together: null };
  });
  return [...(heirs ?? []), ...unlisted]
    .filter(({ backupId }, at, all) => all.findIndex((each) => each.backupId === backupId) === at)
    .sort((a, b) => a.committedAt - b.committedAt)
    .map((backup) => {
      const versions = releasable.filter(({ backupId }) => backupId === backup.backupId);
      const reported = versions.length > 0 ? 'READY' : conditionOf(backup, backups === undefined, now);
      const isComplete = reported === 'READY' || STAGE_BY_CONDITION[reported] === 'waiting';
      const condition =
        isComplete && versions.length === 0 && awaitedGuardians !== undefined ? 'DATE_UNKNOWN' : reported;
      return { ...backup, condition, isComplete, versions };
    })
    .sort((a, b) => Number(isClaimants(b)) - Number(isClaimants(a)))
    .map((item, at) => ({ ...item, number: at + 1 }));
}

function stageOf(report: HeirsReport, items: readonly Item[]): Stage {
  const { approvals, approvalsNeeded, evidence, guardians } = report;
  if (items.some(({ condition }) => condition === 'READY')) return 'open';
  if (approvals.length < approvalsNeeded) return evidence?.admittedBy.length === 0 ? 'talk' : 'votes';
  if (report.outlook === 'unknown') return 'unknown';
  // An item that guardians have declined is no reason to wait, and must not hide what has become of the others.
  const undeclined = items.filter(({ isDeclined }) => isDeclined !== true);
  const found = Object.entries(STAGE_BY_CONDITION).find(([code]) =>
    undeclined.some(({ condition }) => condition === code),
  );
  if (found !== undefined) return found[1];
  if (report.hasUnmatched) return 'unmatched';
  if (report.unconfirmedNames !== undefined) return 'name-unconfirmed';
  if (report.unavailable !== undefined) return 'unavailable';
  if (items.length > 0) return 'not-named';
  // An empty list proves nothing while too few guardians respond.
  return guardians.filter(({ outcome }) => outcome === 'ok').length < approvalsNeeded ? 'unknown' : 'nothing-found';
}

/**
 * @param report - undefined until the guardians have responded
 * @param now - when the report was fetched, in milliseconds since 1970
 */
export function heirsStatus(report: HeirsReport | undefined, now: number): Status {
  if (report === undefined) return { stage: 'unknown', items: [], isLive: true };
  if (report.status === 'vetoed' && report.dispute !== undefined) return { stage: 'disputed', items: [], isLive: true };
  if (isClosedStatus(report.status)) return { stage: report.status, items: [], isLive: false };
  const items = itemsOf(report, now);
  const stage = stageOf(report, items);
  return { stage, items: isMeeting(stage) ? [] : items, isLive: !isClosedStatus(stage) };
}

/** Whether the claim still needs approvals. */
export const isMeeting = (stage: Stage): boolean => stage === 'talk' || stage === 'votes';

/** The label beside a guardian's name. Null if there is none, as for a guardian who has not voted. */
export function guardianMark(
  index: number,
  stage: Stage,
  report: HeirsReport | undefined,
): 'approved' | 'rejected' | 'offline' | null {
  if (report === undefined) return null;
  const isAmong = (indexes: readonly number[]): boolean => indexes.includes(index);
  const showsVotes =
    isMeeting(stage) ||
    stage === 'confirming' ||
    stage === 'missing' ||
    stage === 'unmatched' ||
    stage === 'name-unconfirmed' ||
    stage === 'rejected';
  if (showsVotes && isAmong(report.approvals)) return 'approved';
  if (showsVotes && isAmong(report.rejections)) return 'rejected';
  return report.guardians.some((each) => each.index === index && isOffline(each)) ? 'offline' : null;
}
