/** The releases of an item, and which heirs may learn of them (docs/protocol/estate.md). Times are milliseconds since 1970. */
import type { ClaimedVersion } from '../decision/claimed-versions.js';
import { effectiveMatches, identifiedHeirs } from '../decision/heirs/heirs-certificate.js';
import type { ClaimRecord, HeirsRecord } from '../decision/owner/records.js';
import type { ClaimState } from '../decision/status/claim-state.js';
import type { Membership, SignedBy } from '../membership/membership.js';

type HeirsClaim = Pick<ClaimRecord, 'claimId' | 'ballots'> & Pick<HeirsRecord, 'matches' | 'laterChecks'>;

/**
 * Whether guardians have confirmed a participant as an heir of an item. Approvals alone prove only a death and a name, and
 * anyone who knows a claim's id can join it (promise 10).
 *
 * @param personId - the claim's id for its claimant, or the id of a join
 */
export function isHeirOf({ backupId, terms }: ClaimedVersion, claim: HeirsClaim, personId: string): boolean {
  if (terms === null) return false;
  const facts = { ...claim, backupId, terms, matches: effectiveMatches(claim.matches) };
  return claim.ballots.some((ballot) => identifiedHeirs({ ...facts, ballot }).includes(personId));
}

/**
 * Whether an item's heir may learn of its releases to other claims. After a veto or a rejection the owner may be alive, and a
 * withdrawn claim may be on a lost device. An expired claim still may, because estates take longer than claims.
 */
export const mayFollowReleases = ({ isClaimable, vetoedBy }: ClaimedVersion, state: ClaimState): boolean =>
  isClaimable &&
  vetoedBy.length === 0 &&
  !state.isWithdrawn &&
  state.isRejected !== true &&
  state.status !== 'rejected';

/** A guardian's `release`, or with `by` null the claimant's request for one. */
export interface ReleaseStep {
  readonly claimId: string;
  readonly manifestId: string;
  readonly by: SignedBy | null;
  readonly at: number;
}

/** One version that guardians gave to one claim. */
export interface KnownRelease extends Pick<ReleaseStep, 'claimId' | 'manifestId'> {
  /** Each guardian once, in the order of release. */
  readonly by: readonly SignedBy[];
  /** When t guardians of one config had released it, or else the last one did. */
  readonly at: number;
  readonly isComplete: boolean;
}

/**
 * Lists releases, oldest first. One that fewer than t guardians signed needs the claimant's request, or this node's own
 * signature, because a corrupt guardian could invent it to set heirs against each other.
 *
 * @param self - this node's guardian index
 */
export function releasesIn(steps: readonly ReleaseStep[], membership: Membership, self: number): KnownRelease[] {
  const groups = new Map<string, [ReleaseStep, ...ReleaseStep[]]>();
  for (const step of steps.toSorted((a, b) => a.at - b.at)) {
    const key = `${step.claimId}/${step.manifestId}`;
    if (groups.get(key)?.push(step) === undefined) groups.set(key, [step]);
  }
  const releases = [...groups.values()].flatMap((group) => {
    const signed = group.flatMap(({ by, at }) => (by === null ? [] : [{ by, at }]));
    const completing = signed.find(({ by: { configId } }, place) => {
      const soFar = signed.slice(0, place + 1).flatMap(({ by }) => (by.configId === configId ? by.index : []));
      return membership.findConfig(configId)?.config.size.hasRecoverQuorum(soFar);
    });
    const last = completing ?? signed.at(-1);
    const isProven = completing !== undefined || group.some(({ by }) => by === null || by.index === self);
    if (last === undefined || !isProven) return [];
    const [{ claimId, manifestId }] = group;
    const by = [...new Map(signed.map((each) => [each.by.index, each.by])).values()];
    return [{ claimId, manifestId, by, at: last.at, isComplete: completing !== undefined }];
  });
  return releases.sort((a, b) => a.at - b.at);
}
