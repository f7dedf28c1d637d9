/** Combines what guardians say about backups that are locked by a name (docs/protocol/claims.md). */
import { isLockedByName, SEED_DOUBTS, type FederationSize, type SeedDoubt } from '@wardkeep/protocol/internal';
import type { StoredClaim } from '../../core/index.js';
import type { AgreedBackup, QueriedClaim } from './query-claim.js';
import { believedCount } from './readiness.js';

/**
 * A version is trusted only if t guardians report no doubt, so that corrupt ones cannot vouch for a seed that they have planted. A
 * version with a sentence has none, since the sentence shows who made it.
 *
 * @returns the doubt that most of the others report
 */
function doubtOf(
  { manifest, views }: Pick<AgreedBackup, 'manifest' | 'views'>,
  size: FederationSize,
): { readonly doubt?: SeedDoubt } {
  const reporting = (doubt: SeedDoubt | undefined) =>
    [...views].flatMap(([index, view]) => (view.doubt === doubt ? index : []));
  if (!isLockedByName(manifest.body.header) || size.hasRecoverQuorum(reporting(undefined))) return {};
  return { doubt: SEED_DOUBTS.reduce((a, b) => (reporting(b).length > reporting(a).length ? b : a)) };
}

/** The doubt about a version. One with which this claim has taken the backup over stays, whatever guardians report afterwards. */
export function doubtIn(
  { takeOvers }: Pick<StoredClaim, 'takeOvers'>,
  version: Pick<AgreedBackup, 'manifest' | 'views'>,
  size: FederationSize,
): { readonly doubt?: SeedDoubt } {
  const doubt = takeOvers.find(({ backupId }) => backupId === version.manifest.body.header.backupId)?.doubt;
  return doubt === undefined ? doubtOf(version, size) : { doubt };
}

/** Set if enough guardians report that the version replaced one from before the loss. */
export const earlierIn = (
  { views }: Pick<AgreedBackup, 'views'>,
  size: FederationSize,
): { readonly hasEarlier?: true } =>
  [...views.values()].filter(({ hasEarlier }) => hasEarlier === true).length >= believedCount(size)
    ? { hasEarlier: true }
    : {};

/** Whether enough guardians report backups that await a match. */
export const hasUnmatchedIn = (responses: QueriedClaim['responses'], size: FederationSize): boolean =>
  [...responses.values()].filter(({ hasUnmatched }) => hasUnmatched === true).length >= believedCount(size);
