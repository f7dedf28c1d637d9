/** The subject of the rules for recoveries, heirs and wills, and the facts that they share. */
import type { GuardianIndex } from '../membership/federation-size.js';
import type { Membership } from '../membership/membership.js';
import type { PathHeader } from '../statements/backups.js';
import type { Path } from '../statements/fields.js';
import { earliest, isReached, latest } from '../times.js';
import { takeOversOf } from './owner/key-chain.js';
import { voidFrom } from './theft/overrides.js';
import type { ItemState, OwnerState } from './owner/owner-state.js';
import type { ClaimRecord, OwnerAct } from './owner/records.js';
import type { VersionState } from './owner/versions.js';
import type { ClaimPause } from './status/claim-pause.js';

/** The guardian that derives the state, and the time. */
export interface Viewpoint {
  readonly membership: Membership;
  /** The index of the evaluating guardian; null for any other caller. */
  readonly self: GuardianIndex | null;
  readonly now: number;
}

/** A version and the path that a claim opens on it. */
export interface Target {
  readonly item: ItemState;
  readonly version: VersionState;
  readonly on: Path;
  readonly path: PathHeader;
  readonly released: boolean;
  /** Whether guardians must match it to the claim, because it has no sentence. */
  readonly needsMatch: boolean;
  /** The earliest start of its waiting period, from `earliestWaitStart`. */
  readonly waitsFrom: number | null;
  /** The version as it bound heirs before guardians corrected the date of death; null if that changed nothing. */
  readonly uncorrected: VersionState | null;
}

/** When the permissions that a claim needs for an item take effect: of the keys that vetoed, or else of the key in force. */
export function overrideFor(item: ItemState, { vetoes }: ClaimRecord): number | null {
  const { record } = item;
  const liftedAt = ({ by, notBefore }: OwnerAct): number | null => voidFrom(record, by, notBefore);
  // A veto from before the date is the owner's own (promise 3).
  if (item.filterEffective(vetoes).some((veto) => liftedAt(veto) === null)) return null;
  const ofKey = record.permissions.filter(({ ownerKey }) => ownerKey === record.ownerKey);
  // The earliest date voids the most. An override without a date voids everything.
  const widest = ofKey.filter(
    (each) => each.since === null || ofKey.every(({ since }) => since !== null && isReached(each.since, since)),
  );
  return latest(earliest(...widest.map(({ effectiveAt }) => effectiveAt)), ...vetoes.map(liftedAt));
}

/** The owner keys that a claim's take-overs have installed on an owner's items. */
export function keysInstalledBy({ claimId }: ClaimRecord, { items }: OwnerState): ReadonlySet<string> {
  const takeOvers = items.flatMap(({ record }) => takeOversOf(record));
  return new Set(takeOvers.filter((each) => each.claimId === claimId).map(({ by }) => by));
}

/** A pause applies to every item under its claim, whoever asked for it (promise 2). */
export function pauseOn(item: ItemState, claim: ClaimRecord): ClaimPause | undefined {
  if (claim.pausedAt === undefined) return undefined;
  const lifted = claim.vetoes.map(({ by, notBefore }) => voidFrom(item.record, by, notBefore));
  return { at: claim.pausedAt, vetoLiftedAt: latest(...lifted) };
}
