/** A recovery that a later one has taken the place of (docs/protocol/by-name.md#a-second-loss). Times are milliseconds since 1970. */
import type { FederationSize } from '../../membership/federation-size.js';
import type { ClaimRecord, ItemMatch } from '../owner/records.js';
import type { Target } from '../target.js';
import { claimRules } from '../votes/claim-rules.js';
import { findMatchedAt, needsMatch } from './backup-match.js';

/**
 * Without a sentence, whoever holds the claim's device can open the version. So a recovery loses it once q guardians have
 * since matched it to another, and heard that her device is lost.
 *
 * She may claim a renamed backup under both names, and a match does not say which of them can open it. Such a recovery therefore
 * loses only what it has opened.
 */
export function hasLaterClaim(
  { item, version }: Pick<Target, 'item' | 'version'>,
  claim: ClaimRecord,
  { size, isOpened }: { readonly size: FederationSize; readonly isOpened: boolean },
): boolean {
  const { matches = [], commits, otherNames } = item.record;
  if (claimRules(claim.kind).isForHeirs || !needsMatch(version)) return false;
  if (!isOpened && commits.some(({ manifestId }) => otherNames?.has(manifestId) === true)) return false;
  const others = matches.filter(({ claimId, lostAt }) => claimId !== claim.claimId && lostAt !== null);
  const matchedAt = others.length === 0 ? null : findMatchedAt({ item, needsMatch: true }, claim);
  if (matchedAt === null) return false;
  const later = others.filter(({ issuedAt }) => issuedAt > matchedAt);
  const guardiansOf = ({ claimId }: ItemMatch) =>
    new Set(later.filter((each) => each.claimId === claimId).map(({ by }) => by.index));
  return later.some((match) => guardiansOf(match).size >= size.approvalThreshold);
}
