/** Acts that the owner may not have signed, and that stop heirs until guardians override the key. Times are milliseconds since 1970. */
import type { Membership } from '../membership/membership.js';
import { earliest, isReached, latest } from '../times.js';
import { termsForHeirs } from './heirs-version.js';
import { isSuspect } from './owner/overrides.js';
import type { ClaimRecord } from './owner/records.js';
import type { Target } from './target.js';
import { tallyBallot } from './votes/vote.js';
import { madeAt } from './owner/records.js';

/** The date by which q approvers say that the owner had died; null in a recovery. */
function findDiedAt({ ballots, claimId }: ClaimRecord): number | null {
  const times = ballots.map((ballot) => {
    const deaths = [...tallyBallot(ballot, claimId).approvals.values()].flatMap(
      ({ statement }) => statement.body.death ?? [],
    );
    return ballot.config.size.quorumReachedAt(deaths.map(({ date }) => Date.parse(date)));
  });
  return earliest(...times);
}

/**
 * A backup that excludes heirs is hidden from their claim, where guardians could never override its key. An exclusion that was
 * added after the death, or after a theft, therefore counts as a veto instead (promise 7).
 */
export function withExclusionAsVeto(
  target: Target,
  claim: ClaimRecord,
  membership: Membership,
): { readonly target: Target; readonly claim: ClaimRecord } {
  const { item, version } = target;
  const unchanged = { target, claim };
  if (claim.heirs === undefined || termsForHeirs(target, claim.openedAt, membership) !== null) return unchanged;
  const diedAt = findDiedAt(claim);
  const late = item.record.policies
    .filter((act) => item.filterEffective([act]).length > 0)
    .filter(({ by, notBefore }) => isReached(diedAt, notBefore) || isSuspect(item.record, by, notBefore));
  const policies = version.policies.filter(({ id }) => late.every((act) => act.id !== id));
  if (policies.length === 0) return unchanged;
  const exclusions = late.filter(({ body }) => body.paths.recovery?.heirs === false);
  if (exclusions.length === 0) return unchanged;
  return {
    target: { ...target, version: { ...version, policies } },
    claim: { ...claim, vetoes: [...claim.vetoes, ...exclusions] },
  };
}

/**
 * Heirs never get a thief's version while the owner's remains (promise 1). His renewal hides hers until their own override
 * takes effect, so it stops them as a veto does.
 */
export function withRenewalAsVeto({ item, version }: Target, claim: ClaimRecord): ClaimRecord {
  if (claim.heirs === undefined || !version.isSuspect) return claim;
  if (item.versions.every((each) => each.isSuspect || each.backupVersion > version.backupVersion)) return claim;
  const at = madeAt(item.record, version);
  const renewal = { backupId: item.record.backupId, by: version.madeBy, issuedAt: at, notBefore: at, receivedAt: at };
  return { ...claim, vetoes: [...claim.vetoes, renewal] };
}

/**
 * When the owner's renewal replaced a thief's version; null if none precedes this one. His version stopped the heirs, so she
 * had no reason to veto them, and their wait starts again (promise 2).
 */
export function findRepairedAt({ item: { record }, version }: Pick<Target, 'item' | 'version'>): number | null {
  const commits = record.commits.filter(({ backupVersion }) => backupVersion <= version.backupVersion);
  const suspectCommits = commits.filter(({ by, notBefore }) => isSuspect(record, by, notBefore));
  const last = latest(...suspectCommits.map(({ backupVersion }) => backupVersion));
  if (last === null) return null;
  return earliest(...commits.filter(({ backupVersion }) => backupVersion > last).map(({ receivedAt }) => receivedAt));
}
