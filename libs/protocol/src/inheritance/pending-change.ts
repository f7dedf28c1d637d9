/** Explains conditions for heirs that came too late for a claim (docs/protocol/inheritance.md). It decides no release. */
import type { ClaimedVersion } from '../decision/claimed-versions.js';
import { replacesFrom, trustedPolicies, type KnownPolicy } from '../decision/conditions/applicable-policies.js';
import {
  asksNamed,
  heirsTerms,
  looserForHeirs,
  policiesForHeirs,
  type HeirsTerms,
} from '../decision/conditions/heirs-terms.js';
import { effectiveMatches, heirsCertificate } from '../decision/heirs/heirs-certificate.js';
import type { ClaimRecord, HeirsRecord } from '../decision/owner/records.js';
import { LIMITS } from '../limits.js';
import type { Membership } from '../membership/membership.js';
import { addSeconds } from '../times.js';

/** Times are milliseconds since 1970. */
interface PendingChange {
  readonly changedAt: number;
  /** Claims opened from then on get the new conditions. */
  readonly effectiveAt: number;
  readonly fields: readonly string[];
}

const BY_CONDITIONS: ReadonlySet<string> = new Set([
  'NOT_MATCHED',
  'EVIDENCE_MISSING',
  'EXECUTOR_NOT_NAMED',
  'JOINS_TOO_FEW',
]);

/** The later times at which a looser policy's delay ends, earliest first. */
const delayEnds = (policies: readonly KnownPolicy[], after: number): number[] =>
  policies
    .flatMap((policy) => addSeconds(replacesFrom(policy), LIMITS.looserInheritanceSeconds) ?? [])
    .filter((at) => at > after)
    .sort((a, b) => a - b);

/** The fields in which the newest policy is looser than another that applies to a claim. */
function looserFields(policies: readonly KnownPolicy[], openedAt: number): string[] {
  const asked = policiesForHeirs(policies, openedAt).flatMap(({ body }) => body.paths.inheritance ?? []);
  const newest = asked.at(-1);
  return newest === undefined ? [] : [...new Set(asked.flatMap((earlier) => looserForHeirs(newest, earlier)))];
}

/** Finds the owner's loosening that does not count for a claim, but will for a later one. A suspect policy never will. */
export function findPendingChange(known: readonly KnownPolicy[], openedAt: number): PendingChange | null {
  const policies = trustedPolicies(known);
  const fields = looserFields(policies, openedAt);
  if (fields.length === 0) return null;
  const effectiveAt = delayEnds(policies, openedAt).find((at) => looserFields(policies, at).length === 0);
  if (effectiveAt === undefined) return null;
  return { changedAt: effectiveAt - LIMITS.looserInheritanceSeconds * 1000, effectiveAt, fields };
}

interface NamedPerson {
  readonly digest: string;
  /** The owner's change, which a later claim gets. */
  readonly change?: 'added' | 'removed';
  /** A change from after a reported theft or the certified death, which no later claim gets. */
  readonly suspectChange?: 'added' | 'removed';
}

const digestsNamedBy = ({ body }: KnownPolicy): string[] =>
  (body.paths.inheritance?.executors ?? []).map(({ digest }) => digest);

/** Everyone whom a policy that applies to a claim names, newest first. Those with either kind of change do not count in it. */
export function namedSince(
  { on, markedPolicies, terms }: Pick<ClaimedVersion, 'on' | 'markedPolicies' | 'terms'>,
  openedAt: number,
): NamedPerson[] {
  if (on !== 'inheritance' || terms === null) return [];
  const applying = policiesForHeirs(markedPolicies, openedAt);
  const trusted = trustedPolicies(applying).map(digestsNamedBy);
  const suspect = applying
    .filter(({ isSuspect, body: { paths } }) => isSuspect === true && paths.inheritance && asksNamed(paths.inheritance))
    .map(digestsNamedBy);
  return [...new Set(applying.toReversed().flatMap(digestsNamedBy))].map((digest): NamedPerson => {
    if (terms.named.some((each) => each.digest === digest)) return { digest };
    if (!trusted.flat().includes(digest)) return { digest, suspectChange: 'added' };
    if (trusted.at(-1)?.includes(digest) !== true) return { digest, change: 'removed' };
    const isStruckOut = suspect.some((named) => !named.includes(digest));
    return isStruckOut ? { digest, suspectChange: 'removed' } : { digest, change: 'added' };
  });
}

/**
 * Finds when a new claim would overcome a refusal by the owner's former conditions, given the same votes and matches. Only
 * people whom enough guardians have identified as beneficiaries therefore learn of the change.
 */
export function findLaterClaim(
  { backupId, on, path, markedPolicies: policies, state, deletedAt }: ClaimedVersion,
  claim: Pick<ClaimRecord, 'claimId' | 'openedAt' | 'ballots'> & Pick<HeirsRecord, 'matches' | 'laterChecks'>,
  membership: Membership,
): { readonly claimAgainAt: number; readonly missing: string } | null {
  const code = state.heirs?.refusal?.code ?? '';
  if (deletedAt !== null || on !== 'inheritance' || !BY_CONDITIONS.has(code)) return null;
  const facts = { ...claim, backupId, matches: effectiveMatches(claim.matches) };
  const isOvercome = (terms: HeirsTerms): boolean =>
    claim.ballots
      .map((ballot) => heirsCertificate({ ...facts, ballot, terms }))
      .some((verdict) => verdict.allowed || (code !== 'JOINS_TOO_FEW' && verdict.code === 'JOINS_TOO_FEW'));
  const termsAt = (at: number): HeirsTerms => heirsTerms(policies, { membership, unlock: path.unlock }, at);
  const claimAgainAt = delayEnds(policies, claim.openedAt).find((at) => isOvercome(termsAt(at)));
  if (claimAgainAt === undefined) return null;
  // Do not send someone who is not named yet to fetch a document or an approval.
  const atOpening = termsAt(claim.openedAt);
  const isNamed =
    code === 'JOINS_TOO_FEW' ||
    isOvercome({ ...termsAt(claimAgainAt), named: atOpening.named, asksNamed: atOpening.asksNamed });
  return { claimAgainAt, missing: isNamed ? code : 'EXECUTOR_NOT_NAMED' };
}
