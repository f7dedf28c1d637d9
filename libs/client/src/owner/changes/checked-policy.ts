/** Changes a policy only with the owner's consent to what it loosens, replaces or drops. */
import { parseEnvelopeOf } from '@wardkeep/protocol/internal';
import { readState, type ClientContext, type GuardianOutcome } from '../../core/index.js';
import { beginOperation } from '../../core/spare-time.js';
import { withPendingPolicy } from '../acts/pending-acts.js';
import { amendPolicy, type PolicyChange } from '../change-policy.js';
import { requireUndoubted } from '../doubted.js';
import { requireChosen } from '../health/open-choice.js';
import { requireStillOwn } from '../health/standing.js';
import { fetchBackupReport, withNewest } from '../enrolment/latest-version.js';
import { findRenewalAtStake } from '../enrolment/stored-enrolment.js';
import { saveFormerHeirs } from '../life-events/former-heirs.js';
import { openOwnBackup } from '../owner-statement.js';
import { readPlan } from '../read-policy.js';
import { comparePolicies } from './compare-policies.js';
import { consentTo, needsConsent, notConfirmed, previewOf, type Consent } from './consent.js';
import type { ChangePreview } from './difference.js';

/**
 * Compares a change with the newest policy, even if another device of the owner signed it, or it is still pending. Changes
 * nothing.
 *
 * @example
 * ```ts
 * const { differences } = await previewPolicyChange(context, { backupId, paths: { recovery: {} }, plan: EMPTY_PLAN });
 * ```
 * @throws InputError NOT_JOINED, NOT_ENROLLED, BACKUP_DELETED, CONDITIONS_UNCONFIRMED; RefusedError OWNER_KEY_REPLACED
 */
export async function previewPolicyChange(context: ClientContext, change: PolicyChange): Promise<ChangePreview> {
  context = await beginOperation(context);
  const { backupId, paths, plan } = change;
  const { federation, stored, owner } = await openOwnBackup(context, backupId, change.federationId);
  requireUndoubted(stored);
  const report = await fetchBackupReport(context, federation, owner, stored);
  requireStillOwn(report.standing, stored);
  const state = await readState(context);
  const newest = withPendingPolicy(state, withNewest(stored, report.latest));
  requireChosen(report, newest, federation.config.size);
  const { body } = parseEnvelopeOf(newest.policy, 'policy');
  const differences = comparePolicies(body, await readPlan(newest, owner), change, federation);
  const ends = findRenewalAtStake(state, backupId)?.manifest ?? null;
  return previewOf(
    ends === null ? differences : [{ change: 'dropped', subject: 'renewal' }, ...differences],
    consentTo(context, { replaces: body, ends, paths, plan }),
  );
}

/**
 * Replaces the policy and plan of a backup, if the owner has agreed to the differences.
 *
 * @example
 * ```ts
 * const change = { backupId, paths: { recovery: {} }, plan: EMPTY_PLAN };
 * const { differences, consent } = await previewPolicyChange(context, change);
 * // Show the differences, and continue only if the owner agrees.
 * await changePolicyChecked(context, { ...change, consent });
 * ```
 * @throws InputError CHANGE_NOT_CONFIRMED, and as `changePolicy`
 */
export async function changePolicyChecked(
  context: ClientContext,
  change: PolicyChange & Consent,
): Promise<readonly GuardianOutcome[]> {
  context = await beginOperation(context);
  const { federation, ...own } = await openOwnBackup(context, change.backupId, change.federationId);
  const { consent, paths, plan } = change;
  await saveFormerHeirs(context, own, plan);
  const ends = findRenewalAtStake(await readState(context), change.backupId)?.manifest ?? null;
  return amendPolicy(context, change, (newest, oldPlan, isPending) => {
    const differences = () => comparePolicies(newest, oldPlan, change, federation);
    // She agreed to it when it was first sent.
    if (isPending && differences().length === 0) return change;
    const isAgreed =
      consent === undefined
        ? ends === null && !needsConsent(differences())
        : consent === consentTo(context, { replaces: newest, ends, paths, plan });
    if (!isAgreed) throw notConfirmed();
    return change;
  });
}
