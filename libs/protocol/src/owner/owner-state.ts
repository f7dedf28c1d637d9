/** The state of the owners under one identity (docs/protocol/owner.md). Times are milliseconds since 1970. */
import { keyChainsOf, takeOversOf, type KeyChain } from './key-chain.js';
import type { ItemRecord, OwnerAct } from './records.js';
import { isVoid, versionsOf, type VersionState } from './versions.js';

export interface ItemState {
  readonly record: ItemRecord;
  /** When its first version under this identity was committed. */
  readonly enrolledAt: number;
  readonly versions: readonly VersionState[];
  /** Selects the statements that count for this item and that no override on it has voided. */
  standing(acts: readonly OwnerAct[]): readonly OwnerAct[];
  /** The times of the owner's signs of life, on any of her items, oldest first. */
  signsOfLife(): readonly number[];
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
  const isUnderName = ({ backupVersion }: { readonly backupVersion: number }) =>
    backupVersion > (record.renamedAfter ?? 0);
  let signs: readonly number[] | undefined;
  return {
    record,
    enrolledAt: Math.min(
      ...record.commits.filter(isUnderName).map(({ receivedAt }) => receivedAt),
      ...record.versions.filter(isUnderName).map(({ committedAt }) => committedAt),
    ),
    versions: versionsOf(record, now),
    standing,
    signsOfLife: () =>
      (signs ??= standing(chain.items.flatMap((item) => actsOf(item, now)))
        .map(signedAt)
        .sort((a, b) => a - b)),
  };
}

const actsOf = (item: ItemRecord, now: number): OwnerAct[] =>
  [...item.commits, ...item.policies, ...item.deletions, ...takeOversOf(item), ...item.otherActs].filter(
    ({ by, notBefore }) => !isVoid(item, by, notBefore, now),
  );

/** Neither postdating nor late delivery makes a sign of life newer. */
const signedAt = ({ issuedAt, receivedAt }: OwnerAct): number => Math.min(issuedAt, receivedAt);
