/** Asks the guardians which of a wallet's backups is still this device's. */
import { findOwnerMail, parseEnvelopeOf, type BackupId, type FedimintWallet } from '@wardkeep/protocol/internal';
import { InputError, quorumError, readState, type ClientContext, type StoredBackup } from '../core/index.js';
import { requireStillOwn, type Standing } from '../owner/health/standing.js';
import { fetchBackupReport, withNewest } from '../owner/enrolment/latest-version.js';
import { openOwnBackup } from '../owner/owner-statement.js';
import { readPolicy } from '../owner/read-policy.js';
import { findWalletBackup, type HeldWallet } from './held-wallet.js';
import type { ProtectWalletRequest } from './protection.js';

/** A backup that is deleted, taken over or lost. */
interface GoneBackup {
  readonly stored: StoredBackup;
  readonly standing: Standing;
}

type WalletBackup =
  /** `isReplaced`: another device has renewed it. */
  | { readonly held: HeldWallet; readonly isReplaced: boolean; readonly hasConditionsToChoose: boolean }
  /** `gone` is the wallet's last backup, if it had one. */
  | { readonly held: null; readonly gone: GoneBackup | null };

/** @throws TooFewGuardiansError, RefusedError if the responses do not tell */
export async function fetchWalletBackup(
  context: ClientContext,
  wallet: FedimintWallet,
  except: readonly BackupId[] = [],
): Promise<WalletBackup> {
  const held = findWalletBackup(await readState(context), wallet, except);
  if (held === null) return { held, gone: null };
  const { federation, owner, stored } = await openOwnBackup(context, held.version.backupId, held.version.federationId);
  const { latest, standing, outcomes } = await fetchBackupReport(context, federation, owner, stored);
  if (standing.status === 'kept')
    return {
      held,
      isReplaced: withNewest(stored, latest).manifest !== stored.manifest,
      hasConditionsToChoose: Boolean(latest?.choice),
    };
  // An earlier backup, whose guardians may have closed since, must not keep her from making a new one.
  if (standing.status === 'unknown' && except.length === 0) {
    const { recoverThreshold, guardians } = federation.config.size;
    const isHeard = outcomes.filter(({ kind }) => kind === 'ok').length >= recoverThreshold;
    throw quorumError('check-up', isHeard ? guardians : recoverThreshold, outcomes);
  }
  const earlier = await fetchWalletBackup(context, wallet, [...except, stored.backupId]);
  return earlier.held === null ? { held: null, gone: { stored, standing } } : earlier;
}

/** @throws RefusedError OWNER_KEY_REPLACED; InputError BACKUP_DELETED, BACKUP_NOT_FOUND */
export function requireConsent({ stored, standing }: GoneBackup, { insteadOf }: ProtectWalletRequest): void {
  if (insteadOf === stored.backupId) return;
  requireStillOwn(standing, stored);
  throw new InputError(
    'BACKUP_NOT_FOUND',
    'guardians no longer hold this backup: renew it, or enrol anew with insteadOf',
  );
}

/** Her recovery conditions and ways to reach her as this device last set them. The guardians' may be a thief's. */
export async function formerSettings(
  context: ClientContext,
  { backupId, federationId, ownerKey, policy: signed }: StoredBackup,
  request: ProtectWalletRequest,
): Promise<Pick<ProtectWalletRequest, 'policy' | 'contact' | 'mail' | 'language'>> {
  // She has not confirmed the conditions of a restore.
  if (parseEnvelopeOf(signed, 'policy').body.signer.key !== ownerKey) return {};
  const { paths, plan } = await readPolicy(context, backupId, federationId);
  const policy = request.policy ?? paths.recovery;
  const mail = request.mail ?? (request.plan && findOwnerMail(request.plan)) ?? (plan && findOwnerMail(plan));
  const { contact, language } = (request.plan ?? plan)?.owner ?? {};
  return { policy, contact, mail: mail ?? undefined, language: request.language ?? language };
}
