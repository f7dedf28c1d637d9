/** Resolves an enrolment that was interrupted before an epoch transition. */
import { parseGuardianIndex, type StatementId } from '@wardkeep/protocol/internal';
import {
  InputError,
  readState,
  quorumError,
  type ClientContext,
  type StoredEnrolment,
  type JoinedFederation,
} from '../../core/index.js';
import { collectHealth } from '../health/request.js';
import { getOwnerKey } from '../owner-key.js';
import type { EnrolmentResult } from './stage-and-commit.js';
import { saveBackup, versionOf } from './stored-enrolment.js';

/**
 * Asks the current guardians whether a version sealed for an earlier config is committed. Its commit may have reached
 * enough guardians before the reshare.
 *
 * @throws InputError ENROLMENT_OUTDATED if fewer than t guardians have it; TooFewGuardiansError if fewer than q respond
 */
export async function findCommitted(
  context: ClientContext,
  federation: JoinedFederation,
  stored: StoredEnrolment,
): Promise<EnrolmentResult> {
  const { config } = federation;
  const { manifestId } = versionOf(stored);
  const holders = stored.commit === null ? [] : await askHolders(context, federation, stored, manifestId);
  if (!config.size.hasRecoverQuorum(holders.map(parseGuardianIndex)))
    throw new InputError(
      'ENROLMENT_OUTDATED',
      'the guardians have changed and do not have this enrolment: drop it and enrol again',
    );
  await saveBackup(context, stored);
  const missing = config.guardians.map(({ index }) => index).filter((index) => !holders.includes(index));
  const { backupId, backupVersion } = stored;
  const nobodyAsked = { staged: [], committed: [] };
  return { backupId, backupVersion, manifestId, holders, missing, isUnderHeld: missing.length > 0, ...nobodyAsked };
}

async function askHolders(
  context: ClientContext,
  federation: JoinedFederation,
  stored: StoredEnrolment,
  manifestId: StatementId,
): Promise<readonly number[]> {
  const owner = getOwnerKey(await readState(context), stored);
  const need = federation.config.size.approvalThreshold;
  const { ok, outcomes } = await collectHealth(context, federation, owner);
  if (ok.length < need) throw quorumError('check-up', need, outcomes);
  return ok
    .filter(
      ({ value: { body, isFresh } }) =>
        isFresh && body.backups.some((each) => each.manifestId === manifestId && isKept(each)),
    )
    .map(({ index }) => index);
}

const isKept = ({ status, held }: { readonly status: string; readonly held: boolean }): boolean =>
  status === 'committed' && held;
