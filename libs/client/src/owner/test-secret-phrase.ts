/** Lets the owner test a secret phrase against a backup without storing the phrase. */
import { cryptoReady, decodeBase64url, type SecretBytes } from '@wardkeep/crypto/internal';
import {
  normalizeMemorable,
  planKeyOf,
  type BackupId,
  type FederationId,
  suiteOfManifest,
} from '@wardkeep/protocol/internal';
import type { ClientContext, StoredBackup } from '../core/index.js';
import { textsToTry } from '../secrets/secret-phrase.js';
import { fetchLatestVersion, withNewest } from './enrolment/latest-version.js';
import type { DeviceOwnerKey } from './owner-key.js';
import { openOwnBackup } from './owner-statement.js';
import { matchesCheckedSalt } from './phrase-check.js';
import { isUnopenedWill } from './unopened-will.js';
import { hasPhrase, pathsOfVersion } from './version-locks.js';

/** Input to {@link testSecretPhrase}. */
export interface SecretPhraseTest {
  readonly backupId: BackupId;
  /** The phrase as typed. */
  readonly phrase: string;
  /** Optional if the device has joined only one federation. */
  readonly federationId?: FederationId | undefined;
}

/** `unknown` means that the backup has no phrase, is a recovered will that is not renewed yet, or that the salt of its newest version holds no check of the phrase. */
export type SecretPhraseMatch = 'match' | 'mismatch' | 'unknown';

/**
 * Tests whether a phrase is the one that opens an own backup for heirs. Use it before giving another backup the same
 * phrase. The phrase stays on the device, and no guess is spent.
 *
 * @example
 * ```ts
 * if ((await testSecretPhrase(context, { backupId, phrase })) === 'mismatch') throw new Error('not the same phrase');
 * ```
 * @throws InputError NOT_JOINED, NOT_ENROLLED; ProtocolError as `normalizeMemorable`
 */
export async function testSecretPhrase(context: ClientContext, test: SecretPhraseTest): Promise<SecretPhraseMatch> {
  await cryptoReady();
  const { backupId } = test;
  const { federation, stored, owner } = await openOwnBackup(context, backupId, test.federationId);
  // Another device of the owner may have changed the phrase.
  const newest = withNewest(stored, await fetchLatestVersion(context, federation, owner, backupId));
  if (!hasPhrase(newest)) return 'unknown';
  const phrases = textsToTry('phrase', test.phrase).map(normalizeMemorable);
  try {
    for (const phrase of phrases) {
      const match = await matchPhrase(newest, owner, phrase);
      if (match !== 'mismatch') return match;
    }
    return 'mismatch';
  } finally {
    for (const phrase of phrases) phrase.wipe();
  }
}

/**
 * Tests a phrase against a stored version. Makes no request, and takes one call of Argon2id.
 *
 * @param phrase - normalised
 */
export async function matchPhrase(
  stored: StoredBackup,
  owner: DeviceOwnerKey,
  phrase: SecretBytes,
): Promise<SecretPhraseMatch> {
  const path = pathsOfVersion(stored).inheritance;
  if (path?.unlock !== 'phrase' || isUnopenedWill(stored)) return 'unknown';
  const planKey = planKeyOf(owner.key, stored.backupId, suiteOfManifest(stored.manifest));
  // Between a recovery and the renewal, the version still has the former owner's plan key.
  const keys = [planKey, stored.bundlePlanKey].filter((key) => key !== undefined);
  const matches = await matchesCheckedSalt(decodeBase64url(path.salt), keys, phrase).finally(() => planKey.wipe());
  if (matches === null) return 'unknown';
  return matches ? 'match' : 'mismatch';
}
