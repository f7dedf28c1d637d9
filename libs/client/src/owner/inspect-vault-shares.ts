/**
 * Recognises Vultisig vault shares among the secrets of a backup, names them as Vultisig does, and keeps them apart.
 * Recovering several shares of one vault from one federation would allow spending, so the device records where each
 * share is.
 */
import type { BackupId, BackupSecret, FederationId } from '@wardkeep/protocol/internal';
import {
  InputError,
  openFederation,
  readState,
  type ClientContext,
  type DeviceState,
  type StoredVaultShare,
} from '../core/index.js';
import {
  compareShares,
  type SecretToEnrol,
  type StoredShares,
  type VaultShareConflict,
  type VaultShareInspection,
} from './vault-share/compare-shares.js';

export type { SecretToEnrol, VaultShareConflict, VaultShareInspection };

/** Input to {@link inspectVaultShares}. */
export interface InspectVaultSharesInput {
  readonly secrets: readonly SecretToEnrol[];
  /** Optional if the device has joined only one federation. */
  readonly federationId?: FederationId | undefined;
  /** The backup to be rotated, if any. */
  readonly backupId?: BackupId | undefined;
}

/**
 * Finds the Vultisig vault shares among some secrets, also inside zip, tar and gzip archives, and reports conflicts
 * with each other and with existing backups. Makes no request.
 *
 * @example
 * ```ts
 * const secrets = [{ label: file.name, kind: 'vault-share', bytes: SecretBytes.from(file.bytes) }];
 * const [share] = await inspectVaultShares(context, { secrets });
 * if (share?.doubt === 'VAULT_SHARES_TOGETHER') console.warn('use another federation for this share');
 * ```
 * @returns one entry per vault share
 * @throws InputError VAULT_SHARE_DAMAGED, VAULT_PASSWORD_WRONG, NOT_JOINED, INPUT_INVALID
 */
export async function inspectVaultShares(
  context: ClientContext,
  { secrets, federationId, backupId }: InspectVaultSharesInput,
): Promise<readonly VaultShareInspection[]> {
  const federation = await openFederation(context, federationId);
  const existing = storedSharesOf(await readState(context), federation.federationId, backupId ?? null);
  return (await compareShares(secrets, existing)).map(({ inspection }) => inspection);
}

/** The secrets for the bundle, and the vault share records for the device state. */
export interface NamedSecrets {
  readonly secrets: readonly BackupSecret[];
  readonly vaultShares: readonly StoredVaultShare[];
}

/**
 * Gives files their extensions and vault shares their Vultisig file names, and rejects conflicting shares.
 *
 * @param backupId - the backup to be rotated; null for a new one
 * @param despite - conflicts that the owner has accepted
 * @throws InputError VAULT_SHARES_TOGETHER, VAULT_SHARE_REPLACED, and as {@link inspectVaultShares}
 */
export async function nameVaultShares(
  context: ClientContext,
  secrets: readonly SecretToEnrol[],
  {
    federationId,
    backupId,
    despite = [],
  }: {
    readonly federationId: FederationId;
    readonly backupId: BackupId | null;
    readonly despite?: readonly VaultShareConflict[] | undefined;
  },
): Promise<NamedSecrets> {
  const shares = await compareShares(secrets, storedSharesOf(await readState(context), federationId, backupId));
  for (const { inspection } of shares) {
    const { doubt, otherDevice } = inspection;
    if (doubt !== null && !despite.includes(doubt)) throw new InputError(doubt, CONFLICT_MESSAGES[doubt](otherDevice));
  }
  return {
    secrets: secrets.map((secret) => {
      const { label, kind, bytes } = secret;
      const share = shares.find((each) => each.secret === secret && each.inspection.isArchived !== true);
      return share === undefined
        ? { label, kind, bytes }
        : { label: share.stored.fileName, kind: 'vault-share', bytes };
    }),
    vaultShares: shares.map(({ stored }) => stored),
  };
}

const CONFLICT_MESSAGES: Readonly<Record<VaultShareConflict, (device: string | null) => string>> = Object.freeze({
  VAULT_SHARES_TOGETHER: (device) =>
    `never store different shares of one vault in the same place: these guardians would also have ${otherShare(device)}`,
  VAULT_SHARE_REPLACED: (device) =>
    `the backup holds ${otherShare(device)}: enrol this one separately, or confirm the replacement`,
});

const otherShare = (device: string | null): string =>
  device === null ? 'a share that may belong to the same vault (a password hides it)' : `the share of ${device}`;

function storedSharesOf(
  { backups, enrolments }: DeviceState,
  federationId: FederationId,
  backupId: BackupId | null,
): StoredShares {
  const kept = backups.filter(({ endsAt }) => endsAt === undefined);
  const here = [...kept, ...enrolments].filter((each) => each.federationId === federationId);
  const sharesIn = (isReplaced: boolean): readonly StoredVaultShare[] =>
    here.filter((each) => (each.backupId === backupId) === isReplaced).flatMap(({ vaultShares = [] }) => vaultShares);
  return { replaced: sharesIn(true), beside: sharesIn(false) };
}
