/** Enrols the version that replaces a backup. */
import {
  asksNamed,
  LIMITS,
  parseEnvelopeOf,
  withOwnerContact,
  type BackupId,
  type Plan,
} from '@wardkeep/protocol/internal';
import { InputError, openFederation, readState, type ClientContext, type StoredBackup } from '../../core/index.js';
import { beginOperation } from '../../core/spare-time.js';
import { findActs, withPendingPolicy } from '../acts/pending-acts.js';
import { requireUndoubted } from '../doubted.js';
import { requireChosen } from '../health/open-choice.js';
import { deletedError, requireNotTakenOver } from '../health/standing.js';
import { enrolVersion, type EnrolRequest } from '../enrol.js';
import { fetchBackupReport, withNewest } from '../enrolment/latest-version.js';
import { nextNumbers } from '../enrolment/seal-version.js';
import { isSameBackup } from '../same-backup.js';
import type { EnrolmentResult } from '../enrolment/stage-and-commit.js';
import { type DeviceOwnerKey, getOwnerKey } from '../owner-key.js';
import { readPlan } from '../read-policy.js';
import { hasNameLock } from '../version-locks.js';
import { notConfirmed } from './consent.js';

/** Input to {@link commitRenewal}. */
export interface NewVersionRequest extends EnrolRequest {
  readonly backupId: BackupId;
  /** The owner means to replace her memorable information. It is then not rehearsed, and her other backups need it too. */
  readonly isNewMemorable?: boolean | undefined;
}

/**
 * The step of `renew` that enrols the new version. It drops any secret that the request omits without asking, so the
 * caller must have compared the two versions.
 *
 * @param request - an omitted label, policy, plan or warning address is kept, even if another device of the owner set
 *   it
 * @param source - where omitted settings come from; `stored` is for a recovery's own renewal, which asks about no claim
 * @throws InputError NOT_ENROLLED unless this device has the backup or a pending version of it
 * @throws InputError VAULT_SHARE_REPLACED, CONDITIONS_UNCONFIRMED, SEED_DOUBTED
 * @throws as `enrol`
 */
export async function commitRenewal(
  context: ClientContext,
  request: NewVersionRequest & { readonly isBrief?: boolean },
  source: 'newest' | 'stored' = 'newest',
): Promise<EnrolmentResult> {
  context = await beginOperation(context);
  const federation = await openFederation(context, request.federationId);
  const state = await readState(context);
  const { federationId } = federation;
  const { backupId } = request;
  const numbers = nextNumbers(state, federation, backupId);
  if (numbers === null) throw new InputError('NOT_ENROLLED', 'this device knows no such backup');
  const known = state.backups.find((backup) => isSameBackup(backup, { federationId, backupId }));
  requireUndoubted(known);
  const key = known === undefined ? null : getOwnerKey(state, known);
  const report = known && key && source === 'newest' ? await fetchBackupReport(context, federation, key, known) : null;
  if (report !== null) requireNotTakenOver(report.standing);
  const latest = report?.latest ?? null;
  const newest = known && withPendingPolicy(state, withNewest(known, latest));
  if (report && newest) requireChosen(report, newest, federation.config.size);
  if (request.isUnattended === true && newest) {
    // Only the owner may drop her sentence, or undo a deletion.
    if (!hasNameLock(newest)) throw notConfirmed();
    const isDeleted = newest.endsAt !== undefined || findActs(state, { type: 'deletion', backupId }).length > 0;
    if (isDeleted || report?.standing.status === 'deleted') throw deletedError();
  }
  const kept = newest === undefined ? {} : await inheritedSettings(newest, key, request);
  const filled = { ...request, ...kept, label: request.label ?? known?.label };
  return enrolVersion(
    context,
    { ...filled, isRecovered: source === 'stored' },
    { ...numbers, replacedPolicy: newest?.policy },
  );
}

/** A new contact text changes only that part of the previous plan. */
function planFor({ plan, contact }: NewVersionRequest, previous: Plan | null): Plan | undefined {
  if (plan !== undefined || previous === null) return plan;
  return contact === undefined ? previous : withOwnerContact(previous, { contact });
}

/**
 * Keeps the policy, plan and inheritance path that the request omits. An executor phrase must be given again, unless the new version
 * is locked by a name. Named heirs then need none, and a path for anyone with the phrase goes. So does a delay that is too short.
 */
export async function inheritedSettings(
  known: StoredBackup,
  owner: DeviceOwnerKey | null,
  request: NewVersionRequest,
): Promise<Pick<NewVersionRequest, 'policy' | 'plan' | 'inheritance'>> {
  const { body } = parseEnvelopeOf(known.policy, 'policy');
  const plan = planFor(request, owner === null ? null : await readPlan(known, owner));
  const { inheritance } = parseEnvelopeOf(known.manifest, 'manifest').body.header.paths;
  const isByName = request.lock === 'name';
  if (inheritance?.unlock === 'phrase' && request.inheritance === undefined && !isByName)
    throw new InputError(
      'INPUT_INVALID',
      'this backup has a phrase for heirs: give the phrase again, or remove the inheritance path',
    );
  const forHeirs = body.paths.inheritance;
  const isForAnyone = isByName && inheritance?.unlock === 'phrase' && !(forHeirs && asksNamed(forHeirs));
  const left = inheritance === undefined || isForAnyone ? undefined : { phrase: null, policy: forHeirs };
  const { delaySeconds = LIMITS.recoveryDelaySeconds, ...withoutDelay } = body.paths.recovery ?? {};
  const isTooShort = isByName && !hasNameLock(known) && delaySeconds < LIMITS.recoveryDelaySeconds;
  return {
    policy: request.policy ?? (isTooShort ? withoutDelay : body.paths.recovery),
    plan,
    inheritance: request.inheritance === undefined ? left : request.inheritance,
  };
}
