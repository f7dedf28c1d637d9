/** The calls whose code loads on first use. Many apps make none of them, and none is needed to draw a first screen. */
import type { BackupId, FederationId, FedimintWallet } from '@wardkeep/protocol/internal';
import type { ClientContext } from './internal/context.js';
import type { GuardianOutcome } from './internal/rejections.js';
import type { PolicyChange } from './owner/change-policy.js';
import type { Consent } from './owner/changes/consent.js';
import type { ChangePreview } from './owner/changes/difference.js';
import type { RenewRequest } from './owner/changes/renew.js';
import type { EnrolmentResult } from './owner/enrolment/stage-and-commit.js';
import type { RehearsalRequest, RehearsalResult } from './owner/rehearse.js';
import type { BeneficiaryChange, BeneficiaryPreview } from './owner/life-events/change-beneficiaries.js';
import type { InheritanceRequest, PreparedInheritance } from './owner/life-events/leave-backup.js';
import type { MailCodeSent } from './owner/send-mail-code.js';
import type { ClaimJoined, JoinClaimInput } from './executor/join-claim.js';
import type { JoinStatusReport } from './executor/join-status.js';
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

/**
 * Compares a renewal with the newest version. It tests the memorable information with `rehearse`, so guardians mail
 * the owner, and another text costs one of the version's three rehearsal guesses. If the memorable information is among
 * the differences, have the owner type it twice.
 *
 * @example
 * ```ts
 * const { differences } = await previewRenewal(context, { backupId, identity, secrets, memorable });
 * ```
 * @throws InputError NOT_JOINED, NOT_ENROLLED, INPUT_INVALID, VAULT_SHARE_REPLACED; RefusedError OWNER_KEY_REPLACED
 * @throws ProtocolError as `normalizeIdentity` and `normalizeMemorable`
 */
export async function previewRenewal(context: ClientContext, request: RenewRequest): Promise<ChangePreview> {
  return (await onDemand()).previewRenewal(context, request);
}

/**
 * Replaces a backup with a new version that has new keys and shards, and optionally new secrets or memorable
 * information (docs/protocol/backups.md). This also repairs an under-replicated backup and completes the take-over of a
 * recovered one. The old version stays recoverable until the commit. Guardians then keep it for a time, and reinstate
 * it only if they override the owner key.
 *
 * The owner must have agreed to the differences. Without `consent` it makes the preview itself, and continues only if
 * nothing can be lost. An omitted label, policy, plan or warning address is kept, even if another of her devices set it.
 *
 * @example
 * ```ts
 * const request = { backupId, identity, secrets, memorable };
 * const { differences, consent } = await previewRenewal(context, request);
 * // Show the differences, and continue only if the owner agrees.
 * await renew(context, { ...request, consent });
 * ```
 * @throws InputError CHANGE_NOT_CONFIRMED, and as `previewRenewal` and `enrol`
 */
export async function renew(context: ClientContext, request: RenewRequest & Consent): Promise<EnrolmentResult> {
  return (await onDemand()).renew(context, request);
}

/**
 * Compares a change with the newest policy, even if another device of the owner signed it. Changes nothing.
 *
 * @example
 * ```ts
 * const { differences } = await previewPolicyChange(context, { backupId, paths: { recovery: {} }, plan: EMPTY_PLAN });
 * ```
 * @throws InputError NOT_JOINED, NOT_ENROLLED, BACKUP_DELETED; RefusedError OWNER_KEY_REPLACED
 */
export async function previewPolicyChange(context: ClientContext, change: PolicyChange): Promise<ChangePreview> {
  return (await onDemand()).previewPolicyChange(context, change);
}

/**
 * Replaces the policy and plan of a backup, if the owner has agreed to the differences.
 *
 * @example
 * ```ts
 * const change = { backupId, paths: { recovery: {} }, plan: EMPTY_PLAN };
 * const { differences, consent } = await previewPolicyChange(context, change);
 * // Show the differences, and continue only if the owner agrees.
 * await changePolicyChecked(context, { ...change, consent });
 * ```
 * @throws InputError CHANGE_NOT_CONFIRMED, and as `changePolicy`
 */
export async function changePolicyChecked(
  context: ClientContext,
  change: PolicyChange & Consent,
): Promise<readonly GuardianOutcome[]> {
  return (await onDemand()).changePolicyChecked(context, change);
}

/**
 * Tests whether the owner still knows a backup's memorable information, without a claim. Each version allows three wrong
 * guesses, which do not count against a recovery. An interrupted rehearsal can cost one. Guardians mail the owner,
 * and count it as a check-in.
 *
 * @example
 * ```ts
 * const { outcome } = await rehearse(context, { backupId, memorable: 'the lake where we met' });
 * if (outcome === 'wrong') console.log('Renew the backup while you still have the secret.');
 * ```
 * @throws InputError NOT_JOINED, NOT_ENROLLED, BACKUP_DELETED; ProtocolError as `normalizeMemorable`
 * @throws RefusedError such as OWNER_KEY_REPLACED, REHEARSALS_TOO_MANY or REHEARSAL_CONFLICT; TooFewGuardiansError
 */
export async function rehearse(context: ClientContext, request: RehearsalRequest): Promise<RehearsalResult> {
  return (await onDemand()).rehearse(context, request);
}

/**
 * Has a guardian mail a new code to the owner's warning address. Guardians are tried in turn until one sends it. The
 * code is stored on the device for {@link confirmMail}.
 *
 * @example
 * ```ts
 * const { address, guardian } = await sendMailCode(context, backupId);
 * console.log(guardian === null ? 'no guardian can send mail' : `code sent to ${address}`);
 * ```
 * @param federationId - optional if the device has joined only one
 * @throws InputError NOT_JOINED, NOT_ENROLLED; INPUT_INVALID if the owner gave no address
 */
export async function sendMailCode(
  context: ClientContext,
  backupId: BackupId,
  federationId?: FederationId,
): Promise<MailCodeSent> {
  return (await onDemand()).sendMailCode(context, backupId, federationId);
}

/**
 * Joins an inheritance claim as a further heir. Guardians verify each person who joins and compare the verification
 * words. A repeated call resends the same join, unless the guardians changed before accepting it; then a new join with
 * new words replaces it.
 *
 * @example
 * ```ts
 * const identity = { surname: 'Eriksson', givenNames: 'Lars', dateOfBirth: '2001-03-05' };
 * const { words } = await joinClaim(context, { claim: codeFromClaimant, identity });
 * ```
 * @throws InputError INPUT_INVALID for a malformed claim code; NOT_JOINED
 * @throws ProtocolError as `normalizeIdentity`; RefusedError such as CLAIM_NOT_FOUND, CLAIM_CLOSED, JOINS_FULL;
 *   TooFewGuardiansError
 */
export async function joinClaim(context: ClientContext, input: JoinClaimInput): Promise<ClaimJoined> {
  return (await onDemand()).joinClaim(context, input);
}

/**
 * Asks the guardians for the status of a claim that this device joined.
 *
 * @example
 * ```ts
 * const { status, joins } = await joinStatus(context);
 * console.log(`claim is ${status}; ${joins.length} joined`);
 * ```
 * @param claimId - defaults to the most recently joined claim
 * @throws InputError NOT_CLAIMED
 * @throws TooFewGuardiansError if no guardian responds; RefusedError if they agree on a rejection
 */
export async function joinStatus(context: ClientContext, claimId?: string): Promise<JoinStatusReport> {
  return (await onDemand()).joinStatus(context, claimId);
}
