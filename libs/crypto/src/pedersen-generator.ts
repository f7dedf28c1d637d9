/** The second generator H of Pedersen commitments. */
import { ristretto255_hasher } from '@noble/curves/ed25519.js';
import { utf8 } from './bytes.js';
import { parsePoint, type PointBytes } from './group.js';

let generator: PointBytes | undefined;

/** Hashes the empty message to the group (RFC 9380), so that nobody knows the logarithm of H. */
export function pedersenGenerator(): PointBytes {
  return (generator ??= parsePoint(
    ristretto255_hasher.hashToCurve(new Uint8Array(), { DST: utf8('wardkeep/2/pedersen-generator') }).toBytes(),
  ));
}
