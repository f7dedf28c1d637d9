/** Where each guardian stands on the override of one key on one item. Times are milliseconds since 1970. */
import {
  type ClaimOverride,
  compareTimes,
  currentSignatures,
  isDatedSignature,
  isRevocationOf,
  type KnownVote,
  latest,
  type Membership,
  type OverriddenKey,
  type OverrideStatements,
  signedDate,
} from '@wardkeep/protocol/internal';

interface Subject {
  readonly ownerKey: string;
  readonly backupId: string;
}

interface Opinion {
  readonly guardian: number;
  readonly since: number | null;
}

/** The lists hold one entry for each guardian of the current config that has an opinion. */
export interface KeyFacts extends Subject {
  readonly signatures: readonly (Opinion & { readonly isOldRule: boolean })[];
  /** Requests that no quorum has answered: to move the date later, or with a null `since` to revoke the override. */
  readonly revocations: readonly (Opinion & { readonly knownAt: number })[];
  /** Set if guardians had begun to sign it before a reshare. Those signatures do not count in this config. */
  readonly hasLapsed?: boolean;
  /** The override that a quorum has signed, while it stands. */
  readonly standing: (OverriddenKey & { readonly isOldRule: boolean }) | null;
  /** Whether it has been revoked. */
  readonly isEnded: boolean;
}

const lastOfEach = <T extends Opinion>(opinions: readonly T[]): T[] =>
  [...new Map(opinions.map((each) => [each.guardian, each])).values()].sort((a, b) => a.guardian - b.guardian);

/** @param claim - `periods` is from `datedOverridesOf` */
export function keyFactsOf(
  {
    ownerKey,
    backupId,
    quorum,
    isRevoked,
  }: Subject & { readonly quorum: OverriddenKey | null; readonly isRevoked: boolean },
  claim: OverrideStatements & { readonly votes: readonly KnownVote[]; readonly periods: readonly ClaimOverride[] },
  membership: Membership,
): KeyFacts {
  const isAbout = (each: Subject): boolean => each.ownerKey === ownerKey && each.backupId === backupId;
  const periods = claim.periods.filter(isAbout);
  const isSince = (times: readonly (number | null)[], knownAt: number): boolean => knownAt > latest(0, ...times);
  const ends = periods.map(({ endedAt }) => endedAt);
  const rejecters = claim.votes.flatMap(({ vote }) => (vote.decision === 'reject' ? [vote.guardian] : []));
  const counted = currentSignatures(claim, membership).filter(
    (each) => isAbout(each) && !rejecters.includes(each.guardian),
  );
  const signatures = counted.map((each) => ({
    guardian: each.guardian,
    since: isDatedSignature(each) ? signedDate(each, claim, membership) : (each.statement.body.since ?? null),
    isOldRule: !isDatedSignature(each),
  }));
  const revocations = claim.revocations
    .filter((each) => membership.countsNow(each.statement.by))
    .filter((each) => claim.overrides.filter(isAbout).every((signature) => isRevocationOf(each, signature)))
    .map(({ statement: { by, body }, knownAt }) => ({ guardian: by.index, since: body.since ?? null, knownAt }))
    // Guardians rarely name the same instant, so a completed move answers all requests for one.
    .filter(
      ({ since, knownAt }) => since === null || (isSince([quorum?.since ?? null], since) && isSince(ends, knownAt)),
    )
    .sort((a, b) => compareTimes(a.since, b.since));
  const hasLapsed =
    periods.length === 0 &&
    claim.overrides.some(
      (each) => isAbout(each) && each.by.configId !== membership.current.id && !rejecters.includes(each.guardian),
    );
  return {
    ...(hasLapsed && quorum === null && !isRevoked && { hasLapsed }),
    ownerKey,
    backupId,
    signatures: lastOfEach(signatures),
    revocations: quorum === null ? [] : lastOfEach(revocations),
    standing: quorum && { ...quorum, isOldRule: !ends.includes(null) },
    isEnded: quorum === null && (isRevoked || periods.length > 0),
  };
}
