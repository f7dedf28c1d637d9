/** Opens the backups of a restore, and takes over those of this app. */
import { backupIdField, mergeFedimintInvites, type BackupSecret } from '@wardkeep/protocol/internal';
import { backupStatus } from '../claimant/backup-status.js';
import { claimStatus, type ClaimStatusReport } from '../claimant/claim-status.js';
import { getStoredClaim } from '../claimant/claim/claim-session.js';
import { recoverReviewed, type Recovered } from '../claimant/recover.js';
import { restoreBackups, type RestoreBackupsInput } from '../claimant/restore-backups.js';
import type { ClientContext } from '../core/index.js';
import { isInviteNote } from './held-wallet.js';
import { appsIn, countRemaining, leftBackups } from './other-apps.js';
import { readWallets } from './read-wallets.js';
import type { OpenedItem, RestoredStep, RestoreWalletRequest } from './restoration.js';
import { canOpen } from './restore-step.js';

type OpenRequest = RestoreWalletRequest & Record<'claimId', string>;

/** @param backup - a manifest id or a backup id */
const versionsOf = ({ backups }: ClaimStatusReport, backup: string) =>
  backups.filter(({ manifestId, backupId }) => backup === manifestId || backup === backupId);

export function needsWords(report: ClaimStatusReport, backup: string): boolean {
  const versions = versionsOf(report, backup);
  return versions.length === 0 || versions.some(({ unlock }) => unlock !== 'name');
}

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
  const hasWords = typeof memorable === 'string';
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
      ...{ claimId, backup },
      ...(hasWords && needsWords(before, backup) && { memorable }),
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
  const statusOf = (backupId: string) => backupStatus(context, { claimId, backupId });
  const input = { backup: first, open, status, statusOf, except: leftBackups(claim, before) };
  const isDoubted = versionsOf(before, first).some(({ doubt }) => doubt !== undefined);
  const result = await (isDoubted ? openDoubted(input, before) : restoreBackups(input));
  const opened: Recovered[] = [];
  for (const each of result.opened) {
    // It was opened before the wallet that shows whose it is.
    const isLate = isLeft(each) && isOwn(each.secrets, each.madeBy);
    const ownership = isLate ? await ownershipOf(open(each.manifestId)) : each.ownership;
    opened.push({ ...each, ownership });
  }
  const { report, stopped } = result;
  const shown = result.opened.filter(isLeft).map(({ backupId }) => backupId);
  const read = opened.map((each) => {
    const { wallets, others: secrets } = readWallets(each.secrets);
    const described = wallets.map((wallet) => ({
      ...wallet,
      federations: mergeFedimintInvites(wallet.invites),
      isSameApp: wallet.app === app,
    }));
    return { item: itemOf(claimId, each), doubt: each.doubt, wallets: described, secrets };
  });
  const trusted = read.filter(({ doubt }) => doubt === undefined);
  return {
    status: 'restored',
    wallets: trusted.flatMap(({ item, wallets }) => wallets.map((wallet) => ({ ...item, ...wallet }))),
    doubted: read.flatMap(({ item, doubt, wallets: walletsToSweep, secrets }) =>
      doubt === undefined
        ? []
        : [{ ...item, backupId: backupIdField.parse(item.backupId), doubt, walletsToSweep, secrets }],
    ),
    others: trusted.flatMap(({ item, secrets }) => (secrets.length === 0 ? [] : [{ ...item, secrets }])),
    remaining: report && countRemaining(await getStoredClaim(context, claimId), report, shown),
    fromOtherDevices: report?.items?.filter((item) => item.isOfOtherKey && item.deletedAt === undefined).length ?? null,
    ...(stopped && { error: stopped.error }),
  };
}

/**
 * Opens every doubted backup, since she cannot tell which of them has her money. One that a planter has sealed wrongly stops no other.
 *
 * @throws as `recover`, if none opens
 */
async function openDoubted({ backup, open, status, except = [] }: RestoreBackupsInput, before: ClaimStatusReport) {
  const skipped = [...except, versionsOf(before, backup)[0]?.backupId];
  const further = (before.items ?? [])
    .filter((item) => item.doubt !== undefined && canOpen(item) && item.deletedAt === undefined)
    .map(({ backupId }) => backupId)
    .filter((id) => !skipped.includes(id) && versionsOf(before, id).length === 1);
  const opened: Recovered[] = [];
  const failures: { readonly error: unknown }[] = [];
  for (const each of [backup, ...further])
    await open(each).then(
      (recovered) => opened.push(recovered),
      (error: unknown) => failures.push({ error }),
    );
  if (opened.length === 0) throw failures[0]?.error;
  const report = await status().catch((error: unknown) => {
    failures.push({ error });
    return null;
  });
  return { opened, report, stopped: failures[0] ?? null };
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
