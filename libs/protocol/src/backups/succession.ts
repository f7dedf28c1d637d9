/** The rules by which an interrupted renewal leaves the old version or the new one (docs/protocol/backups.md). */
import { LIMITS } from '../limits.js';
import type { FederationSize, GuardianIndex } from '../membership/federation-size.js';
import type { GuardianStatement } from '../membership/guardian-statement.js';
import type { Membership } from '../membership/membership.js';
import { type ParsedStatement, statementOf } from '../statements/envelope.js';
import type { Body } from '../statements/registry.js';

/** The responses of current guardians, the asking one included. */
export type Holdings = ReadonlyMap<GuardianIndex, Readonly<Record<'committed' | 'intact', readonly string[]>>>;

/** Commits end this long before staged shares may be dropped, so that neither skew nor delay lets both happen. */
const MARGIN_MS = 3_600_000;

/**
 * Whether enough of a verified commit's receipts are so recent that their signers must still have the shares. A commit
 * without a spare needs all of its own; one with a spare must not lose it unnoticed.
 */
export function hasFreshReceipts(
  { receipts }: { readonly receipts: readonly (string | ParsedStatement<'receipt'>)[] },
  size: FederationSize,
  now: number,
): boolean {
  const all = receipts.map((receipt) => statementOf(receipt, 'receipt').body);
  const fresh = all.filter(({ issuedAt }) => now < issuedAt + LIMITS.receiptedStagingSeconds * 1000 - MARGIN_MS);
  return countSigners(fresh) >= Math.min(size.minReceipts, countSigners(all));
}

const countSigners = (receipts: readonly Body<'receipt'>[]): number =>
  new Set(receipts.map(({ signer }) => signer.index)).size;

/** Whether expired staged shares may be dropped. A single silent guardian could have the commit. */
export function isCommittedNowhere(manifestId: string, holdings: Holdings, size: FederationSize): boolean {
  return (
    holdings.size === size.guardians && [...holdings.values()].every((each) => !each.committed.includes(manifestId))
  );
}

/** Whether t guardians hold the version that is to remain when its predecessors are erased. */
export function isSuccessorHeld(manifestId: string, holdings: Holdings, size: FederationSize): boolean {
  return size.hasRecoverQuorum(
    [...holdings].flatMap(([index, { intact }]) => (intact.includes(manifestId) ? [index] : [])),
  );
}

/** Facts about a version of which a guardian has the commit, but no shares of the current epoch. */
export interface UnheldVersion {
  /** How its own copy was erased; null if it was not, or if it never had one. */
  readonly erased: 'uncommitted' | 'committed' | null;
  /** Whether a reshare has carried the version out of the commit's epoch. */
  readonly wasReshared: boolean;
  /** Whether the commit arrived after this guardian froze for that reshare (a newcomer: after the freeze call), or became active. */
  readonly isCommitLate: boolean;
}

/**
 * Whether a guardian signs `version-dropped`. One that confirmed the commit to the owner never does, so a renewal that was
 * completed and then damaged does not bring back a version whose memorable information may have leaked.
 */
export function wasDroppedUncommitted({ erased, wasReshared, isCommitLate }: UnheldVersion): boolean {
  return erased === null ? isCommitLate && !wasReshared : erased === 'uncommitted';
}

/** The manifest ids that q guardians of one config have dropped uncommitted. Their commits are disregarded. */
export function droppedVersions(
  drops: readonly GuardianStatement<'version-dropped'>[],
  { chain }: Membership,
): string[] {
  return [...new Set(drops.map(({ body }) => body.manifestId))].filter((manifestId) =>
    chain.some(({ config }) => {
      const signed = drops.filter(({ body, by }) => body.manifestId === manifestId && by.configId === config.id);
      return config.size.hasApprovalQuorum(signed.map(({ by }) => by.index));
    }),
  );
}
