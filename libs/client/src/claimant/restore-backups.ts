/** Restores all of an owner's backups with one claim. It imports no cryptography, so that a page can run it too. */
import type { VersionReport } from './backup-status.js';
import type { ClaimStatusReport } from './claim-status.js';
import { canSpareGuess } from './claim/spare-guess.js';
import type { Recovered } from './recover.js';

/** Input to {@link restoreBackups}. */
export interface RestoreBackupsInput {
  /** The manifest id or backup id that the user has chosen, or for which she typed her text. */
  readonly backup: string;
  /** Calls `recover` with that text. Pass `isOwnVersion` only for the backup that she chose. */
  readonly open: (backup: string) => Promise<Recovered>;
  /** Calls `claimStatus`. */
  readonly status: () => Promise<ClaimStatusReport>;
  /** Calls `backupStatus`. The default calls `status`, which fetches all backups again before each guess. */
  readonly statusOf?: (backupId: string) => Promise<readonly VersionReport[]>;
  /** Ids of backups not to try, such as those that another text has opened and that are not saved yet. */
  readonly except?: readonly string[];
}

/** Result of {@link restoreBackups}. */
export interface RestoredBackups {
  /** The chosen backup comes first. The caller wipes the secrets, and calls `finishRecovery` for each. */
  readonly opened: readonly [Recovered, ...Recovered[]];
  /** The status after the last backup that opened; null if it could not be fetched. */
  readonly report: ClaimStatusReport | null;
  /** The failure after which nothing was tried. `backupId` is null if `status` failed. */
  readonly stopped: { readonly backupId: string | null; readonly error: unknown } | null;
}

/**
 * Opens the chosen backup, then the others of the same owner key. It skips deleted and doubted ones, never spends another's last guess,
 * and stops at the first failure. After one that is locked by a name, it opens only such backups. Call it again to resume, or with the text of a backup that is left.
 *
 * @example
 * ```ts
 * const { opened, report } = await restoreBackups({
 *   backup: backupId,
 *   open: (backup) => recover(context, { backup, memorable, onSecrets: saveToWallet }),
 *   status: () => claimStatus(context),
 *   statusOf: (backupId) => backupStatus(context, { backupId }),
 * });
 * for (const each of opened) await finishRecovery(context, each);
 * console.log(report?.progress);
 * ```
 * @throws as `recover`, for the chosen backup only
 */
export async function restoreBackups(input: RestoreBackupsInput): Promise<RestoredBackups> {
  const { status, statusOf = async (id) => (await status()).backups.filter(({ backupId }) => backupId === id) } = input;
  const first = await input.open(input.backup);
  const opened: [Recovered, ...Recovered[]] = [first];
  const tried = new Set([first.backupId, ...(input.except ?? [])]);
  let report: ClaimStatusReport | null = null;
  let opening: string | null = null;
  try {
    for (;;) {
      report = await status();
      const ids = othersLike(first, report).filter((id) => !tried.has(id));
      if (ids.length === 0) return { opened, report, stopped: null };
      for (const id of ids) {
        // Asked before each guess, because other claims spend the same guesses.
        if (report === null && !canSpareGuess(await statusOf(id))) continue;
        tried.add(id);
        opening = id;
        opened.push(await input.open(id));
        [opening, report] = [null, null];
      }
    }
  } catch (error) {
    // An interrupted guess may have been a wrong one too, so nothing more is tried. That error outranks one of the status.
    if (opening !== null) report ??= await status().catch(() => null);
    return { opened, report, stopped: { backupId: opening, error } };
  }
}

/** The ids of the backups that may be tried with whatever opened `first`. */
function othersLike(first: Recovered, { items = [], backups }: ClaimStatusReport): string[] {
  // No words were proven by a backup that is locked by a name, so none are spent on the others.
  const fits = (id: string): boolean =>
    first.lock !== 'name' || backups.some(({ backupId, unlock }) => backupId === id && unlock === 'name');
  return items
    .filter(({ backupId, madeBy, mayTryUnasked }) => mayTryUnasked && madeBy === first.madeBy && fits(backupId))
    .map(({ backupId }) => backupId);
}
