/**
 * Schnorr proof of knowledge of x with X = xB, made non-interactive by Fiat–Shamir. Our own implementation and
 * transcript, in the pattern of RFC 8235: the challenge hashes the statement and a context, and the proof is c ‖ s.
 * For a Pedersen commitment X = xB + bH it is Okamoto's proof of x and b, with a second nonce and response.
 */
import { concatBytes, equalBytes, utf8, type Bytes } from './bytes.js';
import { CryptoError } from './errors.js';
import { commitScalar } from './feldman.js';
import {
  addPoints,
  addScalars,
  multiplyPoint,
  multiplyScalars,
  parseScalar,
  randomScalar,
  scalarFromNumber,
  scalarFromWide,
  subtractScalars,
  type PointBytes,
  type ScalarBytes,
} from './group.js';
import { sha512 } from './hash.js';
import type { Rng } from './rng.js';

const SCALAR_BYTES = 32;
/** Domain separation for the challenge of a Schnorr proof. */
const tag = utf8('wardkeep/1/schnorr');

/** Domain separation for the challenge of an Okamoto proof. */
const blindedTag = utf8('wardkeep/2/okamoto');

/**
 * Proves knowledge of the `secret` x with `publicPoint` = xB, or of x and the `blinding` b with xB + bH.
 *
 * @param context - the purpose and the verifier's nonce; the proof is valid only for this context
 * @returns the proof: 64 bytes, or 96 with a blinding
 */
export function proveScalar(
  secret: ScalarBytes,
  publicPoint: PointBytes,
  context: Uint8Array,
  rng: Rng,
  blinding?: ScalarBytes,
): Bytes {
  const r = randomScalar(rng);
  const second = blinding && { blinding, r: randomScalar(rng) };
  const c = challenge(second !== undefined, publicPoint, commitScalar(r, second?.r), context);
  const respond = (nonce: ScalarBytes, witness: ScalarBytes): ScalarBytes => {
    const response = addScalars(nonce, multiplyScalars(c, witness));
    nonce.fill(0);
    return response;
  };
  return concatBytes(c, respond(r, secret), ...(second ? [respond(second.r, second.blinding)] : []));
}

/** Verifies a proof from {@link proveScalar}. False if it is invalid, malformed or not of the expected kind. */
export function verifyScalarProof(
  publicPoint: PointBytes,
  context: Uint8Array,
  proof: Uint8Array,
  isBlinded = false,
): boolean {
  if (proof.length !== (isBlinded ? 3 : 2) * SCALAR_BYTES) return false;
  const scalarAt = (at: number) => parseScalar(proof.subarray(at * SCALAR_BYTES, (at + 1) * SCALAR_BYTES));
  try {
    const c = scalarAt(0);
    const responses = commitScalar(scalarAt(1), isBlinded ? scalarAt(2) : undefined);
    const commitment = addPoints(responses, multiplyPoint(subtractScalars(scalarFromNumber(0), c), publicPoint));
    return equalBytes(challenge(isBlinded, publicPoint, commitment, context), c);
  } catch (error) {
    if (error instanceof CryptoError && (error.code === 'SCALAR_INVALID' || error.code === 'POINT_IDENTITY'))
      return false;
    throw error;
  }
}

/** Only the last input has variable length, so the encoding is unambiguous. */
function challenge(
  isBlinded: boolean,
  publicPoint: PointBytes,
  commitment: PointBytes,
  context: Uint8Array,
): ScalarBytes {
  const label = isBlinded ? blindedTag : tag;
  return scalarFromWide(sha512(Uint8Array.of(label.length), label, publicPoint, commitment, context));
}
