/** Keeps a restore from taking over, or waiting for, the backups of other apps (docs/adr/wallets.md). */
import { FEDIMINT_WALLET_KIND, findFedimintWallet, type BackupSecret } from '@wardkeep/protocol/internal';
import type { ClaimStatusReport } from '../claimant/claim-status.js';
import { takeOversOf } from '../claimant/claim/erased-secrets.js';
import { mayBeWanted } from '../claimant/claim/restore-progress.js';
import type { StoredClaim } from '../core/index.js';

/** The app of each wallet; null for one that this release cannot parse. */
export const appsIn = (secrets: readonly BackupSecret[]): (string | null)[] =>
  secrets.flatMap(({ kind, bytes }) =>
    kind === FEDIMINT_WALLET_KIND ? [findFedimintWallet(bytes.reveal())?.app ?? null] : [],
  );

/** The versions that the user has opened and then left with their owner, by calling `finishRecovery` without a take-over. */
export function leftVersions(claim: StoredClaim): ReadonlySet<string> {
  const left = new Set(claim.attempts.filter(({ isSaved }) => isSaved).map(({ manifestId }) => manifestId));
  for (const { manifestId } of takeOversOf(claim)) left.delete(manifestId);
  return left;
}

/** The ids of the listed backups that she has left. */
export function leftBackups(claim: StoredClaim, { backups }: ClaimStatusReport): string[] {
  const left = leftVersions(claim);
  return backups
    .filter(
      ({ manifestId, backupId }) => left.has(manifestId) && claim.takeOvers.every((each) => each.backupId !== backupId),
    )
    .map(({ backupId }) => backupId);
}

/** How many of her items are neither restored, left nor just `opened`; null if the report does not say. */
export function countRemaining(
  claim: StoredClaim,
  report: ClaimStatusReport,
  opened: readonly string[] = [],
): number | null {
  const { progress, items = [], backups } = report;
  if (progress === undefined) return null;
  const left = [...leftBackups(claim, report), ...opened];
  const listed = items.filter((item) => left.includes(item.backupId) && mayBeWanted(item, claim));
  // Once its app has renewed it or the claim has expired, a left backup is among the unavailable ones, which name no version.
  const unlisted = [...leftVersions(claim)].filter((id) => backups.every(({ manifestId }) => manifestId !== id));
  const ended = progress.unavailable.filter(({ reason }) => reason === 'after-release' || reason === 'expired');
  return Math.max(0, progress.total - progress.restored - listed.length - Math.min(unlisted.length, ended.length));
}
