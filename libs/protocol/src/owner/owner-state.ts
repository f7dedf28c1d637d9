/** The state of the owners under one identity (docs/protocol/owner.md). Times are milliseconds since 1970. */
import { keyChainsOf, takeOversOf, type KeyChain } from './key-chain.js';
import type { ItemRecord, OwnerAct } from './records.js';
import { isVoid, versionsOf, type VersionState } from './versions.js';

export interface ItemState {
  readonly record: ItemRecord;
  /** When its first version under this identity was committed. */
  readonly enrolledAt: number;
  readonly versions: readonly VersionState[];
  /** Selects the statements that count for this item and that no override has voided. */
  standing(acts: readonly OwnerAct[]): readonly OwnerAct[];
  /** When the override of a statement's key takes effect for this item; null without one. */
  overriddenAt(act: Pick<OwnerAct, 'by' | 'backupId'>): number | null;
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
  const overridden = chain.items.filter(({ overrides }) => overrides.size > 0);
  /** An override reaches a statement through the item that it names, or through this one. */
  const reaching = (backupId: string) => overridden.filter((item) => item === record || item.backupId === backupId);
  const standing = (acts: readonly OwnerAct[]): OwnerAct[] =>
    acts.filter(
      (act) =>
        chain.countsFor(act, record) &&
        !reaching(act.backupId).some((item) => isVoid(item, act.by, act.notBefore, now)),
    );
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
    overriddenAt({ by, backupId }) {
      const times = reaching(backupId).flatMap(({ overrides }) => overrides.get(by)?.effectiveAt ?? []);
      return times.length === 0 ? null : Math.min(...times);
    },
    signsOfLife: () =>
      (signs ??= standing(chain.items.flatMap(actsOf))
        .map(signedAt)
        .sort((a, b) => a - b)),
  };
}

const actsOf = (item: ItemRecord): OwnerAct[] => [
  ...item.commits,
  ...item.policies,
  ...item.deletions,
  ...takeOversOf(item),
  ...item.otherActs,
];

/** Neither postdating nor late delivery makes a sign of life newer. */
const signedAt = ({ issuedAt, receivedAt }: OwnerAct): number => Math.min(issuedAt, receivedAt);
