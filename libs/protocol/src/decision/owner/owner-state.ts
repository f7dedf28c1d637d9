/** The state of the owners under one identity (docs/protocol/owner.md). Times are milliseconds since 1970. */
import { joinHistories, type OwnerHistory } from './owner-history.js';
import { keyChainsOf, takeOversOf, type KeyChain, keyChangesOf } from './key-chain.js';
import type { ItemRecord, OwnerAct } from './records.js';
import { isVoid, versionsOf, type VersionState } from './versions.js';

export interface ItemState {
  readonly record: ItemRecord;
  /** Equal for the items of one owner. */
  readonly ownerId: string;
  /** When its first version under this identity was committed. */
  readonly enrolledAt: number;
  /** The same under any identity. It is only shown, and starts no wait. */
  readonly firstEnrolledAt: number;
  readonly versions: readonly VersionState[];
  /** Selects the statements that count for this item and that no override on it has voided. */
  standing(acts: readonly OwnerAct[]): readonly OwnerAct[];
  /** The times of the owner's signs of life, on any of her items, oldest first. */
  signsOfLife(): readonly number[];
  /** The history of the owner's other items, for this item's report. `named` are the manifest ids under this identity. */
  history(named: ReadonlySet<string>): OwnerHistory;
}

export interface OwnerState {
  readonly items: readonly ItemState[];
}

/** Anyone can enrol under any name, so an identity can have several owners. None affects the state of another. */
export function deriveOwners(items: readonly ItemRecord[], now: number): OwnerState[] {
  return keyChainsOf(items).map((chain) => ({ items: chain.items.map((item) => itemStateOf(item, chain, now)) }));
}

function itemStateOf(record: ItemRecord, chain: KeyChain, now: number): ItemState {
  // An override on another item leaves a thief's versions and conditions on this one, so it must not open it.
  const standing = (acts: readonly OwnerAct[]): OwnerAct[] =>
    acts.filter((act) => chain.countsFor(act, record) && !isVoid(record, act.by, act.notBefore, now));
  let signs: readonly number[] | undefined;
  return {
    record,
    ownerId: chain.id,
    enrolledAt: firstCommitAfter(record, record.renamedAfter ?? 0),
    firstEnrolledAt: firstCommitAfter(record, 0),
    versions: versionsOf(record, now),
    standing,
    history: (named) => historyOf(record, chain, named, now),
    signsOfLife: () =>
      (signs ??= standing(allActsOf(chain, now))
        .map(signedAt)
        .sort((a, b) => a - b)),
  };
}

const firstCommitAfter = ({ commits, versions }: ItemRecord, version: number): number =>
  Math.min(
    ...commits.filter(({ backupVersion }) => backupVersion > version).map(({ receivedAt }) => receivedAt),
    ...versions.filter(({ backupVersion }) => backupVersion > version).map(({ committedAt }) => committedAt),
  );

function historyOf(
  { backupId: own }: ItemRecord,
  chain: KeyChain,
  named: ReadonlySet<string>,
  now: number,
): OwnerHistory {
  const acts = allActsOf(chain, now);
  const isOther = ({ backupId }: { readonly backupId: string }): boolean => backupId !== own;
  const lastSigns = acts.filter(isOther).map((act) => ({ backupId: act.backupId, by: act.by, at: signedAt(act) }));
  const moved = chain.items.filter(({ versions }) => versions.some(({ manifestId }) => !named.has(manifestId)));
  const renamed = moved.filter(isOther).map(({ backupId }) => backupId);
  return joinHistories([{ keyChanges: chain.items.flatMap(keyChangesOf).filter(isOther), lastSigns, renamed }]);
}

function allActsOf({ items }: KeyChain, now: number): OwnerAct[] {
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

const actsOf = (item: ItemRecord, now: number): OwnerAct[] =>
  [...item.commits, ...item.policies, ...item.deletions, ...takeOversOf(item), ...item.otherActs].filter(
    ({ by, notBefore }) => !isVoid(item, by, notBefore, now),
  );

/** Neither postdating nor late delivery makes a sign of life newer. */
const signedAt = ({ issuedAt, receivedAt }: OwnerAct): number => Math.min(issuedAt, receivedAt);
