import { encodeBase64url } from '@wardkeep/crypto/internal';
import {
  currentSignatures,
  isBeyondOverride,
  type OverrideSignature,
  overrideScope,
  type OverrideScope,
} from '@wardkeep/protocol/internal';
import { statementProblem } from '../../statements/statement-problems.js';
import { claimProblem } from '../claim-problems.js';
import type { ClaimSnapshot, ItemSnapshot } from '../status/claim-snapshot.js';

/** Overrides that nodes accept from one guardian under one claim. */
export const OVERRIDES_PER_CLAIM = 64;

/** @throws ProblemError STATEMENTS_TOO_MANY, since peers would refuse a statement that this node had counted. */
export function requireRoom(count: number): void {
  if (count > OVERRIDES_PER_CLAIM)
    throw statementProblem(
      'STATEMENTS_TOO_MANY',
      `a guardian can sign at most ${String(OVERRIDES_PER_CLAIM)} of these per claim`,
    );
}

const candidateOf = ({ row, backupId, vetoedBy, enrolledAt, overrides }: ItemSnapshot) => ({
  backupId,
  identity: encodeBase64url(row.lookup_tag),
  ownerKey: row.owner_key,
  vetoedBy,
  overriddenKeys: overrides.map(({ ownerKey }) => ownerKey),
  enrolledAt,
});

/** The key and items that a guardian's override of a backup covers, and its overrides of that key that count now. */
export function planOverride(
  { backups, wills, facts, membership }: ClaimSnapshot,
  backup: ItemSnapshot,
  index: number,
  key?: string,
): OverrideScope & { readonly signed: readonly OverrideSignature[] } {
  const own = facts.overrides.filter(({ guardian }) => guardian === index);
  // A take-over runs unattended, so a will that she may have deleted herself is revived only by choice.
  const others = [...backups, ...wills.filter(({ deletedAt }) => deletedAt === null)];
  // Half stays free for chosen items, so that a thief cannot exhaust the allowance by enrolling many.
  const scope = overrideScope(candidateOf(backup), others.map(candidateOf), OVERRIDES_PER_CLAIM / 2 - own.length, key);
  return {
    ...scope,
    signed: currentSignatures(facts, membership).filter(
      ({ guardian, ownerKey }) => guardian === index && ownerKey === scope.ownerKey,
    ),
  };
}

/** What a guardian's override of an item would cover; null once it has signed one. */
export function findUnsignedOverride(snapshot: ClaimSnapshot, item: ItemSnapshot, index: number): OverrideScope | null {
  const { signed, ...scope } = planOverride(snapshot, item, index);
  return signed.some(({ backupId }) => backupId === item.backupId) ? null : scope;
}

/** The key in force, and the keys whose vetoes or conditions bind an item. */
export const keysBinding = ({ row, vetoedBy, policies }: ItemSnapshot): string[] => [
  row.owner_key,
  ...vetoedBy,
  ...policies.map(({ body }) => body.signer.key),
];

/** An operator can name the key in force, one that has vetoed or set conditions, or one that guardians have begun to override. */
export function mayOverrideKey({ facts }: ClaimSnapshot, item: ItemSnapshot, key: string): boolean {
  const begun = [...item.overrides, ...facts.overrides.filter(({ backupId }) => backupId === item.backupId)];
  return [...keysBinding(item), ...begun.map(({ ownerKey }) => ownerKey)].includes(key);
}

/**
 * Leaves out the items that had left the claimed name by an override's date.
 *
 * @throws ProblemError SINCE_AFTER_RENAMING if the chosen item is among those
 */
export function withinReach(
  { backups, wills }: ClaimSnapshot,
  backupIds: readonly string[],
  chosenId: string,
  since: number,
): string[] {
  const beyond = [...backups, ...wills].filter((item) => isBeyondOverride(item, since)).map(({ backupId }) => backupId);
  if (backupIds.includes(chosenId) && beyond.includes(chosenId))
    throw claimProblem('SINCE_AFTER_RENAMING', 'since must be before the backup was moved to another name');
  return backupIds.filter((id) => !beyond.includes(id));
}
