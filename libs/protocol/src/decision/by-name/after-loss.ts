/** What an owner key did to a matched backup after her loss, and an override would undo. Times are milliseconds since 1970. */
import type { FederationSize } from '../../membership/federation-size.js';
import { earliest, isReached } from '../../times.js';
import type { ClaimedVersion } from '../claimed-versions.js';
import { replacingCommits } from '../owner/lost-renewals.js';
import { madeAt, type BackupMatch, type ClaimRecord, type ItemRecord, type OwnerAct } from '../owner/records.js';
import { isSuspect } from '../theft/overrides.js';
import { claimRules } from '../votes/claim-rules.js';
import { findAgreedLoss, matchesAgainst } from './recorded-losses.js';

/** The claim for which a backup is judged. */
export interface LossViewer extends Pick<ClaimRecord, 'claimId' | 'kind'> {
  readonly size: FederationSize;
}

export interface ChangeAfterLoss {
  /** The key to override and the date of its loss; null once a report covers every such act. */
  readonly toOverride: { readonly ownerKey: string; readonly since: number } | null;
  /** Whether her own version has been replaced, and is not back yet. */
  readonly hasEarlier: boolean;
}

/**
 * Finds a renewal, renaming, deletion or change of conditions after the loss that she has not settled since. Guardians should
 * then override the key from that date (promise 7). The thief's version may have a sentence of his choice.
 *
 * @param all - the claim's versions
 * @returns null also if the backup is unmatched, or if no override would bring anything back
 */
export function findChangeAfterLoss(
  backupId: string,
  all: readonly ClaimedVersion[],
  viewer: LossViewer,
): ChangeAfterLoss | null {
  const versions = all.filter((each) => each.backupId === backupId).sort((a, b) => a.backupVersion - b.backupVersion);
  const record = versions.find(({ byName }) => byName?.isMatched === true)?.record;
  if (record === undefined) return null;
  const stated = versions.flatMap(({ byName }) => byName?.matches ?? []);
  const lossOf = (key: string): number | null => findLoss(record, key, stated, viewer);
  const isLate = ({ by, receivedAt }: Pick<OwnerAct, 'by' | 'receivedAt'>): boolean =>
    isReached(lossOf(by), receivedAt);
  const own = versions.findLast(({ manifestId }) =>
    record.versions.some(
      (each) => each.manifestId === manifestId && !isLate({ by: each.madeBy, receivedAt: madeAt(record, each) }),
    ),
  );
  if (own === undefined) return null;
  const unsettled = (acts: readonly OwnerAct[]): OwnerAct[] => (acts.slice(-1).some(isLate) ? acts.filter(isLate) : []);
  const commits = replacingCommits(record)
    .toSorted((a, b) => a.backupVersion - b.backupVersion)
    .filter(({ backupVersion }) => backupVersion > own.backupVersion)
    .map((each) => ({ ...each, receivedAt: earliest(each.receivedAt, each.committedAt) }));
  // She had moved it to another name herself.
  if (own.renamedAt !== null && !commits.every(isLate)) return null;
  const isDeleted = versions.some(({ unclaimable }) => unclaimable === 'deleted');
  const deletions = isDeleted ? unsettled(record.deletions) : [];
  if (isDeleted && deletions.length === 0) return null;
  const renewals = unsettled(commits);
  const changes = record.policies.filter(({ isChange, receivedAt }) => isChange && receivedAt >= own.committedAt);
  const acts = [...renewals, ...deletions, ...unsettled(changes)].sort((a, b) => a.receivedAt - b.receivedAt);
  if (acts.length === 0) return null;
  // A later date for the same key is the guardians' answer that the earlier acts were hers.
  const isAnswered = ({ by, receivedAt }: OwnerAct): boolean =>
    isSuspect(record, by, receivedAt) || record.permissions.some(({ ownerKey }) => ownerKey === by);
  const [toOverride = null] = acts
    .filter((act) => !isAnswered(act))
    .flatMap(({ by: ownerKey }) => {
      const since = lossOf(ownerKey);
      return since === null ? [] : [{ ownerKey, since }];
    });
  return { toOverride, hasEarlier: renewals.length > 0 && own.unclaimable === 'replaced' };
}

/** Heirs can override only from a date that t guardians recorded. A claim says nothing against the key that it installed. */
function findLoss(item: ItemRecord, key: string, stated: readonly BackupMatch[], viewer: LossViewer): number | null {
  if (claimRules(viewer.kind).isForHeirs) return findAgreedLoss(item, key, viewer.size);
  if (item.takeOvers.some(({ by, claimId }) => by === key && claimId === viewer.claimId)) return null;
  // A date before her first version would bring nothing back, and one guardian could hide the others' dates behind it.
  const firstAt = earliest(...item.versions.map((each) => madeAt(item, each)));
  const dates = [...stated, ...matchesAgainst(item, key)].flatMap(({ lostAt }) => lostAt ?? []);
  return earliest(...dates.filter((date) => isReached(firstAt, date - 1)));
}
