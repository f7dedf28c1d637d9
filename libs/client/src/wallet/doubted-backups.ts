/** Follows a doubted backup from its restore until the user has moved its funds (docs/adr/wallets.md). */
import { parseEnvelopeOf, type FedimintWallet } from '@wardkeep/protocol/internal';
import type { ClaimStatusReport } from '../claimant/claim-status.js';
import { changeClaim, getStoredClaim } from '../claimant/claim/claim-session.js';
import type { ClientContext, DeviceState, StoredBackup, StoredClaim } from '../core/index.js';
import { isDoubtAnswered, isDoubted } from '../owner/doubted.js';
import { holdsSeed } from './held-wallet.js';
import type { WalletNotice } from './notices.js';

export const manifestIdOf = ({ manifest }: StoredBackup): string => parseEnvelopeOf(manifest, 'manifest').id;

/** Stores until when the claim can open each doubted backup again, so that the notice has that date offline too. */
export async function noteDeadlines(context: ClientContext, { claimId, items = [] }: ClaimStatusReport): Promise<void> {
  const dated = (taken: StoredClaim['takeOvers'][number]) => {
    const opensUntil = items.find(({ backupId }) => backupId === taken.backupId)?.expiresAt;
    const isNews = taken.doubt !== undefined && opensUntil !== undefined && opensUntil !== taken.opensUntil;
    return isNews ? { ...taken, opensUntil } : taken;
  };
  if ((await getStoredClaim(context, claimId)).takeOvers.some((taken) => dated(taken) !== taken))
    await changeClaim(context, claimId, (claim) => ({ ...claim, takeOvers: claim.takeOvers.map(dated) }));
}

/** @param wallets - null for a malformed one */
export function sweepNotices(
  { backups, claims }: DeviceState,
  wallets: readonly (FedimintWallet | null)[],
): WalletNotice[] {
  return backups.flatMap((backup): WalletNotice[] => {
    const { federationId, backupId, doubt } = backup;
    if (doubt === undefined) return [];
    const wallet = wallets.findIndex((each) => each !== null && holdsSeed(backup, each));
    if (wallet < 0 && isDoubtAnswered(backup)) return [];
    const { opensUntil } =
      claims.flatMap(({ takeOvers }) => takeOvers).findLast((each) => each.backupId === backupId) ?? {};
    const known = { ...(opensUntil !== undefined && { opensUntil }), ...(wallet >= 0 && { wallet }) };
    return [{ type: 'sweep-unfinished', federationId, backupId, doubt, ...known }];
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
