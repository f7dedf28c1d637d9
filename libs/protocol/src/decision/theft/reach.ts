/** Which items a report reaches, and which claims a permission serves. Times are milliseconds since 1970. */
import { takeOversOf } from '../owner/key-chain.js';
import type { ClaimRecord, CommitAct, ItemRecord, SeenItem } from '../owner/records.js';
import { isClosedByRejections } from '../status/claim-state.js';
import type { ClaimKind } from '../votes/claim-rules.js';
import { covers, isDated, isStanding, type KeyOverride, markOtherNames } from './overrides.js';

/** The claim for which items are derived. */
export interface Viewer {
  readonly kind: ClaimKind;
  /**
   * The claim, and those whose permissions it inherits. Leave it out for the owner's device, which sees an item as the
   * recoveries did that took it over.
   */
  readonly claimIds?: readonly string[];
}

/** Anyone can say that he continues a claim, so only the same heir inherits a permission, and not from a rejected claim. */
export function viewerOf({ claimId, kind, heirs }: ClaimRecord): Required<Viewer> {
  const earlier = heirs?.continues?.isSamePerson === true ? heirs.continues.claim : null;
  if (earlier === null || isClosedByRejections(earlier.ballots, earlier.claimId)) return { kind, claimIds: [claimId] };
  return { kind, claimIds: [claimId, ...viewerOf(earlier).claimIds] };
}

/**
 * Gives each of an owner's items the reports that reach it and the viewer's permissions.
 *
 * A report reaches as far as a veto: all her items under this name, listed or not (promise 1). A permission serves only its
 * own claim. Void versions stay on offer, so a later recovery with her permission could be the thief's, who knows his own words.
 */
export function asSeenBy(owned: readonly ItemRecord[], { kind, claimIds }: Viewer): SeenItem[] {
  const items = owned.map((item) => withNamesOfClaims(item, owned));
  const spreading = overridesUnderName(items).filter(isDated);
  return items.map((item) => {
    const served = claimIds ?? (kind === 'recovery' ? takeOversOf(item).map(({ claimId }) => claimId) : []);
    const serves = ({ claimId }: KeyOverride): boolean => claimId === null || served.includes(claimId);
    return {
      ...item,
      reports: withSuccessors(item, [...new Set([...item.overrides.filter(isDated), ...spreading])]),
      permissions: item.overrides.filter((each) => isStanding(each) && serves(each)),
    };
  });
}

/**
 * A thief can file her item under his own name and recover it with his own passport. The key that he installs is then his as
 * well, so the report covers it on this item. No permission follows from that: guardians must sign for that key too.
 */
function withSuccessors(item: ItemRecord, reports: KeyOverride[]): KeyOverride[] {
  return takeOversOf(item).reduce((all, { by, manifestId }) => {
    const opened = item.commits.find((each) => each.manifestId === manifestId && !hasName(item, each));
    if (opened === undefined) return all;
    // She may have opened a covered version herself, and have changed her name since.
    const covering = all.filter((each) => each.isUnderOtherName !== true && covers(each, opened.by, opened.notBefore));
    return [...all, ...covering.map((each) => ({ ...each, ownerKey: by, isPassedOn: true }))];
  }, reports);
}

/** A later guardian may not know the name of a claim that has ended, but the version that it opened shows it. */
function withNamesOfClaims(item: ItemRecord, owned: readonly ItemRecord[]): ItemRecord {
  const isElsewhere = ({ claimId }: KeyOverride): boolean =>
    owned.some((each) => each.takeOvers.some((act) => act.claimId === claimId && !hasName(each, act)));
  return { ...item, overrides: markOtherNames(item.overrides, isElsewhere) };
}

/**
 * The overrides on some items that are about the name under which the items were loaded. An override names no person, so
 * the listed item decides: the key must have held it under this name, and it must have had this name at the date or at the
 * signatures.
 *
 * A stranger could otherwise enrol under Ada's name, renew under his own, hand the backup to her public key and report that key.
 */
export function overridesUnderName(items: readonly ItemRecord[]): KeyOverride[] {
  return items.flatMap((item) => item.overrides.filter((each) => hasHeld(item, each) && hadName(item, each)));
}

const hasName = ({ otherNames }: ItemRecord, { manifestId }: Pick<CommitAct, 'manifestId'>): boolean =>
  otherNames?.has(manifestId) !== true;

/** Later guardians do not know the name of an erased version, so a take-over counts only while its version is retained. */
function hasHeld(item: ItemRecord, { ownerKey }: KeyOverride): boolean {
  const taken = item.versions.filter(({ manifestId }) =>
    item.takeOvers.some((each) => each.by === ownerKey && each.manifestId === manifestId),
  );
  return [...item.commits.filter(({ by }) => by === ownerKey), ...taken].some((each) => hasName(item, each));
}

function hadName(item: ItemRecord, { since, signedAt }: KeyOverride): boolean {
  if (since === null) return item.commits.some((each) => hasName(item, each));
  const newestFirst = item.commits.toSorted((a, b) => b.backupVersion - a.backupVersion);
  return [since, signedAt]
    .map((time) => newestFirst.find(({ notBefore }) => notBefore <= time))
    .some((commit) => commit !== undefined && hasName(item, commit));
}

/**
 * Nodes refuse a reported key's enrolments, renewals, conditions and deletions under that name (promise 8). Each would be
 * covered, so its signer would believe in a change that gives nobody anything.
 *
 * @param items - those under one name
 * @param backupId - the item that the key wants to change or enrol
 */
export function isKeyReported(items: readonly ItemRecord[], key: string, backupId: string): boolean {
  const listed = items.filter((item) => item.backupId === backupId).flatMap(({ overrides }) => overrides);
  return [...listed, ...overridesUnderName(items)].some(
    (each) => isDated(each) && isStanding(each) && each.ownerKey === key,
  );
}
