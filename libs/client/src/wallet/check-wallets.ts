/** The call that a wallet makes at each start (docs/adr/wallets.md). */
import {
  canonicalWallet,
  collectWindingDown,
  isWindingDown,
  type FederationId,
  type FedimintWallet,
  isProtocolError,
} from '@wardkeep/protocol/internal';
import { openFederation, readState, type ClientContext, type DeviceState } from '../core/index.js';
import { checkUp } from '../check-up/check-up.js';
import { exposuresOf } from '../owner/answers.js';
import { pendingActsOf } from '../owner/acts/pending-acts.js';
import { mailOf } from '../owner/confirm-mail.js';
import { getOwnerKey } from '../owner/owner-key.js';
import { readPlan } from '../owner/read-policy.js';
import { unfinishedChangesIn } from '../owner/life-events/unfinished-changes.js';
import { beginOperation, waitingForAll } from '../core/spare-time.js';
import { addSummaries } from './add-summaries.js';
import { isMoot, sweepNotices } from './doubted-backups.js';
import { isGone, withWallet } from './gone-notices.js';
import { findWalletBackup, isUpToDate } from './held-wallet.js';
import { inTurn } from './in-turn.js';
import { keepCurrent } from './keep-current.js';
import { byUrgency, checkUpNotices, pendingNotice, type WalletNotice } from './notices.js';
import { hasPhoneNumber } from './owner-contact.js';
import { codeOf, finishPending, finishRestores, type Exclusively } from './pending-work.js';
import { hasNameLock, hasPhrase } from '../owner/version-locks.js';

/**
 * Finishes pending work, runs a check-up, and returns what the user must be shown, most urgent first. Call it whenever
 * the app starts or returns to the foreground: a claim may wait only days, so a check-up is always due. Do not block the
 * app on it, because it takes a while to time out if too few guardians respond.
 *
 * It also updates a backup that is locked by a name, at most once a week, and never during a claim or a death notice. That is
 * signed as unattended, and is no sign of life.
 *
 * Offline, it returns what the device knows and an `unchecked` notice. It signs no veto or check-in.
 *
 * @example
 * ```ts
 * for (const notice of await checkWallets(context, [{ mnemonic, invites: [], app: 'Harbour', walletNumber: 0 }])) {
 *   if (notice.type !== 'claim' || !(await ownerDisowns(notice.claimId))) continue;
 *   if ((await veto(context, notice)).some(({ isVoid }) => isVoid)) console.warn('not stopped: call your guardians');
 * }
 * ```
 * @param wallets - those that the app has saved durably; their restore ends with this call
 * @throws InputError STATE_MALFORMED, STATE_UNSUPPORTED
 */
export function checkWallets(
  context: ClientContext,
  wallets: readonly FedimintWallet[],
): Promise<readonly WalletNotice[]> {
  return checkWalletsWith(context, wallets, (work) => inTurn(context.store, work));
}

/**
 * As {@link checkWallets}, but waits for every guardian until he responds or times out, which takes up to 45 seconds for each
 * request. Call it in the background after a notice `unhealthy` with `slow`, and show its notices instead.
 *
 * @example
 * ```ts
 * const wallets = [{ mnemonic, invites: [], app: 'Harbour', walletNumber: 0 }];
 * let notices = await checkWallets(context, wallets);
 * if (notices.some((each) => each.type === 'unhealthy' && each.slow)) notices = await checkWalletsFully(context, wallets);
 * ```
 * @param wallets - as for `checkWallets`
 * @throws InputError STATE_MALFORMED, STATE_UNSUPPORTED
 */
export function checkWalletsFully(
  context: ClientContext,
  wallets: readonly FedimintWallet[],
): Promise<readonly WalletNotice[]> {
  return checkWallets(waitingForAll(context), wallets);
}

/** As {@link checkWallets}, with the lock that enrolments of this store take. */
export async function checkWalletsWith(
  context: ClientContext,
  given: readonly FedimintWallet[],
  exclusively: Exclusively,
): Promise<readonly WalletNotice[]> {
  context = await beginOperation(context);
  const wallets = given.map(readWallet);
  const valid = wallets.flatMap((each) => ('type' in each ? [] : each));
  const unfinished = [...(await finishPending(context, exclusively)), ...(await finishRestores(context, valid))];
  const federations = new Set((await readState(context)).backups.map(({ federationId }) => federationId));
  const found = (await Promise.all([...federations].map((id) => checkFederation(context, id)))).flat();
  const readable = wallets.map((each) => ('type' in each ? null : each));
  const before = await readState(context);
  const putOff = await keepCurrent(context, readable, found, exclusively);
  const state = await readState(context);
  // A busy store must not hide a claim, and the next start tries again.
  await addSummaries(context, state, valid).catch(codeOf);
  const gone = found.filter(isGone).map(({ backupId }) => backupId);
  const byPhone = await reachedByPhone(state);
  const updated = state.backups.filter(({ manifest }) => before.backups.every((old) => old.manifest !== manifest));
  const isSettled = (notice: WalletNotice): boolean =>
    (notice.type === 'no-warning' && byPhone.includes(notice.backupId)) ||
    (notice.type === 'heirs-blocked' && updated.some(({ backupId }) => backupId === notice.backupId));
  const reported = found.flatMap((each) => withWallet(each, state, readable, gone));
  // An update would fail for a backup that another device has renewed.
  const replaced = [...found, ...putOff].flatMap((each) =>
    each.type === 'replaced' || each.type === 'put-off' ? each.backupId : [],
  );
  const stored = await storedNotices(state, wallets, gone);
  const resumable = unfinished.filter((each) => each.type !== 'pending' || !gone.includes(each.backupId));
  // A backup that lacks only the renewal after its recovery needs no update beside the one that has begun.
  const renewing = resumable.flatMap((each) => (each.type === 'pending' ? each.backupId : []));
  const known = stored.filter(
    (each) =>
      each.type !== 'outdated' ||
      !(replaced.includes(each.backupId) || (each.invites?.length === 0 && renewing.includes(each.backupId))),
  );
  // Guardians also report that they cannot send mail if they have no address.
  const isKnown = (notice: WalletNotice): boolean =>
    'backupId' in notice && known.some((each) => each.type === notice.type && each.backupId === notice.backupId);
  const changes = (await unfinishedChangesIn(state, context.clock.now(), gone)).map(
    ({ subject, federationId, backupId }) => ({ type: 'change-unfinished', subject, federationId, backupId }) as const,
  );
  return [
    ...resumable,
    ...known,
    ...putOff,
    ...sweepNotices(state, readable),
    ...changes,
    ...reported.filter((each) => !isKnown(each)),
  ]
    .filter((each) => !isSettled(each) && !isMoot(state, each))
    .sort(byUrgency);
}

/** The ids of the backups whose owner a guardian can call or message. */
async function reachedByPhone(state: DeviceState): Promise<string[]> {
  const plans = await Promise.all(state.backups.map((each) => readPlan(each, getOwnerKey(state, each))));
  return state.backups.filter((_, at) => hasPhoneNumber(plans[at] ?? null)).map(({ backupId }) => backupId);
}

/** A malformed wallet becomes a notice, because an error would hide a claim on any other. */
function readWallet(given: FedimintWallet, wallet: number): FedimintWallet | WalletNotice {
  try {
    return canonicalWallet(given);
  } catch (error) {
    if (!isProtocolError(error, 'FEDIMINT_WALLET_INVALID')) throw error;
    return { type: 'invalid', wallet, message: error.message };
  }
}

async function checkFederation(context: ClientContext, federationId: FederationId): Promise<WalletNotice[]> {
  const notices: WalletNotice[] = [];
  try {
    const result = await checkUp(context, federationId);
    const aheadMs = result.clockCorrectedMs ?? result.clockAheadMs;
    if (aheadMs !== null) notices.push({ type: 'clock-wrong', federationId, aheadMs });
    if (result.mayBeOpened === true) notices.push({ type: 'may-be-opened', federationId });
    const { config, membership, windingDown } = await openFederation(context, federationId);
    notices.push(...checkUpNotices(result, await readState(context), config));
    if (!result.isHeard)
      notices.push({ type: 'unchecked', federationId, code: result.unheardReason?.code ?? 'TOO_FEW_GUARDIANS' });
    if (isWindingDown(collectWindingDown(windingDown, membership).keys(), membership))
      notices.push({ type: 'winding-down', federationId });
  } catch (error) {
    notices.push({ type: 'unchecked', federationId, code: codeOf(error) });
  }
  return notices;
}

/** The notices that need no request. */
async function storedNotices(
  state: DeviceState,
  wallets: readonly (FedimintWallet | WalletNotice)[],
  gone: readonly string[],
): Promise<WalletNotice[]> {
  const notices = wallets.flatMap((each, wallet): WalletNotice[] => {
    if ('type' in each) return [each];
    const held = findWalletBackup(state, each, gone);
    if (held === null) return findWalletBackup(state, each) === null ? [{ type: 'unprotected', wallet }] : [];
    const { federationId, backupId } = held.version;
    return isUpToDate(held)
      ? []
      : [
          {
            type: 'outdated',
            federationId,
            backupId,
            wallet,
            invites: held.added,
            needsPhrase: hasPhrase(held.version),
            ...(hasNameLock(held.version) && { isLockedByName: true }),
          },
        ];
  });
  const exposed = new Map(exposuresOf(state).map(({ backupId, federationId }) => [backupId, federationId]));
  for (const [backupId, federationId] of exposed) notices.push({ type: 'released', federationId, backupId });
  notices.push(...pendingActsOf(state).map(pendingNotice));
  for (const backup of state.backups.filter(({ endsAt }) => endsAt === undefined)) {
    const { federationId, backupId } = backup;
    if (!gone.includes(backupId) && (await mailOf(state, backup)) === null)
      notices.push({ type: 'no-warning', federationId, backupId, reason: 'no-address' });
  }
  return notices;
}
