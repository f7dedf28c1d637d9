/** Renews a wallet's backup, once it is certain that the new version has the same words and loses nothing. */
import { encodeBase64url, SecretBytes, utf8, type SigningKey } from '@wardkeep/crypto/internal';
import {
  FEDIMINT_WALLET_KIND,
  identityInputOf,
  usualFedimintInvites,
  type BackupSecret,
  type IdentityInput,
} from '@wardkeep/protocol/internal';
import {
  InputError,
  readState,
  WrongMemorableError,
  type ClientContext,
  type JoinedFederation,
  type StoredBackup,
} from '../core/index.js';
import { compareSecrets } from '../owner/changes/compare-secrets.js';
import { describeSecrets, identityCheckOf } from '../owner/changes/contents.js';
import type { Difference } from '../owner/changes/difference.js';
import { requireSoundChanges } from '../owner/enrolment/require-sound.js';
import { lookupIdOf } from '../owner/enrolment/seal-version.js';
import { isSameBackup } from '../owner/same-backup.js';
import type { EnrolmentResult } from '../owner/enrolment/stage-and-commit.js';
import { fetchPolicy } from '../owner/fetch-policy.js';
import { openOwnBackup } from '../owner/owner-statement.js';
import { rehearseWith } from '../owner/rehearse.js';
import { commitRenewal } from '../owner/changes/commit-renewal.js';
import { testSecretPhrase } from '../owner/test-secret-phrase.js';
import { hasPhrase, pathsOfVersion } from '../owner/version-locks.js';
import { isInviteNote, isUpToDate, type HeldWallet } from './held-wallet.js';
import { byFederation, factsOf } from '../secrets/fedimint/invite-summary.js';
import type { ProtectWalletRequest } from './protection.js';

export const wouldLose = (reason: string): InputError =>
  new InputError('CHANGE_NOT_CONFIRMED', `the backup was not updated: ${reason}`);

export const renewedElsewhere = (): InputError =>
  wouldLose('another device has renewed it, so this one does not know what it holds');

const LOSSES = {
  federation: 'the backup may hold a federation or api secret that the wallet lacks: add its invite, or allow its loss',
  guardians: 'the backup names more guardians of a federation than the wallet: add their invites, or allow their loss',
};
export const invitesDropped = (loss: keyof typeof LOSSES): InputError =>
  new InputError('INVITES_DROPPED', LOSSES[loss]);

/** @returns null if the backup needs no new version */
export async function updateWallet(
  context: ClientContext,
  held: HeldWallet,
  request: ProtectWalletRequest,
  secret: BackupSecret,
): Promise<EnrolmentResult | null> {
  const { version: stored } = held;
  const { federationId, backupId } = stored;
  const { memorable, minReceipts, otherSecrets = [] } = request;
  const { enrolments } = await readState(context);
  const { federation } = await openOwnBackup(context, backupId, federationId);
  const isCurrent = isUpToDate(held) && !enrolments.some((each) => isSameBackup(each, stored));
  if (isCurrent && otherSecrets.length === 0) {
    // She may be correcting her name, which must not look like a success.
    if (request.identity !== undefined) await confirmIdentity(context, federation, stored, request);
    if (typeof memorable === 'string') await confirmMemorable(context, stored, { memorable });
    return null;
  }
  const hasOwnKind = held.secret.kind === FEDIMINT_WALLET_KIND;
  if (hasOwnKind && held.loses !== 'nothing' && request.mayDropInvites !== true) throw invitesDropped(held.loses);
  if (typeof memorable !== 'string')
    throw new InputError('MEMORABLE_MISSING', 'updating the backup needs its memorable information');
  // These fail without costing a rehearsal.
  const identity = await confirmIdentity(context, federation, stored, request);
  const phrase = await confirmPhrase(context, stored, request);
  const claimKey = await confirmMemorable(context, stored, { memorable, isForSaving: true });
  const differences = await compareOthers(held, request, claimKey);
  if (differences.some(({ change }) => change !== 'added'))
    throw wouldLose('give its other secrets again, unchanged, as otherSecrets');
  if (isCurrent && differences.length === 0) return null;
  const secrets = [{ ...secret, label: held.secret.label }, ...otherSecrets];
  const renewal = { federationId, backupId, identity, memorable, secrets, minReceipts, remembersName: true };
  if (phrase === null) return commitRenewal(context, renewal);
  const { inheritance: policy } = (await fetchPolicy(context, backupId, federationId)).paths;
  // The default would leave the backup to anyone with the phrase.
  if (policy === undefined) throw wouldLose('guardians reported no conditions for heirs');
  return commitRenewal(context, { ...renewal, inheritance: { phrase, policy } });
}

/** @returns the claim key of the stored version */
async function confirmMemorable(
  context: ClientContext,
  stored: StoredBackup,
  given: { readonly memorable: string; readonly isForSaving?: true },
): Promise<SigningKey> {
  const { backupId, federationId } = stored;
  const keys: SigningKey[] = [];
  const result = await rehearseWith(context, { backupId, federationId, ...given }, (key) => keys.push(key));
  if (result.outcome === 'wrong') throw new WrongMemorableError(result.guessesLeft);
  const [key] = keys;
  if (key === undefined)
    throw new InputError('MEMORABLE_UNCONFIRMED', `the memorable information cannot be rehearsed: ${result.outcome}`);
  if (encodeBase64url(key.publicKey) !== pathsOfVersion(stored).recovery?.claimKey) throw renewedElsewhere();
  return key;
}

export async function confirmIdentity(
  context: ClientContext,
  federation: JoinedFederation,
  stored: StoredBackup,
  request: ProtectWalletRequest,
): Promise<IdentityInput> {
  const identity = request.identity ?? (stored.identity && identityInputOf(stored.identity));
  if (identity === undefined)
    throw new InputError('INPUT_INVALID', 'this device does not remember the name of the backup: give the identity');
  const lookupId = await lookupIdOf(identity, federation, context.clock.now());
  if (identityCheckOf(stored.backupId, lookupId) !== stored.contents?.identity)
    throw wouldLose('it is under another name or date of birth');
  return identity;
}

/** @returns null if the backup has no phrase for heirs */
async function confirmPhrase(
  context: ClientContext,
  stored: StoredBackup,
  { phrase }: ProtectWalletRequest,
): Promise<string | null> {
  if (!hasPhrase(stored)) return null;
  const { backupId, federationId } = stored;
  if (phrase && (await testSecretPhrase(context, { backupId, federationId, phrase })) === 'match') return phrase;
  throw new InputError('PHRASE_UNCONFIRMED', 'this backup has a phrase for heirs: give the same phrase again');
}

/** Compares the secrets besides the wallet. The invites that a seed had as notes move into the wallet's secret. */
async function compareOthers(
  { version: { backupId }, secret, others }: HeldWallet,
  { wallet, otherSecrets = [], mayDropInvites }: ProtectWalletRequest,
  claimKey: SigningKey,
): Promise<Difference[]> {
  const given = await describeSecrets(backupId, otherSecrets, claimKey);
  await requireSoundChanges(otherSecrets, given, others);
  if (secret.kind === FEDIMINT_WALLET_KIND) return compareSecrets(others, given, 'not-recorded');
  const groups = byFederation(wallet.invites.map(factsOf));
  const usual = new Set(groups.flatMap((group) => usualFedimintInvites(group.map(({ code }) => code)).flat()));
  // QR codes are often in upper case.
  const texts = [...usual].flatMap((invite) => [invite, invite.toUpperCase()]);
  const notes = texts.map((text) => ({ label: '', kind: 'note', bytes: SecretBytes.from(utf8(text)) }));
  const moved = new Set((await describeSecrets(backupId, notes, claimKey)).map(({ keyedCheck }) => keyedCheck));
  const left = others.filter(({ keyedCheck }) => !moved.has(keyedCheck));
  if (left.some(isInviteNote) && mayDropInvites !== true) throw invitesDropped('federation');
  const kept = left.filter((each) => !isInviteNote(each));
  return compareSecrets(kept, given, 'not-recorded');
}
