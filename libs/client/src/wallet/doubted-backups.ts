/** Follows a doubted backup from its restore until the user has moved its funds (docs/adr/wallets.md). */
import type { FedimintWallet } from '@wardkeep/protocol/internal';
import { takeOversOf } from '../claimant/claim/erased-secrets.js';
import { finishRecovery } from '../claimant/finish-recovery.js';
import { readState, type ClientContext, type DeviceState, type StoredBackup, type StoredClaim } from '../core/index.js';
import { isDoubted } from '../owner/doubted.js';
import { holdsSeed } from './held-wallet.js';
import type { WalletNotice } from './notices.js';

const isAnswered = ({ endsAt, isDisowned }: StoredBackup): boolean => endsAt !== undefined || isDisowned === true;

/** Ends the restore of each doubted backup that has had its `answerDoubt`. Until then, the claim must be able to open it again. */
export async function finishSwept(context: ClientContext, claim: StoredClaim): Promise<void> {
  const { backups } = await readState(context);
  for (const { backupId, manifestId } of takeOversOf(claim)) {
    const isSaved = claim.attempts.some((each) => each.manifestId === manifestId && each.isSaved);
    if (!isSaved && backups.some((each) => each.backupId === backupId && isDoubted(each) && isAnswered(each)))
      await finishRecovery(context, { claimId: claim.claimId, backupId, manifestId });
  }
}

/** @param wallets - null for a malformed one */
export function sweepNotices({ backups }: DeviceState, wallets: readonly (FedimintWallet | null)[]): WalletNotice[] {
  return backups.flatMap((backup): WalletNotice[] => {
    const { federationId, backupId, doubt } = backup;
    if (doubt === undefined) return [];
    const wallet = wallets.findIndex((each) => each !== null && holdsSeed(backup, each));
    if (wallet >= 0) return [{ type: 'sweep-unfinished', federationId, backupId, doubt, wallet }];
    return isAnswered(backup) ? [] : [{ type: 'sweep-unfinished', federationId, backupId, doubt }];
  });
}

/** These would have her renew a doubted backup, or sign its conditions. */
const NOT_FOR_DOUBTED: readonly string[] = [
  'change-unfinished',
  'choose-conditions',
  'heirs-blocked',
  'no-warning',
  'outdated',
];

export const isMoot = ({ backups }: DeviceState, notice: WalletNotice): boolean =>
  NOT_FOR_DOUBTED.includes(notice.type) &&
  backups.some((each) => 'backupId' in notice && each.backupId === notice.backupId && isDoubted(each));
