/**
 * A key only closes a version, by replacing or deleting it, because the key may be stolen (promise 6). It takes q guardians
 * who have met the owner to erase one (docs/protocol/owner.md). Times are milliseconds since 1970.
 */
import type { GuardianIndex } from '../membership/federation-size.js';
import type { Membership } from '../membership/membership.js';
import { mayLackStatements, type Memory } from '../membership/memory.js';
import { earliest, isReached, latest } from '../times.js';
import { deletionCovers } from './owner/backup-history.js';
import { deletionsOf } from './owner/deletions.js';
import { replacingCommits } from './owner/lost-renewals.js';
import type { CommitAct, ItemRecord, OwnerAct, VersionRecord } from './owner/records.js';
import { restartNoticeEnd } from './status/restarts.js';
import { isDated, isStanding } from './theft/overrides.js';

/**
 * What keeps a closed version although guardians have signed:
 * - `claim`: a claim on one of the item's names is open;
 * - `dispute`: the item is disputed, or a key that was reported stolen holds it;
 * - `restore`: this node's records may be incomplete;
 * - `evidence`: later guardians need the version to know of a report, or of who took the item over;
 * - `copies`: fewer than t counted copies hold the version that replaced it.
 */
export const ERASURE_OBSTACLES = ['claim', 'dispute', 'restore', 'evidence', 'copies'] as const;
export type ErasureObstacle = (typeof ERASURE_OBSTACLES)[number];

/** When the owner key in force first replaced or deleted a version; null if it has not. A former key may have been stolen. */
export function closedAt(item: ItemRecord, version: VersionRecord): number | null {
  const replacing = laterCommits(item, version).filter(({ by }) => by === item.ownerKey);
  return earliest(...[...replacing, ...deletionsOf(item, version)].map(({ receivedAt }) => receivedAt));
}

const laterCommits = (item: ItemRecord, version: VersionRecord): CommitAct[] =>
  replacingCommits(item).filter(({ backupVersion }) => backupVersion > version.backupVersion);

/** An act on account of which she can want a version erased. */
export type ClosingAct = OwnerAct & { readonly successor: CommitAct | null };

/** The deletions of a version that no renewal has undone, and then its renewals, latest first. */
export function closingActsOf(item: ItemRecord, version: VersionRecord): ClosingAct[] {
  const renewals = laterCommits(item, version).sort((a, b) => b.backupVersion - a.backupVersion);
  const deletions = deletionsOf(item, version).filter((deletion) =>
    renewals.every((each) => deletionCovers(deletion, each, earliest(each.committedAt, each.receivedAt))),
  );
  return [
    ...deletions.map((each) => ({ ...each, successor: null })),
    ...renewals.map((each) => ({ ...each, successor: each })),
  ];
}

/** One guardian's `erasure`. */
export interface ErasureSignature {
  readonly manifestIds: readonly string[];
  readonly closedBy: string;
  readonly by: { readonly configId: string; readonly index: GuardianIndex };
}

/**
 * The guardians who agree to erase a version: q of one config, or else those of the current one. A lower q therefore
 * completes nothing that was signed before it.
 *
 * A signature counts only while the act that it names is among `acts`. Otherwise q signatures could wait behind a claim, a
 * renewal could undo the deletion, and whoever steals the key years later could erase her backup by deleting it again.
 */
export function erasureQuorum(
  signatures: readonly ErasureSignature[],
  manifestId: string,
  acts: readonly ClosingAct[],
  { chain, current }: Pick<Membership, 'chain' | 'current'>,
): { signedBy: number[]; isAgreed: boolean } {
  const counting = signatures.filter(
    ({ manifestIds, closedBy }) => manifestIds.includes(manifestId) && acts.some(({ id }) => id === closedBy),
  );
  const signersIn = (configId: string) => [
    ...new Set(counting.filter(({ by }) => by.configId === configId).map(({ by }) => by.index)),
  ];
  const agreed = chain.find(({ config }) => config.size.hasApprovalQuorum(signersIn(config.id)))?.config;
  return { signedBy: signersIn((agreed ?? current).id), isAgreed: agreed !== undefined };
}

/**
 * Whether later guardians need a version, which they get only while it is stored, to judge a theft (promises 1 and 7).
 *
 * They learn of a report only with an item that it lists, so that item's last version stays. So does the one through which the
 * reported key took the item over. A thief can also file her item under his own name and recover it. Only the name of the version
 * that he opened shows that the new key is his, so that version stays as long as hers.
 *
 * @param earlier - the item's earlier versions that stay
 */
export function isEvidence(item: ItemRecord, version: VersionRecord, earlier: readonly VersionRecord[]): boolean {
  const reports = item.overrides.filter((each) => isDated(each) && isStanding(each));
  const openers = item.takeOvers.filter(({ manifestId }) => manifestId === version.manifestId);
  const isLast = item.versions.every(({ backupVersion }) => backupVersion <= version.backupVersion);
  return (
    reports.some(({ ownerKey }) => isLast || openers.some(({ by }) => by === ownerKey)) ||
    (openers.length > 0 && earlier.length > 0)
  );
}

/** After a fire no node erases anything until a week after all waits restart, because it may have lost a claim (promise 11). */
export function isKeptAfterRestore(memory: Memory, now: number): boolean {
  const waitsRestartedAt = latest(...memory.restarts);
  return (
    mayLackStatements(memory) || (waitsRestartedAt !== null && !isReached(restartNoticeEnd(waitsRestartedAt), now))
  );
}
