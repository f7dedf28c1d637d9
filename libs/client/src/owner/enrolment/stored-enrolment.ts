/** Persists the progress of an enrolment. */
import { inSteps } from '@wardkeep/crypto/internal';
import {
  parseEnvelope,
  parseEnvelopeOf,
  signCommit,
  verifyManifest,
  type BackupId,
  type BackupVersion,
  type Membership,
  type Receipt,
  type StatementId,
  hasFreshReceipts,
} from '@wardkeep/protocol/internal';
import { median } from '../../core/agree.js';
import { askTime } from '../../core/ask-time.js';
import { federationTime, TOLERANCE_MS } from '../../core/clock-correction.js';
import {
  changeState,
  InputError,
  readState,
  withDropped,
  withEntry,
  type ClientContext,
  type DeviceState,
  type StoredBackup,
  type StoredEnrolment,
  type JoinedFederation,
} from '../../core/index.js';
import { findActs, withoutRenewedActs, withPendingPolicy } from '../acts/pending-acts.js';
import { getOwnerKey } from '../owner-key.js';
import { isSameBackup } from '../same-backup.js';
import { lastAttendedAt } from '../signs-of-life.js';
import { hasNameLock } from '../version-locks.js';
import { policyNumberOf, withStagedPolicies, latestPolicyOf } from './staged-policies.js';

/** A reason not to finish a renewal: a later policy has ended it, or it could undo its backup's deletion. */
export type RenewalObstacle = 'outdated' | 'deleted';

export function findObstacle(state: DeviceState, pending: StoredEnrolment): RenewalObstacle | null {
  const replaced = state.backups.find((backup) => isSameBackup(backup, pending));
  if (replaced === undefined) return null;
  if (pending.commit === null && policyNumberOf(withPendingPolicy(state, replaced)) >= policyNumberOf(pending))
    return 'outdated';
  const mayBeDeleted = findActs(state, { type: 'deletion', backupId: pending.backupId }).length > 0;
  return replaced.endsAt !== undefined || mayBeDeleted ? 'deleted' : null;
}

/** The pending renewal that a new policy for this backup would end. */
export function findRenewalAtStake(state: DeviceState, backupId: BackupId): StoredEnrolment | null {
  const pending = state.enrolments.find((each) => each.backupId === backupId);
  return pending?.commit === null && findObstacle(state, pending) !== 'outdated' ? pending : null;
}

/** @throws InputError ENROLMENT_OUTDATED if the version would be committed under a policy that was made for its predecessor */
export function requireNewestPolicy(state: DeviceState, pending: StoredEnrolment): void {
  if (findObstacle(state, pending) === 'outdated')
    throw new InputError('ENROLMENT_OUTDATED', 'a policy was signed after this renewal began: drop it and renew again');
}

/** Whether a program began this version unasked. It stays unattended, whoever resumes it. */
export const isUnattendedVersion = ({ policy }: Pick<StoredEnrolment, 'policy'>): boolean =>
  parseEnvelopeOf(policy, 'policy').body.isUnattended === true;

/** Signs the commit exactly once, and stores it before it is sent. */
export async function saveCommit(
  context: ClientContext,
  federation: JoinedFederation,
  stored: StoredEnrolment,
  { version, receipts }: { readonly version: BackupVersion; readonly receipts: readonly Receipt[] },
  isOwnerAbsent = false,
): Promise<StoredEnrolment> {
  if (stored.commit !== null) return stored;
  const { config } = federation;
  const state = await readState(context);
  requireNewestPolicy(state, stored);
  const owner = getOwnerKey(state, stored);
  // Recent receipts confirm the clock. A commit that is dated ahead could not be deleted until then.
  const now = federationTime(context, federation);
  const isConfirmed = Math.abs(now - median(receipts.map(({ body }) => body.issuedAt))) <= TOLERANCE_MS;
  const common = { config, ownerKey: owner.key, issuedAt: isConfirmed ? now : await askTime(context, federation) };
  if (!hasFreshReceipts({ receipts: receipts.map(({ text }) => text) }, config.size, common.issuedAt))
    return failExpired(context, stored);
  const parcels = new Map(stored.parcels.map(({ index, parcel }) => [index, parcel]));
  const isUnattended = isUnattendedVersion(stored) || (isOwnerAbsent && hasNameLock(stored));
  const signed = await inSteps(() => signCommit(version, receipts, parcels, { ...common, isUnattended }));
  const entry = { ...withReceipts(stored, receipts), commit: signed.text as string };
  await replace(context, entry);
  return entry;
}

/** For a version whose commit no guardian has or will accept. It stays stored, so that the owner learns of it and can drop it. */
export async function failExpired(context: ClientContext, stored: StoredEnrolment): Promise<never> {
  await replace(context, { ...stored, commit: null, isWaiting: undefined });
  throw new InputError(
    'ENROLMENT_OUTDATED',
    'guardians keep an unfinished backup for only 30 days, or until another owner needs its invite: drop it and enrol again',
  );
}

/** Stores receipts, so that a resumed enrolment skips those guardians. A signed commit fixes its receipts. */
export async function saveReceipts(
  context: ClientContext,
  stored: StoredEnrolment,
  receipts: readonly Receipt[],
): Promise<void> {
  if (stored.commit === null && receipts.length > stored.receipts.length)
    await replace(context, withReceipts(stored, receipts));
}

/** Records that an enrolment only waits for guardians, unlike one that was cancelled or refused. */
export async function saveWaiting(context: ClientContext, { manifest }: StoredEnrolment): Promise<void> {
  await changeState(context, (state) => ({
    ...state,
    enrolments: state.enrolments.map((each) => (each.manifest === manifest ? { ...each, isWaiting: true } : each)),
  }));
}

/** Forgets a backup's pending version, but not the number of the policy that was staged with it. */
export async function discardPending(
  context: ClientContext,
  backup: Pick<StoredBackup, 'federationId' | 'backupId'>,
): Promise<void> {
  await changeState(context, (state) =>
    withoutEnrolments(withStagedPolicies(state), (entry) => isSameBackup(entry, backup)),
  );
}

/** Discards pending versions for good: an import does not bring them back. */
export function withoutEnrolments(state: DeviceState, isGone: (entry: StoredEnrolment) => boolean): DeviceState {
  const ids = state.enrolments.filter(isGone).map(({ manifest }) => parseEnvelope(manifest).id);
  return { ...withDropped(state, ids), enrolments: state.enrolments.filter((entry) => !isGone(entry)) };
}

/**
 * Turns a pending enrolment into a backup and discards its parcels and payload.
 *
 * @param endsAt - set if this device has deleted the backup since guardians committed this version
 */
export async function saveBackup(context: ClientContext, entry: StoredEnrolment, endsAt?: number): Promise<void> {
  const committedAt = federationTime(context, entry);
  const { parcels, policyParcels, payload, commit, slipSalt, startedAt, isWaiting, ...version } = entry;
  const backup = { ...version, committedAt, ...(endsAt !== undefined && { endsAt }) };
  const signedAt = parseEnvelope(commit ?? entry.manifest).body.issuedAt;
  await changeState(context, (state) => ({
    ...withoutRenewedActs(state, entry, signedAt),
    backups: withEntry(
      state.backups,
      { ...backup, ...carriedOver(state, entry), policy: latestPolicyOf(state, entry) },
      (old) => isSameBackup(old, backup),
    ),
    enrolments: state.enrolments.filter((old) => !isSameBackup(old, backup) || old.backupVersion > entry.backupVersion),
  }));
}

/** Vetoes remain to be resent. So does the last check-in, such as the rehearsal's, because guardians accept one a minute. */
function carriedOver(
  { backups }: DeviceState,
  entry: StoredEnrolment,
): Pick<StoredBackup, 'newIdentity' | 'keptMail' | 'removedElsewhere' | 'recentStatements' | 'ground' | 'attendedAt'> {
  const replaced = backups.find((old) => isSameBackup(old, entry));
  const isUnattended = entry.commit !== null && parseEnvelopeOf(entry.commit, 'commit').body.isUnattended === true;
  const recent = replaced?.recentStatements ?? [];
  const checkIn = recent.findLast((text) => parseEnvelope(text).body.type === 'check-in');
  const kept = recent.filter((text) => text === checkIn || parseEnvelope(text).body.type === 'veto');
  return {
    newIdentity: replaced?.newIdentity,
    keptMail: replaced?.keptMail,
    removedElsewhere: replaced?.removedElsewhere,
    ...(isUnattended && { attendedAt: replaced === undefined ? 0 : lastAttendedAt(replaced) }),
    // She may have saved her kit while this version was pending.
    ...(replaced?.ground === 'kit' && hasNameLock(entry) && { ground: 'kit' }),
    ...(kept.length > 0 && { recentStatements: kept }),
  };
}

async function replace(context: ClientContext, entry: StoredEnrolment): Promise<void> {
  await changeState(context, (state) => ({
    ...state,
    enrolments: withEntry(state.enrolments, entry, (old) => isSameBackup(old, entry)),
  }));
}

/**
 * Leaves out receipts whose keys the federation has forgotten in a restore. No guardian can verify a commit that contains
 * one, so the commit must be signed again.
 */
export function withoutForgottenReceipts(stored: StoredEnrolment, membership: Membership): StoredEnrolment {
  const receipts = stored.receipts.filter(({ receipt }) =>
    membership.hasKey(parseEnvelopeOf(receipt, 'receipt').body.signer.key),
  );
  return receipts.length === stored.receipts.length ? stored : { ...stored, receipts, commit: null };
}

function withReceipts(stored: StoredEnrolment, receipts: readonly Receipt[]): StoredEnrolment {
  const texts = receipts.map((receipt) => ({ index: receipt.body.signer.index, receipt: receipt.text }));
  return { ...stored, receipts: texts.toSorted((a, b) => a.index - b.index) };
}

/** The identifiers that the receipts and the commit refer to. */
export function versionOf(
  stored: Pick<StoredEnrolment, 'federationId' | 'ownerKey' | 'manifest' | 'epochPart'>,
): BackupVersion {
  const { federationId, ownerKey } = stored;
  const manifest = verifyManifest(stored.manifest, { federationId, ownerKey });
  const { backupId, backupVersion } = manifest.body.header;
  const epochPartId: StatementId = parseEnvelopeOf(stored.epochPart, 'epoch-part').id;
  return { backupId, backupVersion, manifestId: manifest.id, epochPartId };
}

export async function getPending(context: ClientContext, backupId?: BackupId): Promise<StoredEnrolment> {
  const { enrolments } = await readState(context);
  const [only, ...others] = enrolments.filter((entry) => backupId === undefined || entry.backupId === backupId);
  if (only === undefined) throw new InputError('NOT_ENROLLED', 'no such enrolment is pending; it may have finished');
  if (others.length > 0) {
    throw new InputError('NOT_ENROLLED', `specify the backup: ${String(enrolments.length)} enrolments are pending`);
  }
  return only;
}

/** From now on, only the owner finishes this version. */
export async function stopWaiting(context: ClientContext, pending: StoredEnrolment): Promise<void> {
  await changeState(context, (old) => ({
    ...old,
    enrolments: old.enrolments.map((each) => (isSameBackup(each, pending) ? { ...each, isWaiting: undefined } : each)),
  }));
}
