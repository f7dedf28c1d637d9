/** The call that a wallet makes at each start (ADR 87). */
import { cryptoReady } from '@wardkeep/crypto/internal';
import { collectWindingDown, isWindingDown, type FederationId, type FedimintWallet } from '@wardkeep/protocol/internal';
import { openFederation, readState, type ClientContext, type DeviceState } from '../internal/index.js';
import { checkUp } from '../owner/check-up.js';
import { mailOf } from '../owner/confirm-mail.js';
import { refreshFederation } from '../refresh-federation.js';
import { canonicalWallet, findWalletBackup, isUpToDate } from './held-wallet.js';
import { inTurn } from './in-turn.js';
import { byUrgency, checkUpNotices, type WalletNotice } from './notices.js';
import { codeOf, finishPending, finishRestores, type Exclusively } from './pending-work.js';

/**
 * Finishes pending work, runs a check-up, and returns what the user must be shown, most urgent first. Call it whenever
 * the app starts or returns to the foreground: a claim may wait only a day, so a check-up is always due. Do not block the
 * app on it, because silent guardians take a while to time out.
 *
 * Offline, it returns what the device knows and an `unchecked` notice. It never vetoes or checks in by itself.
 *
 * @example
 * ```ts
 * for (const notice of await checkWallets(context, [{ mnemonic, invites: [], app: 'Harbour', walletNumber: 0 }])) {
 *   if (notice.type === 'claim' && (await ownerDisowns(notice.claimId))) await veto(context, notice);
 * }
 * ```
 * @param wallets - those that the app has saved durably; their restore ends with this call
 * @throws InputError STATE_MALFORMED, STATE_UNSUPPORTED; ProtocolError FEDIMINT_WALLET_INVALID
 */
export function checkWallets(
  context: ClientContext,
  wallets: readonly FedimintWallet[],
): Promise<readonly WalletNotice[]> {
  return checkWalletsWith(context, wallets, (work) => inTurn(context, work));
}

/** As {@link checkWallets}, with the lock that enrolments of this store take. */
export async function checkWalletsWith(
  context: ClientContext,
  given: readonly FedimintWallet[],
  exclusively: Exclusively,
): Promise<readonly WalletNotice[]> {
  await cryptoReady();
  const wallets = given.map(canonicalWallet);
  const unfinished = [...(await finishPending(context, exclusively)), ...(await finishRestores(context, wallets))];
  const federations = new Set((await readState(context)).backups.map(({ federationId }) => federationId));
  const reported = await Promise.all([...federations].map((id) => checkFederation(context, id)));
  const known = await storedNotices(await readState(context), wallets);
  // Guardians also report that they cannot send mail if they have no address.
  const isKnown = (notice: WalletNotice): boolean =>
    'backupId' in notice && known.some((each) => each.type === notice.type && each.backupId === notice.backupId);
  return [...unfinished, ...known, ...reported.flat().filter((each) => !isKnown(each))].sort(byUrgency);
}

async function checkFederation(context: ClientContext, federationId: FederationId): Promise<WalletNotice[]> {
  const notices: WalletNotice[] = [];
  try {
    const first = await checkUp(context, federationId);
    const { clockAheadMs: aheadMs } = first;
    if (aheadMs !== null) notices.push({ type: 'clock-wrong', federationId, aheadMs });
    // A wrong clock must not hide a claim.
    const corrected = aheadMs === null ? context : withClockSetBack(context, aheadMs);
    const result = aheadMs === null ? first : await checkUp(corrected, federationId);
    const { config } = await openFederation(context, federationId);
    notices.push(...checkUpNotices(result, await readState(context), config));
    if (!result.isHeard) notices.push({ type: 'unchecked', federationId, code: 'TOO_FEW_GUARDIANS' });
    // Only a refresh, which needs q guardians, brings new addresses and wind-down declarations.
    const responders = new Set(result.outcomes.flatMap(({ outcome, index }) => (outcome === 'ok' ? index : [])));
    if (responders.size >= config.size.approvalThreshold) await refreshFederation(corrected, federationId);
    const { membership, windingDown } = await openFederation(context, federationId);
    if (isWindingDown(collectWindingDown(windingDown, membership).keys(), membership))
      notices.push({ type: 'winding-down', federationId });
  } catch (error) {
    notices.push({ type: 'unchecked', federationId, code: codeOf(error) });
  }
  return notices;
}

function withClockSetBack(context: ClientContext, ms: number): ClientContext {
  const { clock } = context;
  return { ...context, clock: { now: () => clock.now() - ms, sleep: (...args) => clock.sleep(...args) } };
}

/** The notices that need no request. */
async function storedNotices(state: DeviceState, wallets: readonly FedimintWallet[]): Promise<WalletNotice[]> {
  const notices = wallets.flatMap((each, wallet): WalletNotice[] => {
    const held = findWalletBackup(state, each);
    if (held === null) return [{ type: 'unprotected', wallet }];
    const { federationId, backupId } = held.version;
    return isUpToDate(held) ? [] : [{ type: 'outdated', federationId, backupId, wallet, invites: held.added }];
  });
  for (const backup of state.backups.filter(({ endsAt }) => endsAt === undefined)) {
    const { federationId, backupId } = backup;
    if (backup.heirsSince !== undefined) notices.push({ type: 'released', federationId, backupId });
    if ((await mailOf(state, backup)) === null)
      notices.push({ type: 'no-warning', federationId, backupId, reason: 'no-address' });
  }
  return notices;
}
