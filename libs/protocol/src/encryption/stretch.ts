/** Stretches memorable information with Argon2id, within bounded parameters. */
import { argon2id, SecretBytes } from '@wardkeep/crypto/internal';
import { ProtocolError } from '../errors.js';
import { KDF_CEILING, KDF_FLOOR } from '../limits.js';
import { formForSalt } from './memorable/further-marks.js';

/** Argon2id (RFC 9106) parameters, as in a manifest header. */
interface PathKdf {
  readonly name: 'argon2id';
  readonly memoryKib: number;
  readonly passes: number;
  readonly parallelism: number;
}

/** The parameters for new enrolments. */
export const PATH_KDF: PathKdf = Object.freeze({ name: 'argon2id', ...KDF_FLOOR });

const SEED_BYTES = 32;
const INPUT_BYTES = 32;

/** The two halves of the Argon2id output. The caller wipes both. */
export interface StretchedMemorable {
  /** Input to every key of the path. It never leaves the device. */
  readonly seed: SecretBytes;
  /** x, the input of the threshold OPRF. */
  readonly input: SecretBytes;
}

/**
 * Rejects parameters that are too weak, or costly enough to deny service to a claimant. Clients and nodes both check,
 * because the enrolling party chooses them.
 *
 * @throws ProtocolError KDF_TOO_WEAK, KDF_TOO_COSTLY
 */
export function requireKdfInBounds(kdf: PathKdf): void {
  for (const name of ['memoryKib', 'passes', 'parallelism'] as const) {
    if (kdf[name] < KDF_FLOOR[name]) {
      throw new ProtocolError('KDF_TOO_WEAK', `kdf ${name} must be at least ${KDF_FLOOR[name]}, got ${kdf[name]}`);
    }
    if (kdf[name] > KDF_CEILING[name]) {
      throw new ProtocolError('KDF_TOO_COSTLY', `kdf ${name} must be at most ${KDF_CEILING[name]}, got ${kdf[name]}`);
    }
  }
}

/**
 * Computes `seed ‖ x` = Argon2id(memorable, salt), the only expensive step of a path.
 *
 * @param memorable - normalised memorable information
 * @param salt - 16 bytes, from the header; its prefix says whether further punctuation is folded
 * @param kdf - parameters, from the header
 * @returns seed and x, 32 bytes each
 * @throws ProtocolError KDF_TOO_WEAK, KDF_TOO_COSTLY
 */
export async function stretchMemorable(
  memorable: SecretBytes,
  salt: Uint8Array,
  kdf: PathKdf = PATH_KDF,
): Promise<StretchedMemorable> {
  requireKdfInBounds(kdf);
  const { memoryKib, passes, parallelism } = kdf;
  const outputBytes = SEED_BYTES + INPUT_BYTES;
  const form = formForSalt(memorable, salt);
  const stretched = await argon2id(form.reveal(), salt, { memoryKib, passes, parallelism, outputBytes }).finally(() =>
    form.wipe(),
  );
  try {
    return {
      seed: SecretBytes.from(stretched.subarray(0, SEED_BYTES)),
      input: SecretBytes.from(stretched.subarray(SEED_BYTES)),
    };
  } finally {
    stretched.fill(0);
  }
}

export function wipeStretched({ seed, input }: StretchedMemorable): void {
  seed.wipe();
  input.wipe();
}
