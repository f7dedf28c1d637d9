/** Persists the progress of an enrolment. */
import {
  parseEnvelopeOf,
  signCommit,
  verifyManifest,
  type BackupId,
  type BackupVersion,
  type Receipt,
  type StatementId,
} from '@wardkeep/protocol/internal';
import {
  changeState,
  InputError,
  readState,
  withEntry,
  type ClientContext,
  type DeviceState,
  type StoredEnrolment,
  type JoinedFederation,
} from '../../internal/index.js';
import { getOwnerKey } from '../owner-key.js';
import { isSameBackup } from './seal-version.js';
import { policyNumberOf } from './staged-policies.js';

/** @throws InputError ENROLMENT_OUTDATED if the version would be committed under a policy that was made for its predecessor */
export function requireNewestPolicy({ backups }: DeviceState, pending: StoredEnrolment): void {
  const replaced = backups.find((backup) => isSameBackup(backup, pending));
  if (pending.commit === null && replaced !== undefined && policyNumberOf(replaced) >= policyNumberOf(pending))
    throw new InputError('ENROLMENT_OUTDATED', 'a policy was signed after this renewal began: drop it and renew again');
}

/** Signs the commit exactly once, and stores it before it is sent. */
export async function saveCommit(
  context: ClientContext,
  federation: JoinedFederation,
  stored: StoredEnrolment,
  { version, receipts }: { readonly version: BackupVersion; readonly receipts: readonly Receipt[] },
): Promise<StoredEnrolment> {
  if (stored.commit !== null) return stored;
  const { config } = federation;
  const state = await readState(context);
  requireNewestPolicy(state, stored);
  const owner = getOwnerKey(state, stored);
  const common = { config, ownerKey: owner.key, issuedAt: context.clock.now() };
  const parcels = new Map(stored.parcels.map(({ index, parcel }) => [index, parcel]));
  const signed = signCommit(version, receipts, parcels, common);
  const entry = { ...withReceipts(stored, receipts), commit: signed.text as string };
  await replace(context, entry);
  return entry;
}

/** Stores receipts, so that a resumed enrolment skips those guardians. */
export async function saveReceipts(
  context: ClientContext,
  stored: StoredEnrolment,
  receipts: readonly Receipt[],
): Promise<void> {
  if (receipts.length > stored.receipts.length) await replace(context, withReceipts(stored, receipts));
}

/** Records that an enrolment only waits for guardians, unlike one that was cancelled or refused. */
export async function saveWaiting(context: ClientContext, { manifest }: StoredEnrolment): Promise<void> {
  await changeState(context, (state) => ({
    ...state,
    enrolments: state.enrolments.map((each) => (each.manifest === manifest ? { ...each, isWaiting: true } : each)),
  }));
}

/** Turns a pending enrolment into a backup and discards its parcels and payload. */
export async function saveBackup(context: ClientContext, entry: StoredEnrolment): Promise<void> {
  const committedAt = context.clock.now();
  const { parcels, policyParcels, payload, commit, startedAt, isWaiting, ...version } = entry;
  const backup = { ...version, committedAt };
  await changeState(context, (state) => ({
    ...state,
    backups: withEntry(
      state.backups,
      { ...backup, newIdentity: state.backups.find((old) => isSameBackup(old, backup))?.newIdentity },
      (old) => isSameBackup(old, backup),
    ),
    enrolments: state.enrolments.filter((old) => !isSameBackup(old, backup) || old.backupVersion > entry.backupVersion),
  }));
}

async function replace(context: ClientContext, entry: StoredEnrolment): Promise<void> {
  await changeState(context, (state) => ({
    ...state,
    enrolments: withEntry(state.enrolments, entry, (old) => isSameBackup(old, entry)),
  }));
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
  if (only === undefined || others.length > 0) {
    throw new InputError('NOT_ENROLLED', `specify the backup: ${String(enrolments.length)} enrolments are pending`);
  }
  return only;
}
