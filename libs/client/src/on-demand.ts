/** The calls whose code loads on first use. Many apps make none of them, and none is needed to draw a first screen. */
import type { FedimintWallet } from '@wardkeep/protocol/internal';
import type { ClientContext } from './internal/context.js';
import type { BeneficiaryChange, BeneficiaryPreview } from './owner/life-events/change-beneficiaries.js';
import type { InheritanceRequest, PreparedInheritance } from './owner/life-events/leave-backup.js';
import type { WalletNotice } from './wallet/notices.js';
import type { ProtectWalletRequest, ProtectedWallet } from './wallet/protection.js';
import type { RestoreWalletRequest, WalletRestore } from './wallet/restoration.js';
import type * as Loaded from './on-demand-chunk.js';

export const onDemand = (): Promise<typeof Loaded> => import('./on-demand-chunk.js');

/**
 * Prepares a policy with other beneficiaries, and says when it would take effect. Changes nothing.
 *
 * @example
 * ```ts
 * const { effects, change, consent } = await previewBeneficiaryChange(context, { backupId, add: [{ identity: sister }] });
 * // Show the effects, and continue only if the owner agrees.
 * await changePolicyChecked(context, { ...change, consent });
 * ```
 * @throws InputError INPUT_INVALID if the people do not fit the present list, or if too few would remain
 * @throws InputError NOT_JOINED, NOT_ENROLLED; ProtocolError as `normalizeIdentity`
 */
export async function previewBeneficiaryChange(
  context: ClientContext,
  request: BeneficiaryChange,
): Promise<BeneficiaryPreview> {
  return (await onDemand()).previewBeneficiaryChange(context, request);
}

/**
 * Prepares the renewal that leaves a backup to someone. If the same people inherit other items, it takes the conditions of
 * the oldest, and needs their phrase. The backup keeps its warning address and notes. Changes nothing.
 *
 * @example
 * ```ts
 * const left = await prepareInheritance(context, { backupId, beneficiaries: [{ identity: sister }], phrase });
 * const request = { backupId, identity, secrets, memorable, ...left };
 * const { differences, consent } = await previewRenewal(context, request);
 * // Show the differences, and continue only if the owner agrees.
 * await renew(context, { ...request, consent });
 * ```
 * @throws InputError INPUT_INVALID if the backup has heirs, or the beneficiaries have another phrase
 * @throws InputError NOT_JOINED, NOT_ENROLLED; ProtocolError as `normalizeIdentity`
 */
export async function prepareInheritance(
  context: ClientContext,
  request: InheritanceRequest,
): Promise<PreparedInheritance> {
  return (await onDemand()).prepareInheritance(context, request);
}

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
 * @throws InputError STATE_MALFORMED, STATE_UNSUPPORTED
 */
export async function checkWallets(
  context: ClientContext,
  wallets: readonly FedimintWallet[],
): Promise<readonly WalletNotice[]> {
  return (await onDemand()).checkWallets(context, wallets);
}

/**
 * Backs up a Fedimint wallet. Call it whenever the wallet has joined a federation, and again after a failure. If it
 * succeeds, guardians have confirmed that they hold this wallet for this device, and any `memorable` that was given opens it.
 *
 * The first call enrols, so have the user type the memorable information twice. Later calls rehearse it, which mails
 * her, and then update that backup with the same guardians, conditions and heirs. Another mnemonic, app or wallet number
 * gets a backup of its own.
 *
 * @example
 * ```ts
 * const wallet = { mnemonic, invites: ['fed1…'], app: 'Harbour Wallet', walletNumber: 0 };
 * await protectWallet(context, { wallet, invite: consensusMeta, identity, memorable, mail: 'anna@example.org' });
 * ```
 * @throws WrongMemorableError with the rehearsals left; InputError MEMORABLE_MISSING, MEMORABLE_UNCONFIRMED,
 *   PHRASE_UNCONFIRMED; CONDITIONS_UNCONFIRMED after a restore, until `chooseConditions`
 * @throws InputError INVITES_DROPPED; CHANGE_NOT_CONFIRMED if the backup could lose anything else; INPUT_INVALID
 * @throws RefusedError OWNER_KEY_REPLACED; InputError BACKUP_DELETED, BACKUP_NOT_FOUND: see `insteadOf`
 * @throws ProtocolError FEDIMINT_WALLET_INVALID; as `joinAndEnrol` and `rehearse`
 */
export async function protectWallet(context: ClientContext, request: ProtectWalletRequest): Promise<ProtectedWallet> {
  return (await onDemand()).protectWallet(context, request);
}

/**
 * Opens or continues the user's claim, and returns what to show. Call it until the status is `restored`, also after a
 * restart. Once the claim is ready and `memorable` is given, it opens her backups as `restoreBackups` does. It takes over
 * this app's, and another app's only with `takesOver`.
 *
 * It returns a wallet again until `checkWallets` is given that wallet or `finishRecovery` is called, so nothing is lost
 * if the app dies before it has saved the mnemonic.
 *
 * @example
 * ```ts
 * const step = await restoreWallet(context, { app: 'Harbour Wallet', invite, identity, memorable });
 * if (step.status === 'waiting') console.log(`read these words to each guardian: ${step.words.join(' ')}`);
 * if (step.status === 'restored') console.log(`${step.wallets.length} wallets`);
 * ```
 * @throws InputError NOT_CLAIMED if there is no claim to continue, and no identity to open one; INPUT_INVALID
 * @throws WrongMemorableError; as `join`, `openClaim`, `claimStatus` and `recover`
 */
export async function restoreWallet(context: ClientContext, request: RestoreWalletRequest): Promise<WalletRestore> {
  return (await onDemand()).restoreWallet(context, request);
}
