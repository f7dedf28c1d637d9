/** The state of the owners under one identity (docs/protocol/owner.md). Times are milliseconds since 1970. */
import { earliest, latest } from '../../times.js';
import { keyChainsOf, keyChangesOf, takeOversOf, type KeyChain } from './key-chain.js';
import { clearedAt, isSuspect, standingOverrides, type ItemOverride } from './overrides.js';
import { joinHistories, type OwnerHistory } from './owner-history.js';
import { isVoid, type ItemRecord, type OwnerAct } from './records.js';
import { versionsOf, type VersionState } from './versions.js';

export interface ItemState {
  readonly record: ItemRecord;
  /** Equal for the items of one owner. */
  readonly ownerId: string;
  /** When its first version under this identity was committed; null if none was. */
  readonly enrolledAt: number | null;
  /** The same under any identity. It is only shown, and starts no wait. */
  readonly firstEnrolledAt: number | null;
  readonly versions: readonly VersionState[];
  /** Selects the statements that count for this item and that no override on it has voided. */
  filterEffective(acts: readonly OwnerAct[]): readonly OwnerAct[];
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
    Pick<VersionState, 'manifestId' | 'backupVersion' | 'policies' | 'lacksPolicy' | 'deletedAt'>,
    Pick<VersionState, 'isVoid' | 'isSuspect' | 'disputedPolicies'>,
    Pick<ItemState, 'ownerId'> {
  readonly backupId: string;
  /** When the item's first version under this identity was committed. */
  readonly enrolledAt: number;
  readonly firstEnrolledAt: number;
  /** The item's standing overrides. */
  readonly overrides: readonly ItemOverride[];
}

export interface OwnerState {
  readonly items: readonly ItemState[];
}

/** Anyone can enrol under any name, so an identity can have several owners. None affects another (promise 7). */
export function deriveOwners(items: readonly ItemRecord[], now: number): OwnerState[] {
  return keyChainsOf(items).map((chain) => ({ items: chain.items.map((item) => itemStateOf(item, chain, now)) }));
}

function itemStateOf(record: ItemRecord, chain: KeyChain, now: number): ItemState {
  const filterEffective = (acts: readonly OwnerAct[]): OwnerAct[] =>
    acts.filter((act) => isEffectiveFor(act, record, chain, now));
  let signs: readonly OwnerAct[] | undefined;
  const getSigns = () => (signs ??= filterEffective(signsOfLifeOf(chain, now)));
  return {
    record,
    ownerId: chain.id,
    enrolledAt: firstCommitAfter(record, record.renamedAfter ?? 0),
    firstEnrolledAt: firstCommitAfter(record, 0),
    versions: versionsOf(record, now),
    filterEffective,
    history: (named) => historyOf(record, chain, named, now),
    signsOfLife: () =>
      getSigns()
        .map(signedAt)
        .sort((a, b) => a - b),
    lastTrustedSign: (openedAt) =>
      getSigns()
        .filter((act) => signedAt(act) <= openedAt && isTrustedSince(record, act, openedAt))
        .reduce<number | null>((last, act) => latest(last, signedAt(act)), null),
  };
}

const isTrustedSince = (item: ItemRecord, { by, notBefore }: OwnerAct, since: number): boolean =>
  !isSuspect(item, by, notBefore) && (clearedAt(item, by, notBefore) ?? since) <= since;

/**
 * A veto or a sign of life counts for an item until guardians override its key on that very item (promises 3 and 5). An
 * override on another item is not enough, because it leaves a thief's versions and conditions on this one.
 */
function isEffectiveFor(act: OwnerAct, item: ItemRecord, chain: KeyChain, now: number): boolean {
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
    isVoid: version.isVoid,
    isSuspect: version.isSuspect,
    disputedPolicies: version.disputedPolicies,
    overrides: standingOverrides(item.record),
    backupId: item.record.backupId,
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
  chain: KeyChain,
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
function signsOfLifeOf({ items }: KeyChain, now: number): OwnerAct[] {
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

const actsOf = (item: ItemRecord, now: number): OwnerAct[] =>
  [...item.commits, ...item.policies, ...item.deletions, ...attendedTakeOvers(item), ...item.otherActs].filter(
    ({ by, notBefore }) => !isVoid(item, by, notBefore, now),
  );

/** Neither postdating nor late delivery makes a sign of life newer (promise 5). */
const signedAt = ({ issuedAt, receivedAt }: OwnerAct): number => Math.min(issuedAt, receivedAt);
