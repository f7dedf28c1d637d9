import {
  restoreBackups,
  type BrowserClient,
  type CallOptions,
  type ClaimOverview,
  type DeviceOverview,
} from '@wardkeep/client/browser';
import type {
  ClaimedBackupStatus,
  ClaimStatusReport,
  Recovered,
  RecoverInput,
  RestoreItem,
} from '@wardkeep/client/internal';

/** Empty for a backup that is locked by the owner's name. */
type Words = Pick<RecoverInput, 'memorable'>;

/** Result of a correct guess. It is never stored. */
export interface OpenedBackup extends Recovered {
  /** True if this device had renewed the backup already, so that opening it changed nothing. */
  readonly wasRenewed: boolean;
  /** What opened it, kept only while its renewal waits for the owner to confirm the conditions or, without words, to save the secrets. */
  readonly openedWith: Words | null;
  /** Whether the form has shown its conditions, so that she need not be asked about them. */
  readonly isConfirmed: boolean;
}

export interface Opened {
  readonly backups: readonly OpenedBackup[];
  /** Null if guardians did not say what is left. */
  readonly report: ClaimStatusReport | null;
  /** Why no further backup was tried, or null. */
  readonly stoppedBy: unknown;
}

interface Guess {
  readonly claim: ClaimOverview;
  /** From {@link restoredAmong}. */
  readonly owned: DeviceOverview['backups'];
  /** The backups whose conditions the form has shown. */
  readonly shown: readonly RestoreItem[];
  readonly except: readonly string[];
  /** The ids of the backups that open without words. */
  readonly wordless: readonly string[];
  readonly backup: ClaimedBackupStatus;
  readonly words: Words;
  readonly renews: boolean;
  readonly isOwnVersion: boolean;
}

/**
 * The device's backups that a recovery has taken over. The device may hold others under the lost device's key, as from a
 * key file. Those need a take-over like any backup that it lacks.
 */
export const restoredAmong = (
  held: DeviceOverview['backups'],
  { items = [] }: Pick<ClaimStatusReport, 'items'>,
): DeviceOverview['backups'] =>
  held.filter(({ backupId }) => items.some((item) => item.backupId === backupId && item.status === 'restored'));

/** True once guardians have signed receipts for the renewal of one of the backups from {@link restoredAmong}. */
export const hasRenewed = (owned: DeviceOverview['backups'], id: string | undefined): boolean =>
  owned.some(({ backupId, holders }) => backupId === id && holders.length > 0);

/** Whether the form can show a backup's conditions. Beneficiaries' names are sealed until it opens. */
export const isShownBeforehand = ({ conditions }: RestoreItem): boolean =>
  conditions !== null && conditions.inheritance === undefined;

/**
 * Opens and takes over the backups that share a text. It renews only those whose conditions the owner has seen, and none without
 * words. Whoever finds this device can open those again until she has saved them, and guardians doubt only what is unrenewed.
 */
export async function openWithText(client: BrowserClient, guess: Guess, options: CallOptions): Promise<Opened> {
  const { claim, owned, shown, except, wordless, backup, words } = guess;
  const { claimId } = claim;
  const backups: OpenedBackup[] = [];
  const open = async (id: string): Promise<Recovered> => {
    const isChosen = id === backup.manifestId;
    const backupId = isChosen ? backup.backupId : id;
    const wasRenewed = hasRenewed(owned, backupId);
    const isShown = shown.some((item) => item.backupId === backupId);
    // Her new seed needs the take-over, so a doubted backup has no option to skip it.
    const isWanted = guess.renews || backup.doubt !== undefined;
    const renewsNow = isShown && !wordless.includes(backupId);
    const afterwards = !isWanted || wasRenewed ? 'nothing' : renewsNow ? 'rotate' : 'install';
    const isOwnVersion = isChosen && guess.isOwnVersion;
    const recovered = await client.recover({ claimId, ...words, backup: id, isOwnVersion, afterwards }, options);
    const { status, conditions } = recovered.ownership;
    const waits = recovered.doubt === undefined && status === 'installed' && (!renewsNow || conditions !== undefined);
    backups.push({ ...recovered, wasRenewed, isConfirmed: isShown, openedWith: waits ? words : null });
    return recovered;
  };
  const status = () => client.claimStatus(claimId, options);
  const statusOf = (backupId: string) => client.backupStatus({ claimId, backupId }, options);
  const { report, stopped } = await restoreBackups({ backup: backup.manifestId, open, status, statusOf, except });
  return { backups, report, stoppedBy: stopped?.error ?? null };
}

/** Renews a backup whose conditions the owner has confirmed or chosen. It comes back unrenewed if there is a new choice. */
export async function renewOpened(
  client: BrowserClient,
  {
    claimId,
    backup,
    conditions,
  }: { readonly claimId: string; readonly backup: OpenedBackup; readonly conditions?: string },
  options: CallOptions,
): Promise<OpenedBackup> {
  const { openedWith, manifestId } = backup;
  if (openedWith === null) return backup;
  // The renewal needs the heirs' phrase from the bundle, which is kept nowhere.
  const { secrets, ownership } = await client.recover(
    { claimId, ...openedWith, backup: manifestId, conditions },
    options,
  );
  for (const { bytes } of secrets) bytes.wipe();
  if (ownership.conditions !== undefined) return { ...backup, ownership };
  if (ownership.status !== 'rotated') throw ownership.error;
  return { ...backup, ownership, openedWith: null };
}
