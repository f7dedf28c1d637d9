/**
 * The DLEQ proof of RFC 9497 §2.2, for mode VOPRF (0x01) of ristretto255-SHA512. Our own implementation, so that
 * servers can run it on libsodium: in JavaScript it takes 5 ms per evaluation.
 */
import { concatBytes, equalBytes, utf8, type Bytes } from './bytes.js';
import { CryptoError } from './errors.js';
import {
  addPoints,
  multiplyBase,
  multiplyPoint,
  multiplyScalars,
  parseScalar,
  randomScalar,
  scalarFromWide,
  subtractScalars,
  type PointBytes,
  type ScalarBytes,
} from './group.js';
import { expandMessage } from './hash-to-group.js';
import { sha512 } from './hash.js';
import type { Rng } from './rng.js';

const SCALAR_BYTES = 32;
const base = utf8('OPRFV1-');
/** `contextString` of RFC 9497 §3.1. */
export const voprfContext = concatBytes(base, Uint8Array.of(1), utf8('-ristretto255-SHA512'));
const seedTag = concatBytes(utf8('Seed-'), voprfContext);
const scalarTag = concatBytes(utf8('HashToScalar-'), voprfContext);

/** A blinded element and its evaluation. */
interface EvaluatedPair {
  readonly alpha: PointBytes;
  readonly beta: PointBytes;
}

/** GenerateProof (RFC 9497 §2.2.1) for key k, public key kB and at least one pair (C, D = kC). Returns c ‖ s. */
export function generateDleqProof(
  key: ScalarBytes,
  publicKey: PointBytes,
  pairs: readonly EvaluatedPair[],
  rng: Rng,
): Bytes {
  const m = composite(weigh(publicKey, pairs), 'alpha');
  const z = multiplyPoint(key, m);
  const r = randomScalar(rng);
  const c = challenge(publicKey, m, z, multiplyBase(r), multiplyPoint(r, m));
  const s = subtractScalars(r, multiplyScalars(c, key));
  r.fill(0);
  return concatBytes(c, s);
}

/** VerifyProof (RFC 9497 §2.2.2), with the pairs in the order proved. False for malformed bytes. */
export function verifyDleqProof(publicKey: PointBytes, pairs: readonly EvaluatedPair[], proof: Uint8Array): boolean {
  if (proof.length !== 2 * SCALAR_BYTES) return false;
  try {
    const c = parseScalar(proof.subarray(0, SCALAR_BYTES));
    const s = parseScalar(proof.subarray(SCALAR_BYTES));
    const weighed = weigh(publicKey, pairs);
    const m = composite(weighed, 'alpha');
    const z = composite(weighed, 'beta');
    const t2 = addPoints(multiplyBase(s), multiplyPoint(c, publicKey));
    const t3 = addPoints(multiplyPoint(s, m), multiplyPoint(c, z));
    return equalBytes(challenge(publicKey, m, z, t2, t3), c);
  } catch (error) {
    // An honest prover produces a zero scalar or the identity only with negligible probability.
    if (error instanceof CryptoError && (error.code === 'SCALAR_INVALID' || error.code === 'POINT_IDENTITY'))
      return false;
    throw error;
  }
}

type Weighed = EvaluatedPair & { readonly weight: ScalarBytes };

/** The dᵢ of ComputeComposites, each of which hashes a whole pair. */
function weigh(publicKey: PointBytes, pairs: readonly EvaluatedPair[]): Weighed[] {
  const seed = sha512(prefixed(publicKey), prefixed(seedTag));
  return pairs.map(({ alpha, beta }, i) => {
    const message = concatBytes(prefixed(seed), uint16(i), prefixed(alpha), prefixed(beta), utf8('Composite'));
    return { alpha, beta, weight: hashToScalar(message) };
  });
}

/** ComputeComposites: Σ dᵢ · Cᵢ, or Σ dᵢ · Dᵢ. */
function composite(pairs: readonly Weighed[], side: keyof EvaluatedPair): PointBytes {
  const [first, ...others] = pairs.map((pair) => multiplyPoint(pair.weight, pair[side]));
  if (first === undefined) throw new CryptoError('PARAMETER_INVALID', 'a proof needs at least one evaluated element');
  return others.reduce(addPoints, first);
}

function challenge(...points: readonly PointBytes[]): ScalarBytes {
  return hashToScalar(concatBytes(...points.map((point) => prefixed(point)), utf8('Challenge')));
}

/** HashToScalar of RFC 9497 §4.1. */
function hashToScalar(message: Uint8Array): ScalarBytes {
  return scalarFromWide(expandMessage(message, scalarTag));
}

/** I2OSP(len, 2) ‖ bytes, for at most 65535 bytes. */
export function prefixed(bytes: Uint8Array): Bytes {
  return concatBytes(uint16(bytes.length), bytes);
}

function uint16(value: number): Bytes {
  return Uint8Array.of(value >> 8, value & 255);
}
