/** Signs a backup's standing policy again, so that a void or merely staged one does not have the highest number. */
import { parseEnvelopeOf } from '@wardkeep/protocol/internal';
import { readState, RefusedError, TooFewGuardiansError, type ClientContext, type StoredBackup } from '../core/index.js';
import { findActs } from './acts/pending-acts.js';
import { amendPolicy } from './change-policy.js';
import { isDoubted } from './doubted.js';
import { isDeletedElsewhere } from './health/standing.js';
import { fetchBackupReport, hasStagedPolicy, withNewest } from './enrolment/latest-version.js';
import { isSameBackup } from './same-backup.js';
import { highestPolicyNumber, policyNumberOf, stagedPoliciesOf } from './enrolment/staged-policies.js';
import { openOwnBackup } from './owner-statement.js';
import { readPlan } from './read-policy.js';

/** A younger renewal may still be running in another tab. */
const ABANDONED_AFTER_MS = 3_600_000;

const isRecoveredPolicy = ({ policy, ownerKey }: StoredBackup): boolean =>
  parseEnvelopeOf(policy, 'policy').body.signer.key !== ownerKey;

/** Whether another policy may outrank the stored one without the owner's consent. A doubted one is never signed again. Makes no request. */
export const mayBeOutranked = (stored: StoredBackup): boolean =>
  !isDoubted(stored) && (isRecoveredPolicy(stored) || stagedPoliciesOf(stored).length > 0);

/**
 * Signs the standing policy again if a dropped renewal or a former owner key has signed a higher number. The need follows
 * from the device state, so if guardians are unreachable or refuse, the next check-up tries again. Once it is pending, only the
 * owner resends it.
 */
export async function reaffirmPolicy(
  context: ClientContext,
  backup: Pick<StoredBackup, 'federationId' | 'backupId'>,
): Promise<void> {
  const state = await readState(context);
  const { backups, enrolments } = state;
  if (findActs(state, { type: 'policy', backupId: backup.backupId }).length > 0) return;
  if (!backups.some((each) => isSameBackup(each, backup) && mayBeOutranked(each))) return;
  const pending = enrolments.find((each) => isSameBackup(each, backup));
  if (pending && (pending.commit !== null || context.clock.now() < pending.startedAt + ABANDONED_AFTER_MS)) return;
  try {
    if (await isOutranked(context, backup, pending !== undefined))
      await amendPolicy(context, backup, ({ paths }, plan) => ({ paths, plan: plan ?? undefined }), {
        isRestatement: true,
        isUnattended: true,
      });
  } catch (error) {
    if (!(error instanceof TooFewGuardiansError || error instanceof RefusedError)) throw error;
  }
}

async function isOutranked(
  context: ClientContext,
  { backupId, federationId }: Pick<StoredBackup, 'federationId' | 'backupId'>,
  isPending: boolean,
): Promise<boolean> {
  const { federation, owner, stored } = await openOwnBackup(context, backupId, federationId);
  const report = await fetchBackupReport(context, federation, owner, stored);
  if (isDeletedElsewhere(report.standing, stored)) return false;
  const { latest } = report;
  // Without the guardians' view, signing could undo a change by another device of the owner.
  if (latest === null) return false;
  // The standing policy may be one that the owner herself had replaced.
  if (latest.choice !== null) return false;
  const standing = withNewest(stored, latest);
  const { plan, number } = parseEnvelopeOf(standing.policy, 'policy').body;
  // Signing would erase the executors' details.
  if (plan !== null && (await readPlan(standing, owner)) === null) return false;
  const isResubmitted = latest.reported.some((each) => hasStagedPolicy(stored, each) && policyNumberOf(each) >= number);
  if (isResubmitted) return true;
  if (latest.committed === null) return false;
  if (isRecoveredPolicy(standing) && latest.committedPolicyNumber > number) return true;
  // Signing ends a pending renewal, which the owner may still want to resume.
  return !isPending && highestPolicyNumber(stored) > number;
}
