/** Opens an owner's backup, for the statements that she signs about it. */
import { type BackupId, type FederationId, publicKeyText } from '@wardkeep/protocol/internal';
import {
  changeState,
  InputError,
  openFederation,
  readState,
  type ClientContext,
  type JoinedFederation,
  type StoredBackup,
} from '../core/index.js';
import { isSameBackup } from './same-backup.js';
import { type DeviceOwnerKey, getOwnerKey } from './owner-key.js';

/** A backup that this device owns, with its owner key. */
interface OwnBackup {
  readonly federation: JoinedFederation;
  readonly key: DeviceOwnerKey['key'];
  readonly owner: DeviceOwnerKey;
  readonly stored: StoredBackup;
}

/**
 * @param federationId - optional if the device has joined only one
 * @throws InputError NOT_JOINED, NOT_ENROLLED
 */
export async function openOwnBackup(
  context: ClientContext,
  backupId: BackupId,
  federationId?: FederationId,
): Promise<OwnBackup> {
  const federation = await openFederation(context, federationId);
  const state = await readState(context);
  const stored = state.backups.find((each) => isSameBackup(each, { federationId: federation.federationId, backupId }));
  if (stored === undefined) throw new InputError('NOT_ENROLLED', 'this device owns no such backup');
  const owner = getOwnerKey(state, stored);
  return { federation, key: owner.key, owner, stored };
}

/** The fields common to all owner statements. */
export function ownerStatementFields({ federation, key }: Pick<OwnBackup, 'federation' | 'key'>, issuedAt: number) {
  const { config, federationId } = federation;
  const signer = { role: 'owner' as const, key: publicKeyText(key) };
  return { version: 1 as const, federationId, epoch: config.epoch, signer, issuedAt };
}

/** Updates fields of one stored backup. */
export async function changeBackup(
  context: ClientContext,
  stored: StoredBackup,
  change: Partial<StoredBackup>,
): Promise<void> {
  await changeState(context, (state) => ({
    ...state,
    backups: state.backups.map((backup) => (isSameBackup(backup, stored) ? { ...backup, ...change } : backup)),
  }));
}
