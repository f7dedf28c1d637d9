/** Queries the status of one backup under a claim. */
import type { ClientContext } from '../core/index.js';
import { beginOperation } from '../core/spare-time.js';
import { buildStatusReport, queryAcrossEpochs, type ClaimedBackupStatus } from './claim-status.js';
import { loadClaim } from './claim/claim-session.js';
import { queryBefore } from './recovery/query-wanted.js';

/** One version in the result of {@link backupStatus}. */
export type VersionReport = Omit<ClaimedBackupStatus, 'isMeant'>;

/** Input to {@link backupStatus}. */
export interface BackupStatusInput {
  /** Defaults to the newest claim of this device. */
  readonly claimId?: string | undefined;
  readonly backupId: string;
}

/**
 * Asks the guardians about one backup of a claim. It moves the same bytes however many backups there are, and a `recover` of that
 * backup that follows at once does not ask again.
 *
 * @example
 * ```ts
 * const [version] = await backupStatus(context, { backupId });
 * console.log(`${version?.guessesLeft} guesses left`);
 * ```
 * @returns its versions among the `backups` of `claimStatus`; none if the claim does not list it
 * @throws as `claimStatus`
 */
export async function backupStatus(
  context: ClientContext,
  { claimId, backupId }: BackupStatusInput,
): Promise<readonly VersionReport[]> {
  context = await beginOperation(context);
  const claim = await loadClaim(context, claimId);
  const { current, queried } = await queryAcrossEpochs(context, claim, (each) => queryBefore(context, each, backupId));
  return buildStatusReport(current, queried).backups.map(({ isMeant: _, ...version }) => version);
}
