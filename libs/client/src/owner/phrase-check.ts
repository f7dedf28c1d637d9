/**
 * A check of the secret phrase, hidden in the inheritance path's salt (docs/adr/claims.md).
 *
 * The salt is `nonce ‖ marker ‖ tag`. Without the plan key, it cannot be told from any other salt.
 */
import { concatBytes, equalBytes, hkdfSha512, utf8, type Rng, type SecretBytes } from '@wardkeep/crypto/internal';
import { stretchMemorable, wipeStretched, formForSalt } from '@wardkeep/protocol/internal';

const NONCE_BYTES = 8;
/** Tells a salt with a check from a random one. */
const MARKER_BYTES = 6;
/** Short on purpose: it misses one mistake in 65,536, but leaves a thief of the device many false candidates. */
const TAG_BYTES = 2;
const ARGON2_SALT_BYTES = 16;

/** Derives the marker of a salt that contains a check of the secret phrase. */
const markerOf = (planKey: SecretBytes, nonce: Uint8Array): Uint8Array =>
  hkdfSha512(planKey.reveal(), nonce, utf8('wardkeep/1/phrase-check-marker'), MARKER_BYTES);

/** Derives the Argon2id salt of the secret phrase's check, which is slow so that it is no shortcut for a search. */
async function tagOf(planKey: SecretBytes, nonce: Uint8Array, phrase: SecretBytes): Promise<Uint8Array> {
  const salt = hkdfSha512(planKey.reveal(), nonce, utf8('wardkeep/1/phrase-check-salt'), ARGON2_SALT_BYTES);
  const form = formForSalt(phrase, nonce);
  const stretched = await stretchMemorable(form, salt).finally(() => form.wipe());
  const tag = Uint8Array.from(stretched.seed.reveal().subarray(0, TAG_BYTES));
  wipeStretched(stretched);
  return tag;
}

/** @param phrase - normalised */
export async function buildCheckedSalt(planKey: SecretBytes, phrase: SecretBytes, rng: Rng): Promise<Uint8Array> {
  const nonce = rng.bytes(NONCE_BYTES);
  return concatBytes(nonce, markerOf(planKey, nonce), await tagOf(planKey, nonce, phrase));
}

/**
 * @param phrase - normalised
 * @returns null if the salt holds no check under any of the keys
 */
export async function matchesCheckedSalt(
  salt: Uint8Array,
  planKeys: readonly SecretBytes[],
  phrase: SecretBytes,
): Promise<boolean | null> {
  const nonce = salt.subarray(0, NONCE_BYTES);
  const marker = salt.subarray(NONCE_BYTES, -TAG_BYTES);
  const planKey = planKeys.find((key) => equalBytes(markerOf(key, nonce), marker));
  return planKey === undefined ? null : equalBytes(await tagOf(planKey, nonce, phrase), salt.subarray(-TAG_BYTES));
}
