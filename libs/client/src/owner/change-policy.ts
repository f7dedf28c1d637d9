/** Changes the policy (release conditions) and plan (information for guardians) of a backup. */
import { canonicalizeSent } from '@wardkeep/crypto/internal';
import {
  buildPolicy,
  deriveContentKey,
  parseEnvelopeOf,
  type BackupId,
  type Body,
  type FederationId,
  type Plan,
  type PolicyToSign,
} from '@wardkeep/protocol/internal';
import { federationTime } from '../core/clock-correction.js';
import { acrossEpochs } from '../core/across-epochs.js';
import {
  InputError,
  readState,
  type ClientContext,
  type GuardianOutcome,
  membershipForSealing,
} from '../core/index.js';
import { beginOperation } from '../core/spare-time.js';
import { findActs, withPendingPolicy } from './acts/pending-acts.js';
import { sendAct } from './acts/send-act.js';
import { requireUndoubted } from './doubted.js';
import { requireGroundKept } from './enrolment/ground.js';
import { requireDelayForName } from './enrolment/recovery-lock.js';
import { requireChosen } from './health/open-choice.js';
import { requireStillOwn } from './health/standing.js';
import { fetchBackupReport, withNewest } from './enrolment/latest-version.js';
import { prepareForHeirs } from './enrolment/policy-for-heirs.js';
import { isSameBackup } from './same-backup.js';
import { isSealedFor } from './enrolment/stage-and-commit.js';
import { highestPolicyNumber } from './enrolment/staged-policies.js';
import { openOwnBackup } from './owner-statement.js';
import { readPlan } from './read-policy.js';
import { hasNameLock } from './version-locks.js';

/** Input to `changePolicy`. Looser conditions apply after 7 days for recovery and 30 for inheritance. */
export interface PolicyChange {
  readonly backupId: BackupId;
  /** Must have the same paths as the backup. */
  readonly paths: Body<'policy'>['paths'];
  readonly plan: Plan;
  /** Optional if the device has joined only one federation. */
  readonly federationId?: FederationId | undefined;
}

/**
 * Replaces the policy and plan of a backup. Succeeds once q guardians accept.
 *
 * It loosens and drops conditions without asking, and answers an open choice of conditions. Pass only what the owner has
 * written herself, and prefer `changePolicyChecked`.
 *
 * @throws ProtocolError POLICY_INVALID; InputError NOT_JOINED, NOT_ENROLLED, BACKUP_DELETED, SEED_DOUBTED
 * @throws InputError GROUND_MISSING if it removes the contact of a backup that is locked by a name, without a slip or a saved kit
 * @throws InputError INPUT_INVALID if a renewal was interrupted during its commit and must be resumed first
 * @throws RefusedError such as POLICY_INVALID or OWNER_KEY_REPLACED; TooFewGuardiansError. With `isPending`, the change may
 *   yet take effect: see `resendAct` and `undoChange`
 */
export function changePolicy(context: ClientContext, change: PolicyChange): Promise<readonly GuardianOutcome[]> {
  return amendPolicy(context, change, () => change, { mayChoose: true });
}

/**
 * Like {@link changePolicy}, but derives the change from the newest policy, even if another device of the owner signed
 * it, or it is still pending. A change that equals the pending one resends that.
 *
 * @param amend - receives the newest policy, its plan, and whether it is pending. The plan is null if there is none or this
 *   device cannot decrypt it
 * @param options - `isRestatement` is for signing an earlier policy again, which leaves nothing to undo. With `isUnattended`, the
 *   policy of a backup that is locked by a name is no sign of life
 * @throws InputError CONDITIONS_UNCONFIRMED as `requireChosen`, unless the change `mayChoose`. It is then signed as her choice, if one
 *   is open
 */
export async function amendPolicy(
  context: ClientContext,
  { backupId, federationId }: Pick<PolicyChange, 'backupId' | 'federationId'>,
  amend: (newest: Body<'policy'>, plan: Plan | null, isPending: boolean) => Omit<PolicyToSign, 'number'>,
  { mayChoose = false, isRestatement = false, isUnattended = false } = {},
): Promise<readonly GuardianOutcome[]> {
  context = await beginOperation(context);
  const { federation: joined, key, owner, stored } = await openOwnBackup(context, backupId, federationId);
  requireUndoubted(stored);
  const { backups, enrolments } = await readState(context);
  const committing = enrolments.find((each) => isSameBackup(each, stored) && each.commit !== null);
  // The plan is sealed to the current guardians, so it is rebuilt after an epoch transition.
  return acrossEpochs(context, joined, async (federation) => {
    const { config } = federation;
    // Another device of the owner may have set a newer policy.
    const report = await fetchBackupReport(context, federation, owner, stored);
    const { latest, standing } = report;
    requireStillOwn(standing, stored);
    const state = await readState(context);
    const newest = withPendingPolicy(state, withNewest(stored, latest));
    const pending = findActs(state, { backupId }).find(({ statement }) => statement === newest.policy);
    const highest = highestPolicyNumber(withPendingPolicy(state, stored));
    const number = Math.max(highest + 1, latest?.numbers.policyNumber ?? 0);
    // The change would outrank the renewal's conditions without being based on them.
    if (committing !== undefined && newest.manifest === stored.manifest && isSealedFor(committing, config))
      throw new InputError('INPUT_INVALID', 'a renewal of this backup was interrupted: resume it first');
    if (!mayChoose) requireChosen(report, newest, config.size);
    const before = parseEnvelopeOf(newest.policy, 'policy').body;
    const planBefore = await readPlan(newest, owner);
    const { paths: asked, plan } = amend(before, planBefore, pending !== undefined);
    const { suite, paths: enrolled } = parseEnvelopeOf(newest.manifest, 'manifest').body.header;
    const unlock = enrolled.inheritance?.unlock;
    const lock = hasNameLock(newest) ? ('name' as const) : undefined;
    if (lock !== undefined && !isRestatement) {
      requireDelayForName(asked.recovery, config);
      // What she chooses against may be a thief's contact.
      if ((latest?.choice ?? null) === null) await requireGroundKept(stored.ground, planBefore, plan);
    }
    const membership = await membershipForSealing(context, federation);
    const issuedAt = federationTime(context, federation);
    const signed = [newest, ...backups].map(({ policy }) => policy);
    const inheritance = asked.inheritance && prepareForHeirs(asked.inheritance, signed, config, { issuedAt, unlock });
    const paths = { ...asked, ...(inheritance && { inheritance }) };
    const isRepeat = canonicalizeSent([paths, plan ?? null]) === canonicalizeSent([before.paths, planBefore]);
    if (pending !== undefined && isRepeat && before.epoch === config.epoch)
      return sendAct(context, pending, federation);
    // Until a renewal, the next recovery gets only the bundle's plan key, so the content key must follow from that. After another
    // device's renewal, the recovered bundle must not open the plan.
    const bundlePlanKey = newest.manifest === stored.manifest ? stored.bundlePlanKey : undefined;
    const contentKey = bundlePlanKey && deriveContentKey(bundlePlanKey, { ...stored, number });
    const toSign = {
      number,
      paths,
      plan,
      isChoice: latest !== null && latest.choice !== null,
      isUnattended: isUnattended && lock !== undefined,
    };
    const input = { membership, ownerKey: key, backupId, suite, lock, policy: toSign, issuedAt, contentKey };
    const { policy, parcels } = await buildPolicy(input, context.rng).finally(() => contentKey?.wipe());
    // What she has chosen against may be a thief's, and signing a plan that this device cannot read would erase it.
    const canUndo = !isRestatement && !toSign.isChoice && (planBefore !== null || before.plan === null);
    const replaces = canUndo ? (pending?.replaces ?? newest.policy) : undefined;
    return sendAct(context, { statement: policy.text, parcels: [...parcels], replaces }, federation);
  });
}
