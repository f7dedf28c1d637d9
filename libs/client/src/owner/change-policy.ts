/** Changes the policy (release conditions) and plan (information for guardians) of a backup. */
import { cryptoReady } from '@wardkeep/crypto/internal';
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
  changeState,
  InputError,
  readState,
  type ClientContext,
  type GuardianOutcome,
  type StoredBackup,
  membershipForSealing,
} from '../core/index.js';
import { submitToQuorum } from '../core/submit.js';
import { requireChosen } from './health/open-choice.js';
import { requireStillOwn } from './health/standing.js';
import { fetchBackupReport, withNewest } from './enrolment/latest-version.js';
import { prepareForHeirs } from './enrolment/policy-for-heirs.js';
import { isSameBackup } from './same-backup.js';
import { isSealedFor } from './enrolment/stage-and-commit.js';
import { highestPolicyNumber, policyNumberOf, stagedAbove } from './enrolment/staged-policies.js';
import { openOwnBackup } from './owner-statement.js';
import { readPlan } from './read-policy.js';

/** Input to {@link changePolicy}. Looser conditions apply after 7 days for recovery and 30 for inheritance. */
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
 * @throws ProtocolError POLICY_INVALID; InputError NOT_JOINED, NOT_ENROLLED, BACKUP_DELETED
 * @throws InputError INPUT_INVALID if a renewal was interrupted during its commit and must be resumed first
 * @throws RefusedError such as POLICY_INVALID or OWNER_KEY_REPLACED; TooFewGuardiansError
 */
export function changePolicy(context: ClientContext, change: PolicyChange): Promise<readonly GuardianOutcome[]> {
  return amendPolicy(context, change, () => change, { mayChoose: true });
}

/**
 * Like {@link changePolicy}, but derives the change from the newest policy, even if another device of the owner signed
 * it.
 *
 * @param amend - receives the newest policy and its plan, which is null if there is none or this device cannot decrypt
 *   it
 * @throws InputError CONDITIONS_UNCONFIRMED as `requireChosen`, unless the change `mayChoose`. It is then signed as her choice, if one
 *   is open
 */
export async function amendPolicy(
  context: ClientContext,
  { backupId, federationId }: Pick<PolicyChange, 'backupId' | 'federationId'>,
  amend: (newest: Body<'policy'>, plan: Plan | null) => Omit<PolicyToSign, 'number'>,
  { mayChoose = false } = {},
): Promise<readonly GuardianOutcome[]> {
  await cryptoReady();
  const { federation: joined, key, owner, stored } = await openOwnBackup(context, backupId, federationId);
  const { backups, enrolments } = await readState(context);
  const committing = enrolments.find((each) => isSameBackup(each, stored) && each.commit !== null);
  // The plan is sealed to the current guardians, so it is rebuilt after an epoch transition.
  const { text, outcomes } = await acrossEpochs(context, joined, async (federation) => {
    const { config } = federation;
    // Another device of the owner may have set a newer policy.
    const report = await fetchBackupReport(context, federation, owner, stored);
    const { latest, standing } = report;
    requireStillOwn(standing, stored);
    const number = Math.max(highestPolicyNumber(stored) + 1, latest?.numbers.policyNumber ?? 0);
    const newest = withNewest(stored, latest);
    // The change would outrank the renewal's conditions without being based on them.
    if (committing !== undefined && newest.manifest === stored.manifest && isSealedFor(committing, config))
      throw new InputError('INPUT_INVALID', 'a renewal of this backup was interrupted: resume it first');
    if (!mayChoose) requireChosen(report, newest, config.size);
    const { paths: asked, plan } = amend(parseEnvelopeOf(newest.policy, 'policy').body, await readPlan(newest, owner));
    const { suite, paths: enrolled } = parseEnvelopeOf(newest.manifest, 'manifest').body.header;
    const unlock = enrolled.inheritance?.unlock;
    const membership = await membershipForSealing(context, federation);
    const issuedAt = federationTime(context, federation);
    const signed = [newest, ...backups].map(({ policy }) => policy);
    const inheritance = asked.inheritance && prepareForHeirs(asked.inheritance, signed, config, { issuedAt, unlock });
    const paths = { ...asked, ...(inheritance && { inheritance }) };
    // Until a renewal, the next recovery gets only the bundle's plan key, so the content key must follow from that. After another
    // device's renewal, the recovered bundle must not open the plan.
    const bundlePlanKey = newest.manifest === stored.manifest ? stored.bundlePlanKey : undefined;
    const contentKey = bundlePlanKey && deriveContentKey(bundlePlanKey, { ...stored, number });
    const toSign = { number, paths, plan, isChoice: latest !== null && latest.choice !== null };
    const input = { membership, ownerKey: key, backupId, suite, policy: toSign, issuedAt, contentKey };
    const { policy, parcels } = await buildPolicy(input, context.rng).finally(() => contentKey?.wipe());
    const statement = { text: policy.text, parcels: [...parcels] };
    return { text: policy.text, outcomes: await submitToQuorum(context, federation, statement) };
  });
  await savePolicy(context, { ...stored, policy: text });
  return outcomes;
}

/** Stores a backup's standing policy, and forgets the staged ones that it outranks. */
async function savePolicy(context: ClientContext, changed: StoredBackup): Promise<void> {
  await changeState(context, (state) => ({
    ...state,
    backups: state.backups.map((old) =>
      isSameBackup(old, changed)
        ? { ...old, policy: changed.policy, stagedPolicies: stagedAbove(old, policyNumberOf(changed)) }
        : old,
    ),
  }));
}
