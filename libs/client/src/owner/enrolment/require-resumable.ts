/** Asks the guardians what has become of a backup since its enrolment or renewal was interrupted. */
import { parseEnvelope } from '@wardkeep/protocol/internal';
import {
  InputError,
  quorumError,
  readState,
  type ClientContext,
  type JoinedFederation,
  type StoredEnrolment,
} from '../../core/index.js';
import { requireChosen } from '../health/open-choice.js';
import { deletedError, isDeletedElsewhere, requireNotTakenOver } from '../health/standing.js';
import { getOwnerKey } from '../owner-key.js';
import { fetchBackupReport, type LatestVersion } from './latest-version.js';
import { isSameBackup } from '../same-backup.js';
import { failWaiting } from './stage-and-commit.js';
import { discardPending, saveBackup, stopWaiting } from './stored-enrolment.js';

/**
 * Also ends a pending version that can never be finished, so that the owner is not asked about it for ever.
 *
 * @throws RefusedError OWNER_KEY_REPLACED; InputError BACKUP_DELETED, CONDITIONS_UNCONFIRMED, ENROLMENT_OUTDATED
 * @throws TooFewGuardiansError if fewer than q respond
 */
export async function requireResumable(
  context: ClientContext,
  federation: JoinedFederation,
  pending: StoredEnrolment,
  undoesDeletion: boolean,
): Promise<void> {
  const state = await readState(context);
  const replaced = state.backups.find((each) => isSameBackup(each, pending));
  if (replaced === undefined && pending.commit === null) return;
  const report = await fetchBackupReport(context, federation, getOwnerKey(state, pending), pending);
  const { standing, outcomes } = report;
  // A first version that was taken over must have been committed. Once it is stored, check-ups report its fate.
  if (standing.status === 'taken-over') {
    if (replaced === undefined) await saveBackup(context, pending);
    else await discardPending(context, pending);
  }
  requireNotTakenOver(standing);
  if (standing.status === 'deleted' && standing.backupVersion >= pending.backupVersion) {
    // The deletion covers this version too, so its commit would succeed and yet save nothing.
    const isCommitted = pending.commit !== null && (!replaced || standing.backupVersion === pending.backupVersion);
    if (isCommitted) await saveBackup(context, pending, replaced?.endsAt);
    else await discardPending(context, pending);
    throw deletedError();
  }
  if (isDeletedElsewhere(standing, replaced ?? {}) && !undoesDeletion) {
    await stopWaiting(context, pending);
    throw deletedError();
  }
  if (isRenewedElsewhere(pending, report.latest)) {
    await stopWaiting(context, pending);
    throw new InputError('ENROLMENT_OUTDATED', 'another device has renewed this backup since: drop this renewal');
  }
  const need = federation.config.size.approvalThreshold;
  if (outcomes.filter(({ kind }) => kind === 'ok').length < need)
    await failWaiting(context, pending, quorumError('check-up', need, outcomes));
  if (pending.commit === null) requireChosen(report, pending, federation.config.size);
}

/** Whether her other device has committed this version's number or a later one, so that guardians refuse it for good. */
function isRenewedElsewhere(pending: StoredEnrolment, latest: LatestVersion | null): boolean {
  const committed = latest?.committed;
  if (pending.commit !== null || !committed || committed.manifest === pending.manifest) return false;
  const isHers = parseEnvelope(committed.manifest).body.signer.key === pending.ownerKey;
  return isHers && committed.backupVersion >= pending.backupVersion;
}
