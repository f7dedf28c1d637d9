/** Restores all of an owner's backups with one claim. It has no runtime imports, so that a page can run it too. */
import type { ClaimStatusReport } from './claim-status.js';
import type { Recovered } from './recover.js';

/** Input to {@link restoreBackups}. */
export interface RestoreBackupsInput {
  /** The manifest id or backup id that the user has chosen, or for which she typed her text. */
  readonly backup: string;
  /** Calls `recover` with that text. Pass `isOwnVersion` only for the backup that she chose. */
  readonly open: (backup: string) => Promise<Recovered>;
  /** Calls `claimStatus`. */
  readonly status: () => Promise<ClaimStatusReport>;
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
 * });
 * for (const each of opened) await finishRecovery(context, each);
 * console.log(report?.progress);
 * ```
 * @throws as `recover`, for the chosen backup only
 */
export async function restoreBackups(input: RestoreBackupsInput): Promise<RestoredBackups> {
  const first = await input.open(input.backup);
  const opened: [Recovered, ...Recovered[]] = [first];
  const tried = new Set([first.backupId, ...(input.except ?? [])]);
  for (;;) {
    let report: ClaimStatusReport | null = null;
    let next: string | undefined;
    try {
      // Asked before each guess, because other claims spend the same guesses.
      report = await input.status();
      const { items, backups } = report;
      // No words were proven by a backup that is locked by a name, so none are spent on the others.
      const fits = (id: string): boolean =>
        first.lock !== 'name' || backups.some(({ backupId, unlock }) => backupId === id && unlock === 'name');
      next = items?.find(
        ({ backupId, madeBy, mayTryUnasked }) =>
          mayTryUnasked && madeBy === first.madeBy && !tried.has(backupId) && fits(backupId),
      )?.backupId;
      if (next === undefined) return { opened, report, stopped: null };
      tried.add(next);
      opened.push(await input.open(next));
    } catch (error) {
      // An interrupted guess may have been a wrong one too.
      return { opened, report, stopped: { backupId: next ?? null, error } };
    }
  }
}
