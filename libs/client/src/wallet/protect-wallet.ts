/** Backs up a Fedimint wallet, and keeps that backup up to date (docs/adr/wallets.md). */
import { encodeBase64url, SecretBytes } from '@wardkeep/crypto/internal';
import {
  canonicalWallet,
  encodeFedimintWallet,
  FEDIMINT_WALLET_KIND,
  identityInputOf,
  parseInvite,
  type BackupSecret,
  federationIdField,
} from '@wardkeep/protocol/internal';
import { inviteCodeOf } from '../federation/fedimint-invite.js';
import {
  changeState,
  InputError,
  readState,
  type ClientContext,
  type DeviceState,
  type StoredBackup,
  type StoredEnrolment,
  openFederation,
} from '../core/index.js';
import { conditionsUnconfirmed } from '../owner/health/open-choice.js';
import { requireUndoubted } from '../owner/doubted.js';
import { enrol } from '../owner/enrol.js';
import { findCommitted } from '../owner/enrolment/find-committed.js';
import { isKeyReported } from '../owner/enrolment/refused-key.js';
import { isSameBackup } from '../owner/same-backup.js';
import { discardPending, withoutEnrolments } from '../owner/enrolment/stored-enrolment.js';
import { isRecent } from '../owner/finish-enrolments.js';
import { joinAndEnrol } from '../owner/join-and-enrol.js';
import { resumeEnrolment } from '../owner/resume-enrolment.js';
import { distinctLabel, toLabel } from '../owner/secret-label.js';
import { refreshFederation } from '../core/refresh-federation.js';
import { beginOperation } from '../core/spare-time.js';
import { findReasonToAsk, guardiansUnconfirmed, hasAgreed } from './guardian-warning.js';
import { findHeld, findWalletBackup, hasRecoveryPath, holdsSeed } from './held-wallet.js';
import { inTurn } from './in-turn.js';
import { fetchWalletBackup, formerSettings, requireConsent } from './kept-backup.js';
import type { ProtectedWallet, ProtectWalletRequest } from './protection.js';
import { correctContact, withContact } from './owner-contact.js';
import { requireQuiet, updateByName } from './update-by-name.js';
import { renewedElsewhere, updateWallet, wouldLose } from './update-wallet.js';
import { hasNameLock } from '../owner/version-locks.js';
import { lacksSpare } from '../owner/enrolment/spare.js';

/**
 * Backs up a Fedimint wallet. Call it whenever the wallet has joined a federation, and again after a failure. If it
 * succeeds, guardians have confirmed that they hold this wallet for this device, and any `memorable` that was given opens it.
 *
 * The first call enrols, with `lock: 'name'` or with memorable information, which the user types twice. Later calls update
 * that backup with the same lock, guardians, conditions and heirs. They rehearse any memorable information, which mails her.
 * Without `consent`, an update by name is signed as unattended, and is no sign of life. Another mnemonic, app or wallet number
 * gets a backup of its own.
 *
 * @example
 * ```ts
 * const wallet = { mnemonic, invites: ['fed1…'], app: 'Harbour Wallet', walletNumber: 0 };
 * const contact = '+254 712 345678';
 * await protectWallet(context, { wallet, invite: consensusMeta, identity, contact, lock: 'name', isNewSeed: true });
 * ```
 * @throws InputError GUARDIANS_UNCONFIRMED until she has agreed to `fetchGuardianWarning`; GROUND_MISSING, UPDATE_PUT_OFF
 * @throws InputError SEED_DOUBTED for a mnemonic that `restoreWallet` returned as `doubted`
 * @throws WrongMemorableError with the rehearsals left; InputError MEMORABLE_MISSING, MEMORABLE_UNCONFIRMED,
 *   PHRASE_UNCONFIRMED; CONDITIONS_UNCONFIRMED after a restore, until `chooseConditions`
 * @throws ClaimOpenError until she has answered each open claim
 * @throws InputError INVITES_DROPPED; CHANGE_NOT_CONFIRMED if the backup could lose anything else, or has another `contact`
 *   and the request lacks `changesContact`; INPUT_INVALID
 * @throws RefusedError OWNER_KEY_REPLACED; InputError BACKUP_DELETED, BACKUP_NOT_FOUND: see `insteadOf`
 * @throws RefusedError OWNER_KEY_OVERRIDDEN if this device's key is reported stolen; nothing has changed. See `mayMakeNewKey`
 * @throws ProtocolError FEDIMINT_WALLET_INVALID; as `joinAndEnrol` and `rehearse`
 */
export function protectWallet(context: ClientContext, request: ProtectWalletRequest): Promise<ProtectedWallet> {
  return inTurn(context.store, () => protectInTurn(context, request));
}

/** As {@link protectWallet}, for a caller that holds the lock of this store. */
export async function protectInTurn(context: ClientContext, request: ProtectWalletRequest): Promise<ProtectedWallet> {
  context = await beginOperation(context);
  if (request.lock !== undefined && ((request.lock as unknown) !== 'name' || typeof request.memorable === 'string'))
    throw new InputError('INPUT_INVALID', "lock must be 'name', and takes no memorable information");
  const wallet = canonicalWallet(request.wallet);
  const encoded = encodeFedimintWallet(wallet);
  const secret = { label: 'Fedimint wallet', kind: FEDIMINT_WALLET_KIND, bytes: SecretBytes.from(encoded) };
  encoded.fill(0);
  const result = await protectWithAnyKey(context, { ...request, wallet }, secret).finally(() => secret.bytes.wipe());
  return withSpareState(context, result);
}

async function withSpareState(context: ClientContext, result: ProtectedWallet): Promise<ProtectedWallet> {
  const { membership } = await openFederation(context, result.federationId);
  const stored = (await readState(context)).backups.find((each) => isSameBackup(each, result));
  return stored !== undefined && lacksSpare(stored, membership) ? { ...result, hasNoSpare: true } : result;
}

/** A reported key can neither update its backup nor finish a pending one, so the wallet gets a new backup. */
async function protectWithAnyKey(
  context: ClientContext,
  request: ProtectWalletRequest,
  secret: BackupSecret,
): Promise<ProtectedWallet> {
  try {
    return await protect(context, request, secret);
  } catch (error) {
    if (!isKeyReported(error) || request.mayMakeNewKey !== true) throw error;
    return enrolWallet(context, request, secret, findWalletBackup(await readState(context), request.wallet)?.version);
  }
}

async function protect(
  context: ClientContext,
  request: ProtectWalletRequest,
  secret: BackupSecret,
): Promise<ProtectedWallet> {
  const state = await readState(context);
  for (const backup of state.backups) if (backup.doubt && holdsSeed(backup, request.wallet)) requireUndoubted(backup);
  const first = await fetchWalletBackup(context, request.wallet);
  const before = first.held?.version;
  if (before !== undefined) requireSameLock(before, request);
  const isResumedOnly = request.memorable === undefined && request.lock === undefined;
  const pending =
    before === undefined
      ? // An uncommitted first attempt may be under other words or another name than the user has typed now.
        firstAttempts(state, request).findLast(({ commit }) => commit !== null || isResumedOnly)
      : state.enrolments.find((each) => isSameBackup(each, before));
  if (pending !== undefined) await resume(context, pending, request, before);
  const found = pending === undefined ? first : await fetchWalletBackup(context, request.wallet);
  if (found.held === null) {
    if (found.gone !== null) requireConsent(found.gone, request);
    return enrolWallet(context, request, secret, found.gone?.stored);
  }
  if (found.isReplaced) throw renewedElsewhere();
  if (found.hasConditionsToChoose) throw conditionsUnconfirmed();
  requireSameLock(found.held.version, request);
  // This comes first, because an update may be put off for a week.
  const isCorrected = await correctContact(context, found.held.version, request);
  const held = (isCorrected ? findWalletBackup(await readState(context), request.wallet) : null) ?? found.held;
  const update = hasNameLock(held.version) ? updateByName : updateWallet;
  const { backupId, backupVersion } = (await update(context, held, request, secret)) ?? held.version;
  const status =
    before === undefined
      ? 'enrolled'
      : backupVersion === before.backupVersion && !isCorrected
        ? 'unchanged'
        : 'updated';
  return { status, federationId: held.version.federationId, backupId, backupVersion };
}

/** A success would tell her that she has nothing to remember, or that a sentence protects her, when that is not so. */
function requireSameLock(version: StoredBackup, { lock, memorable }: ProtectWalletRequest): void {
  if (hasNameLock(version) && typeof memorable === 'string')
    throw wouldLose('it is locked by her name, and a sentence protects only a new seed');
  if (!hasNameLock(version) && lock === 'name') throw wouldLose('it has a sentence, which only renew can drop');
}

/** The pending first backups of the wallet, oldest first. */
const firstAttempts = ({ enrolments, backups }: DeviceState, { wallet }: ProtectWalletRequest): StoredEnrolment[] =>
  enrolments.filter(
    (each) =>
      hasRecoveryPath(each) && findHeld([each], wallet) !== null && !backups.some((old) => isSameBackup(old, each)),
  );

/** Leaves a version that can no longer be committed, for the next one to replace. */
async function resume(
  context: ClientContext,
  pending: StoredEnrolment,
  request: ProtectWalletRequest,
  replaced: StoredBackup | undefined,
): Promise<void> {
  if (findHeld([pending], request.wallet) === null)
    throw new InputError('CHANGE_NOT_CONFIRMED', 'a pending renewal replaces this wallet: resume or drop it first');
  const isUnattended = hasNameLock(replaced ?? pending) && !hasAgreed(context, pending.federationId, request);
  if (isUnattended && replaced !== undefined) requireQuiet(await readState(context), replaced);
  try {
    if (isRecent(pending, context.clock.now()))
      await resumeEnrolment(context, pending.backupId, { ...request, isUnattended });
    else await findCommitted(context, await refreshFederation(context, pending.federationId), pending);
  } catch (error) {
    if (!(error instanceof InputError && error.code === 'ENROLMENT_OUTDATED')) throw error;
  }
}

async function enrolWallet(
  context: ClientContext,
  request: ProtectWalletRequest,
  secret: BackupSecret,
  former: StoredBackup | undefined,
): Promise<ProtectedWallet> {
  const {
    wallet,
    invite,
    lock,
    otherSecrets = [],
    phrase,
    mayDropInvites,
    insteadOf,
    consent,
    changesContact,
    ...settings
  } = request;
  const memorable = lock === 'name' ? undefined : request.memorable;
  // `enrol` takes null, which a cancelled prompt returns, for a will.
  if (typeof memorable !== 'string' && lock !== 'name')
    throw new InputError('MEMORABLE_MISSING', "a first backup needs memorable information, or lock: 'name'");
  const identity = request.identity ?? (former?.identity && identityInputOf(former.identity));
  const federationId =
    invite === undefined
      ? former?.federationId
      : federationIdField.parse(encodeBase64url(parseInvite(inviteCodeOf(invite)).federationId));
  if (federationId === undefined || identity === undefined)
    throw new InputError('INPUT_INVALID', 'this wallet has no backup yet: give an invite and an identity');
  const state = await readState(context);
  if (lock === 'name' && findReasonToAsk(state, request) !== null && !hasAgreed(context, federationId, request))
    throw guardiansUnconfirmed();
  const earlier = new Set(firstAttempts(state, request).map(({ backupId }) => backupId));
  const known = state.backups.map(({ backupId }) => backupId);
  const taken = state.backups.map((each) => each.label);
  const label = settings.label ?? distinctLabel(toLabel(wallet.app), taken);
  const kept = former && (await formerSettings(context, former, request));
  const reach = await withContact(context, { ...request, ...kept }, request.contact, federationId);
  const options = {
    ...settings,
    ...kept,
    ...reach,
    lock,
    label,
    remembersName: true,
    secrets: [secret, ...otherSecrets],
  };
  try {
    const { backupId, backupVersion } = await (invite === undefined
      ? enrol(context, { ...options, federationId, identity, memorable })
      : joinAndEnrol(context, invite, secret, identity, memorable, options));
    if (former !== undefined) await discardPending(context, former);
    return { status: 'enrolled', federationId, backupId, backupVersion };
  } finally {
    // Earlier attempts go only once this one is stored.
    if (earlier.size > 0)
      await changeState(context, (now) => {
        const next = withoutEnrolments(now, ({ backupId }) => earlier.has(backupId));
        return firstAttempts(next, request).length > 0 || findWalletBackup(next, wallet, known) !== null ? next : now;
      });
  }
}
