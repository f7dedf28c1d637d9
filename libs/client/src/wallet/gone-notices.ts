/** Relates the notices of deleted, taken-over and lost backups to the app's wallets. */
import { parseEnvelopeOf, type FedimintWallet } from '@wardkeep/protocol/internal';
import { median, type DeviceState, type StoredBackup } from '../core/index.js';
import { findHeld, findWalletBackup } from './held-wallet.js';
import type { WalletNotice } from './notices.js';

type GoneNotice = WalletNotice & { type: 'taken-over' | 'deleted' | 'unhealthy' };

export const isGone = (notice: WalletNotice): notice is GoneNotice =>
  notice.type === 'taken-over' || notice.type === 'deleted' || (notice.type === 'unhealthy' && notice.isLost === true);

/** By the guardians' clocks, like the time of a take-over. */
const savedAt = ({ receipts }: StoredBackup): number =>
  median(receipts.map(({ receipt }) => parseEnvelopeOf(receipt, 'receipt').body.issuedAt));

/**
 * Names the wallet whose backup is gone. Once she has backed that wallet up anew, the notice has been dealt with and is
 * dropped. A take-over after that is news again, because the old backup holds the same mnemonic.
 *
 * @param wallets - null for a malformed one
 */
export function withWallet(
  notice: WalletNotice,
  state: DeviceState,
  wallets: readonly (FedimintWallet | null)[],
  gone: readonly string[],
): WalletNotice[] {
  if (!isGone(notice)) return [notice];
  const stored = state.backups.filter(({ backupId }) => backupId === notice.backupId);
  const own = wallets.find((each) => each !== null && findHeld(stored, each) !== null);
  const current = own && (findWalletBackup(state, own, gone) ?? findWalletBackup(state, own))?.version;
  if (!current) return [notice];
  if (current.backupId === notice.backupId) return [{ ...notice, wallet: wallets.indexOf(own) }];
  const isNews = notice.type === 'taken-over' && (notice.at ?? 0) > savedAt(current);
  // Only a backup that was enrolled later, and not merely restored, shows that she has been told.
  const isEnrolled = parseEnvelopeOf(current.manifest, 'manifest').body.header.origin.ownerKey === current.ownerKey;
  const isSuccessor = stored.every((each) => state.backups.indexOf(each) < state.backups.indexOf(current));
  return isEnrolled && isSuccessor && !isNews ? [] : [notice];
}
