/** Opens the backups of a restore, and takes over those of this app. */
import { mergeFedimintInvites, type BackupSecret } from '@wardkeep/protocol/internal';
import { claimStatus, type ClaimStatusReport } from '../claimant/claim-status.js';
import { getStoredClaim } from '../claimant/claim/claim-session.js';
import { recoverReviewed, type Recovered } from '../claimant/recover.js';
import { restoreBackups } from '../claimant/restore-backups.js';
import type { ClientContext } from '../core/index.js';
import { isInviteNote } from './held-wallet.js';
import { appsIn, countRemaining, leftBackups } from './other-apps.js';
import { readWallets } from './read-wallets.js';
import type { OpenedItem, RestoredStep, RestoreWalletRequest } from './restoration.js';

type OpenRequest = RestoreWalletRequest & Record<'claimId' | 'memorable', string>;

const isLeft = ({ ownership }: Recovered): boolean => ownership.status === 'unchanged' && ownership.error === undefined;

/**
 * @param first - the backup to open first
 * @param before - the claim's status
 */
export async function openWallets(
  context: ClientContext,
  request: OpenRequest,
  first: string,
  before: ClaimStatusReport,
): Promise<RestoredStep> {
  const { claimId, memorable, conditions } = request;
  const app = request.app.trim();
  const claim = await getStoredClaim(context, claimId);
  const ownKeys = new Set(before.items?.flatMap(({ status, madeBy }) => (status === 'restored' ? madeBy : [])));
  // A backup without a wallet names no app. It is this app's if the same key made one of this app's wallets, or if
  // it is a seed with invite notes, which `protectWallet` converts.
  const isOwn = (secrets: readonly BackupSecret[], madeBy = ''): boolean => {
    const apps = appsIn(secrets);
    return apps.includes(app) || (apps.length === 0 && (ownKeys.has(madeBy) || secrets.some(isInviteNote)));
  };
  const open = (backup: string): Promise<Recovered> =>
    recoverReviewed(context, {
      ...{ claimId, memorable, backup },
      ...(backup === first && { isOwnVersion: request.isOwnVersion === true }),
      // The id is that of one backup's policy, and the others ignore it.
      ...(conditions !== undefined && { conditions }),
      mayTakeOver(secrets, { backupId, ownerKey }) {
        if (appsIn(secrets).includes(app)) ownKeys.add(ownerKey);
        const isAgreed = request.takesOver === true && backup === request.backup;
        return isAgreed || isOwn(secrets, ownerKey) || claim.takeOvers.some((each) => each.backupId === backupId);
      },
    });
  const status = () => claimStatus(context, claimId);
  const result = await restoreBackups({ backup: first, open, status, except: leftBackups(claim, before) });
  const opened: Recovered[] = [];
  for (const each of result.opened) {
    // It was opened before the wallet that shows whose it is.
    const isLate = isLeft(each) && isOwn(each.secrets, each.madeBy);
    const ownership = isLate ? await ownershipOf(open(each.manifestId)) : each.ownership;
    opened.push({ ...each, ownership });
  }
  const { report, stopped } = result;
  const shown = result.opened.filter(isLeft).map(({ backupId }) => backupId);
  const read = opened.map((each) => ({ item: itemOf(claimId, each), ...readWallets(each.secrets) }));
  return {
    status: 'restored',
    wallets: read.flatMap(({ item, wallets }) =>
      wallets.map((wallet) => ({
        ...item,
        ...wallet,
        federations: mergeFedimintInvites(wallet.invites),
        isSameApp: wallet.app === app,
      })),
    ),
    others: read.flatMap(({ item, others: secrets }) => (secrets.length === 0 ? [] : [{ ...item, secrets }])),
    remaining: report && countRemaining(await getStoredClaim(context, claimId), report, shown),
    fromOtherDevices: report?.items?.filter((item) => item.isOfOtherKey && item.deletedAt === undefined).length ?? null,
    ...(stopped && { error: stopped.error }),
  };
}

/** The caller has the secrets already, so a failure is only one of the take-over. */
async function ownershipOf(reopening: Promise<Recovered>): Promise<Recovered['ownership']> {
  try {
    const { secrets, ownership } = await reopening;
    for (const { bytes } of secrets) bytes.wipe();
    return ownership;
  } catch (error) {
    return { status: 'unchanged', error };
  }
}

function itemOf(claimId: string, recovered: Recovered): OpenedItem {
  const { backupId, manifestId, label = '', ownership } = recovered;
  return {
    ...{ claimId, backupId, manifestId, label },
    ...(ownership.error !== undefined && { takeOverError: ownership.error }),
    ...(ownership.conditions && { conditions: ownership.conditions }),
    ...(isLeft(recovered) && { isOfOtherApp: true }),
  };
}
