/**
 * Lets the owner test a secret phrase against a backup without storing the phrase (ADR 40).
 *
 * The inheritance path's salt is `nonce ‖ marker ‖ tag`. Without the plan key, it cannot be told from random bytes.
 */
import {
  concatBytes,
  cryptoReady,
  decodeBase64url,
  hkdfSha512,
  utf8,
  type Rng,
  type SecretBytes,
} from '@wardkeep/crypto';
import {
  normalizeMemorable,
  parseEnvelopeOf,
  planKeyOf,
  stretchMemorable,
  wipeStretched,
  type BackupId,
  type FederationId,
} from '@wardkeep/protocol';
import type { ClientContext } from '../internal/index.js';
import { findBundlePlanKey } from './bundle-plan-key.js';
import { fetchLatestVersion, withNewest } from './enrolment/latest-version.js';
import { openOwnBackup } from './owner-statement.js';

const NONCE_BYTES = 8;
/** Tells a salt with a check from a random one. */
const MARKER_BYTES = 6;
/** Short on purpose: it misses one mistake in 65,536, but leaves a thief of the device many false candidates. */
const TAG_BYTES = 2;
const ARGON2_SALT_BYTES = 16;

const isSame = (a: Uint8Array, b: Uint8Array): boolean =>
  a.length === b.length && a.every((byte, at) => byte === b[at]);

/** Derives the marker of a salt that contains a check of the secret phrase. */
const markerOf = (planKey: SecretBytes, nonce: Uint8Array): Uint8Array =>
  hkdfSha512(planKey.reveal(), nonce, utf8('wardkeep/1/phrase-check-marker'), MARKER_BYTES);

/** Derives the Argon2id salt of the secret phrase's check, which is slow so that it is no shortcut for a search. */
async function tagOf(planKey: SecretBytes, nonce: Uint8Array, phrase: SecretBytes): Promise<Uint8Array> {
  const salt = hkdfSha512(planKey.reveal(), nonce, utf8('wardkeep/1/phrase-check-salt'), ARGON2_SALT_BYTES);
  const stretched = await stretchMemorable(phrase, salt);
  const tag = Uint8Array.from(stretched.seed.reveal().subarray(0, TAG_BYTES));
  wipeStretched(stretched);
  return tag;
}

/** @param phrase - normalised */
export async function buildCheckedSalt(planKey: SecretBytes, phrase: SecretBytes, rng: Rng): Promise<Uint8Array> {
  const nonce = rng.bytes(NONCE_BYTES);
  return concatBytes(nonce, markerOf(planKey, nonce), await tagOf(planKey, nonce, phrase));
}

/** Input to {@link testSecretPhrase}. */
export interface SecretPhraseTest {
  readonly backupId: BackupId;
  /** The phrase as typed. */
  readonly phrase: string;
  /** Optional if the device has joined only one federation. */
  readonly federationId?: FederationId | undefined;
}

/** `unknown` means that the backup has no phrase, or that an earlier release made its newest version. */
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
  const salt = decodeBase64url(path.salt);
  const nonce = salt.subarray(0, NONCE_BYTES);
  const marker = salt.subarray(NONCE_BYTES, -TAG_BYTES);
  const phrase = normalizeMemorable(test.phrase);
  // Between a recovery and the renewal, the version still has the former owner's plan key.
  const keys = [planKeyOf(owner.key, backupId), await findBundlePlanKey(stored, owner)].filter((key) => key !== null);
  try {
    const planKey = keys.find((key) => isSame(markerOf(key, nonce), marker));
    if (planKey === undefined) return 'unknown';
    return isSame(await tagOf(planKey, nonce, phrase), salt.subarray(-TAG_BYTES)) ? 'match' : 'mismatch';
  } finally {
    for (const secret of [phrase, ...keys]) secret.wipe();
  }
}
