/** The state of the owners under one identity (docs/protocol/owner.md). Times are milliseconds since 1970. */
import { earliest } from '../../times.js';
import { keyChainsOf, keyChangesOf, takeOversOf, type KeyChain } from './key-chain.js';
import { clearedAt, isSuspect, standingOverrides, type KeyOverride } from '../theft/overrides.js';
import { asSeenBy, type Viewer } from '../theft/reach.js';
import { joinHistories, type OwnerHistory } from './owner-history.js';
import { isVoid, type ItemRecord, type OwnerAct, type SeenItem } from './records.js';
import { versionsOf, type VersionState } from './versions.js';

export interface ItemState {
  readonly record: SeenItem;
  /** Equal for the items of one owner. */
  readonly ownerId: string;
  /** When its first version under this identity was committed; null if none was. */
  readonly enrolledAt: number | null;
  /** The same under any identity. It is only shown, and starts no wait. */
  readonly firstEnrolledAt: number | null;
  readonly versions: readonly VersionState[];
  /** Selects the statements that count for this item and that no permission has voided. */
  filterEffective<Act extends OwnerAct>(acts: readonly Act[]): readonly Act[];
  /** The times of the owner's signs of life, on any of her items, oldest first. */
  signsOfLife(): readonly number[];
  /** Her last sign of life before a claim opened. It can shorten the wait, so it must not have been suspect since then. */
  lastTrustedSign(openedAt: number): number | null;
  /** The history of the owner's other items, for this item's report. `named` are the manifest ids under this identity. */
  history(named: ReadonlySet<string>): OwnerHistory;
}

/** A version and its item, as every claim on them shows them. */
export interface VersionSummary
  extends
    Pick<VersionState, 'manifestId' | 'backupVersion' | 'policies' | 'lacksPolicy' | 'deletedAt' | 'voidDeletedAt'>,
    Pick<VersionState, 'isVoid' | 'isSuspect' | 'disputedPolicies'>,
    Pick<ItemState, 'ownerId' | 'record'> {
  readonly backupId: string;
  /** When the item's first version under this identity was committed. */
  readonly enrolledAt: number;
  readonly firstEnrolledAt: number;
  /** The standing overrides that reach the item. */
  readonly overrides: readonly KeyOverride[];
}

export interface OwnerState {
  readonly items: readonly ItemState[];
}

/** Anyone can enrol under any name, so an identity can have several owners. None affects another (promise 7). */
export function deriveOwners(items: readonly ItemRecord[], viewer: Viewer, now: number): OwnerState[] {
  return keyChainsOf(items).map((found) => {
    const chain = { ...found, items: asSeenBy(found.items, viewer) };
    return { items: chain.items.map((item) => itemStateOf(item, chain, now)) };
  });
}

type SeenChain = KeyChain<SeenItem>;

function itemStateOf(record: SeenItem, chain: SeenChain, now: number): ItemState {
  const filterEffective: ItemState['filterEffective'] = (acts) =>
    acts.filter((act) => isEffectiveFor(act, record, chain, now));
  let signs: readonly OwnerAct[] | undefined;
  const getSigns = () => (signs ??= filterEffective(signsOfLifeOf(chain, now)).toSorted(bySigning));
  return {
    record,
    ownerId: chain.id,
    enrolledAt: firstCommitAfter(record, record.renamedAfter ?? 0),
    firstEnrolledAt: firstCommitAfter(record, 0),
    versions: versionsOf(record, now),
    filterEffective,
    history: (named) => historyOf(record, chain, named, now),
    signsOfLife: () => getSigns().map(signedAt),
    lastTrustedSign(openedAt) {
      const last = getSigns().findLast((act) => signedAt(act) <= openedAt && isTrustedSince(record, act, openedAt));
      return last === undefined ? null : signedAt(last);
    },
  };
}

const isTrustedSince = (item: SeenItem, { by, notBefore }: OwnerAct, since: number): boolean =>
  !isSuspect(item, by, notBefore) && (clearedAt(item, by, notBefore) ?? since) <= since;

/**
 * A veto or a sign of life counts for an item until a permission that lists this very item voids it (promises 3 and 5).
 * One on another item is not enough, because it leaves a thief's versions and conditions on this one.
 */
function isEffectiveFor(act: OwnerAct, item: SeenItem, chain: SeenChain, now: number): boolean {
  return chain.countsFor(act, item) && !isVoid(item, act.by, act.notBefore, now);
}

/** An item that has a version was enrolled with that version at the latest. */
export function summaryOf(item: ItemState, version: VersionState): VersionSummary {
  const { manifestId, backupVersion, policies, lacksPolicy, deletedAt, committedAt } = version;
  return {
    manifestId,
    backupVersion,
    policies,
    lacksPolicy,
    deletedAt,
    voidDeletedAt: version.voidDeletedAt,
    isVoid: version.isVoid,
    isSuspect: version.isSuspect,
    disputedPolicies: version.disputedPolicies,
    overrides: standingOverrides(item.record),
    backupId: item.record.backupId,
    record: item.record,
    ownerId: item.ownerId,
    enrolledAt: item.enrolledAt ?? committedAt,
    firstEnrolledAt: item.firstEnrolledAt ?? committedAt,
  };
}

const firstCommitAfter = ({ commits, versions }: ItemRecord, version: number): number | null =>
  earliest(
    ...commits.filter(({ backupVersion }) => backupVersion > version).map(({ receivedAt }) => receivedAt),
    ...versions.filter(({ backupVersion }) => backupVersion > version).map(({ committedAt }) => committedAt),
  );

function historyOf(
  { backupId: own }: ItemRecord,
  chain: SeenChain,
  named: ReadonlySet<string>,
  now: number,
): OwnerHistory {
  const acts = signsOfLifeOf(chain, now);
  const isOther = ({ backupId }: { readonly backupId: string }): boolean => backupId !== own;
  const lastSigns = acts.filter(isOther).map((act) => ({ backupId: act.backupId, by: act.by, at: signedAt(act) }));
  const moved = chain.items.filter(({ versions }) => versions.some(({ manifestId }) => !named.has(manifestId)));
  const renamed = moved.filter(isOther).map(({ backupId }) => backupId);
  return joinHistories([{ keyChanges: chain.items.flatMap(keyChangesOf).filter(isOther), lastSigns, renamed }]);
}

/** Every statement that the owner signs about any of her items is a sign of life, unless it is void (promise 5). */
function signsOfLifeOf({ items }: SeenChain, now: number): OwnerAct[] {
  const records = new Map(items.map((item) => [item.backupId, item]));
  const reported = items
    .flatMap(({ history }) => history?.lastSigns ?? [])
    .filter(({ backupId, by, at }) => {
      const item = records.get(backupId);
      // An item's own record is more exact, but it stops growing when this node erases its last version.
      return item === undefined || (item.versions.length === 0 && !isVoid(item, by, at, now));
    })
    .map(({ backupId, by, at }) => ({ backupId, by, issuedAt: at, notBefore: at, receivedAt: at }));
  return [...items.flatMap((item) => actsOf(item, now)), ...reported];
}

/** A device sends a will's take-over unattended, possibly after her death. */
const attendedTakeOvers = (item: ItemRecord): OwnerAct[] =>
  takeOversOf(item).filter(({ isUnopened }) => isUnopened !== true);

/** A wallet keeps its backup current for as long as it runs, also after her death (promise 5). */
const attendedUpdates = ({ commits, policies }: ItemRecord): OwnerAct[] => [
  ...commits.filter(({ isUnattended }) => isUnattended !== true),
  ...policies.filter(({ body }) => body.isUnattended !== true),
];

const actsOf = (item: SeenItem, now: number): OwnerAct[] =>
  [...attendedUpdates(item), ...item.deletions, ...attendedTakeOvers(item), ...item.otherActs].filter(
    ({ by, notBefore }) => !isVoid(item, by, notBefore, now),
  );

/** Neither postdating nor late delivery makes a sign of life newer (promise 5). */
const signedAt = ({ issuedAt, receivedAt }: OwnerAct): number => Math.min(issuedAt, receivedAt);
const bySigning = (a: OwnerAct, b: OwnerAct): number => signedAt(a) - signedAt(b);
