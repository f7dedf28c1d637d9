/** Merges the backups and unfinished enrolments of two devices. */
import { parseEnvelope } from '@wardkeep/protocol/internal';
import type { DeviceState, StoredBackup, StoredEnrolment } from '../../core/index.js';
import { policyNumberOf, stagedAbove } from '../../owner/enrolment/staged-policies.js';
import { joinLists, unlessEmpty } from './join-lists.js';

type Items = Pick<DeviceState, 'backups' | 'enrolments'>;
type Item = StoredBackup | StoredEnrolment;

/** An item's backup, or its first enrolment. */
export const findItem = ({ backups, enrolments }: Items, backupId: string): Item | undefined =>
  [...backups, ...enrolments].find((each) => each.backupId === backupId);

/** The imported items that this device has under another key or federation. Only guardians can say who is right. */
export const findContested = (own: Items, imported: Items): Item[] =>
  [...imported.backups, ...imported.enrolments].filter(({ backupId, ownerKey, federationId }) => {
    const twin = findItem(own, backupId);
    return twin !== undefined && (twin.ownerKey !== ownerKey || twin.federationId !== federationId);
  });

/** @param takenOver - the contested items that guardians hold for the imported key. Any other stays as the device has it */
export function mergeItems(own: DeviceState, imported: DeviceState, takenOver: ReadonlySet<string>): Items {
  const contested = new Set(findContested(own, imported).map(({ backupId }) => backupId));
  const isOffered = ({ backupId }: Item): boolean => !contested.has(backupId) || takenOver.has(backupId);
  const isLost = ({ backupId }: Item): boolean => contested.has(backupId) && takenOver.has(backupId);
  const idOf = ({ backupId }: Item): string => backupId;
  const backups = joinLists(own.backups, imported.backups.filter(isOffered), idOf, (mine, other) =>
    isLost(mine) ? other : mergeBackup(mine, other),
  );
  const isCommitted = (pending: StoredEnrolment, side: Items): boolean =>
    backups.some(
      (backup) =>
        backup.backupId === pending.backupId &&
        backup.backupVersion >= pending.backupVersion &&
        backup.manifest !== side.backups.find(({ backupId }) => backupId === pending.backupId)?.manifest,
    );
  const kept = own.enrolments.filter((pending) => !isLost(pending) && !isCommitted(pending, own));
  const hasItems = own.backups.length + own.enrolments.length > 0;
  const offered = imported.enrolments
    .filter((pending) => isOffered(pending) && !isCommitted(pending, imported) && !hasGivenUp(own, pending))
    // It may name an heir whom she has since removed on this device, so only she finishes it.
    .map((pending) => (hasItems ? { ...pending, isWaiting: undefined } : pending));
  return { backups, enrolments: joinLists(kept, offered, idOf, mergeEnrolment) };
}

function hasGivenUp({ dropped = [], backups }: DeviceState, pending: StoredEnrolment): boolean {
  const isOutdated = (backup: StoredBackup): boolean =>
    backup.backupId === pending.backupId &&
    backup.ownerKey === pending.ownerKey &&
    policyNumberOf(backup) >= policyNumberOf(pending);
  return dropped.includes(parseEnvelope(pending.manifest).id) || (pending.commit === null && backups.some(isOutdated));
}

const isAhead = (one: Item, other: Item): boolean =>
  (one.backupVersion - other.backupVersion || policyNumberOf(one) - policyNumberOf(other)) > 0;

function mergeEnrolment(own: StoredEnrolment, imported: StoredEnrolment): StoredEnrolment {
  if (own.manifest !== imported.manifest) return isAhead(imported, own) ? imported : own;
  const isFurther = own.commit === null && (imported.commit !== null || imported.receipts.length > own.receipts.length);
  return isFurther ? { ...own, commit: imported.commit, receipts: imported.receipts } : own;
}

/** Her notes, such as a change of name, come from the copy that is ahead: an older one may have those that she has ended. */
function mergeBackup(own: StoredBackup, imported: StoredBackup): StoredBackup {
  const [newer, older] = isAhead(imported, own) ? [imported, own] : [own, imported];
  const isSameVersion = newer.manifest === older.manifest;
  const { policy } = policyNumberOf(older) > policyNumberOf(newer) ? older : newer;
  const number = policyNumberOf({ policy });
  const staged = joinLists(stagedAbove(newer, number), stagedAbove(older, number), (each) => String(each.number));
  const missed = missedStatements(newer, older);
  const recent = [...(newer.recentStatements ?? []), ...missed];
  // A later commit undoes a deletion.
  const isDeleted = isSameVersion || missed.some((text) => bodyOf(text).type === 'deletion');
  const endsAt = newer.endsAt ?? (isDeleted ? older.endsAt : undefined);
  return {
    ...newer,
    ...(isSameVersion && versionFacts(newer, older)),
    policy,
    stagedPolicies: unlessEmpty(staged, newer.stagedPolicies),
    ...(missed.length > 0 && { recentStatements: recent.toSorted((a, b) => bodyOf(a).issuedAt - bodyOf(b).issuedAt) }),
    ...(endsAt !== undefined && { endsAt, identity: undefined, newIdentity: undefined }),
  };
}

const bodyOf = (text: string) => parseEnvelope(text).body;

/** Every veto counts for ever. Any other statement counts until a later one of its type, or a later version. */
function missedStatements(newer: StoredBackup, older: StoredBackup): string[] {
  const known = newer.recentStatements ?? [];
  const since = newer.manifest === older.manifest ? 0 : newer.committedAt;
  return (older.recentStatements ?? []).filter((text) => {
    if (known.includes(text)) return false;
    const { type, issuedAt } = bodyOf(text);
    const isOvertaken = known.map(bodyOf).some((each) => each.type === type && each.issuedAt >= issuedAt);
    return type === 'veto' || (issuedAt > since && !isOvertaken);
  });
}

/** What either device has learned about one version. The next check-up brings the epoch part up to date. */
function versionFacts(one: StoredBackup, other: StoredBackup): Partial<StoredBackup> {
  return {
    label: one.label === '' ? other.label : one.label,
    identity: one.identity ?? other.identity,
    contents: one.contents?.secrets === undefined ? (other.contents ?? one.contents) : one.contents,
    vaultShares: one.vaultShares ?? other.vaultShares,
    formerContentKey: one.formerContentKey ?? other.formerContentKey,
    bundlePlanKey: one.bundlePlanKey ?? other.bundlePlanKey,
    ground: other.ground === 'kit' ? 'kit' : (one.ground ?? other.ground),
    doubt: one.doubt ?? other.doubt,
    isDisowned: one.isDisowned ?? other.isDisowned,
    receipts: (other.receipts.length > one.receipts.length ? other : one).receipts,
  };
}
