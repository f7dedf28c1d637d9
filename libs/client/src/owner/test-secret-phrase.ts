/** Lets the owner test a secret phrase against a backup without storing the phrase. */
import { cryptoReady, decodeBase64url } from '@wardkeep/crypto/internal';
import {
  normalizeMemorable,
  parseEnvelopeOf,
  planKeyOf,
  type BackupId,
  type FederationId,
  suiteOfManifest,
} from '@wardkeep/protocol/internal';
import type { ClientContext } from '../core/index.js';
import { textsToTry } from '../secrets/secret-phrase.js';
import { fetchLatestVersion, withNewest } from './enrolment/latest-version.js';
import { openOwnBackup } from './owner-statement.js';
import { matchesCheckedSalt } from './phrase-check.js';
import { isUnopenedWill } from './unopened-will.js';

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
  const path = parseEnvelopeOf(newest.manifest, 'manifest').body.header.paths.inheritance;
  if (path?.unlock !== 'phrase') return 'unknown';
  if (isUnopenedWill(newest)) return 'unknown';
  const phrases = textsToTry(path.unlock, test.phrase).map(normalizeMemorable);
  const planKey = planKeyOf(owner.key, backupId, suiteOfManifest(newest.manifest));
  // Between a recovery and the renewal, the version still has the former owner's plan key.
  const keys = [planKey, stored.bundlePlanKey].filter((key) => key !== undefined);
  try {
    for (const phrase of phrases) {
      const matches = await matchesCheckedSalt(decodeBase64url(path.salt), keys, phrase);
      if (matches === null) return 'unknown';
      if (matches) return 'match';
    }
    return 'mismatch';
  } finally {
    for (const secret of [...phrases, planKey]) secret.wipe();
  }
}
