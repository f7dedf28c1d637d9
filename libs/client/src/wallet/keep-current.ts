/** Brings the backups that are locked by a name up to date when the wallet starts. */
import type { FedimintWallet } from '@wardkeep/protocol/internal';
import { isPassingCode, readState, type ClientContext } from '../core/index.js';
import { isDoubted } from '../owner/doubted.js';
import { isUnattendedVersion } from '../owner/enrolment/stored-enrolment.js';
import { isSameBackup } from '../owner/same-backup.js';
import { hasNameLock } from '../owner/version-locks.js';
import { isGone } from './gone-notices.js';
import { findWalletBackup, isUpToDate } from './held-wallet.js';
import type { WalletNotice } from './notices.js';
import { codeOf, type Exclusively } from './pending-work.js';
import { protectInTurn } from './protect-wallet.js';
import { PutOffError, type PutOffReason } from './update-by-name.js';

/** As with a backup that is gone, only the owner decides what follows these. */
const NEEDS_OWNER: readonly string[] = ['replaced', 'overridden', 'choose-conditions'];
const needsOwner = (notice: WalletNotice): boolean => NEEDS_OWNER.includes(notice.type) || isGone(notice);

/** The notices that already show why an update must wait, so that a warning of a claim waits for no further request. */
const REASONS: Readonly<Partial<Record<WalletNotice['type'], PutOffReason>>> = {
  claim: 'claim',
  'death-notice': 'death-notice',
  unchecked: 'unreachable',
};

/**
 * @param wallets - null for a malformed one
 * @param found - the notices of this start's check-ups
 * @returns a notice for each update that waits. A backup that needs its owner stays `outdated`
 */
export async function keepCurrent(
  context: ClientContext,
  wallets: readonly (FedimintWallet | null)[],
  found: readonly WalletNotice[],
  exclusively: Exclusively,
): Promise<WalletNotice[]> {
  const notices: WalletNotice[] = [];
  for (const [at, wallet] of wallets.entries()) {
    const state = await readState(context);
    const held = wallet && findWalletBackup(state, wallet);
    if (wallet === null || held === null || !hasNameLock(held.version) || isDoubted(held.version)) continue;
    const { federationId, backupId } = held.version;
    const pending = state.enrolments.find((each) => isSameBackup(each, held.version));
    if (pending === undefined ? isUpToDate(held) : !isUnattendedVersion(pending)) continue;
    if (found.some((each) => 'backupId' in each && each.backupId === backupId && needsOwner(each))) continue;
    const [known] = found.flatMap((each) =>
      'federationId' in each && each.federationId === federationId ? (REASONS[each.type] ?? []) : [],
    );
    // An update needs every guardian. `checkWalletsFully` waits for a slow one.
    const hasSlow = found.some((each) => each.type === 'unhealthy' && each.backupId === backupId && each.slow);
    const reason = known ?? (hasSlow ? 'unreachable' : await tryUpdate(context, wallet, exclusively));
    if (reason !== null) notices.push({ type: 'put-off', federationId, backupId, wallet: at, cause: reason });
  }
  return notices;
}

async function tryUpdate(context: ClientContext, wallet: FedimintWallet, exclusively: Exclusively) {
  try {
    await exclusively(() => protectInTurn(context, { wallet }));
    return null;
  } catch (error) {
    if (error instanceof PutOffError) return error.reason;
    const code = codeOf(error);
    if (code === 'UPDATE_PUT_OFF') return 'claim';
    if (code === 'VERSIONS_TOO_MANY') return 'too-soon';
    return isPassingCode(code) || code === 'STATE_BUSY' ? 'unreachable' : null;
  }
}
