/** Restores all of an owner's backups with one claim. It has no runtime imports, so that a page can run it too. */
import type { RestoreItem } from './claim/restore-progress.js';
import type { Recovered } from './recover.js';

/** Input to {@link restoreBackups}. */
export interface RestoreBackupsInput {
  /** The `items` of a recent `claimStatus`. */
  readonly items: readonly RestoreItem[];
  /** The manifest id or backup id for which the user typed her text. */
  readonly backup: string;
  /** Calls `recover` with that text. Pass `isOwnVersion` only for the backup that she chose. */
  readonly open: (backup: string) => Promise<Recovered>;
}

/** Result of {@link restoreBackups}. */
export interface RestoredBackups {
  /** The chosen backup comes first. The caller wipes the secrets, and calls `finishRecovery` for each. */
  readonly opened: readonly [Recovered, ...Recovered[]];
  /** All backups, with their status afterwards. */
  readonly items: readonly RestoreItem[];
  /** The further backup that did not open. None was tried after it. */
  readonly stopped: { readonly backupId: string; readonly error: unknown } | null;
}

/**
 * Opens the chosen backup, then the others of the same owner key. It never spends another backup's last guess, and stops
 * at the first that fails. Call it again to resume, or with the text of a backup that is left.
 *
 * @example
 * ```ts
 * const { items = [] } = await claimStatus(context);
 * const open = (backup: string) => recover(context, { backup, memorable, onSecrets: saveToWallet });
 * const { opened } = await restoreBackups({ items, backup: backupId, open });
 * for (const each of opened) await finishRecovery(context, each);
 * ```
 * @throws as `recover`, for the chosen backup only
 */
export async function restoreBackups({ items, backup, open }: RestoreBackupsInput): Promise<RestoredBackups> {
  const first = await open(backup);
  const opened: [Recovered, ...Recovered[]] = [first];
  let stopped: RestoredBackups['stopped'] = null;
  for (const { backupId, madeBy, mayTryUnasked } of items) {
    if (backupId === first.backupId || madeBy !== first.madeBy || !mayTryUnasked) continue;
    try {
      opened.push(await open(backupId));
    } catch (error) {
      // An interrupted guess may have been a wrong one too.
      stopped = { backupId, error };
      break;
    }
  }
  const after = (item: RestoreItem): RestoreItem => {
    if (item.backupId === stopped?.backupId) return { ...item, mayTryUnasked: false };
    const status = opened.find(({ backupId }) => backupId === item.backupId)?.ownership.status ?? 'unchanged';
    return status === 'unchanged' ? item : { ...item, status: 'restored', mayTryUnasked: false };
  };
  return { opened, items: items.map(after), stopped };
}
