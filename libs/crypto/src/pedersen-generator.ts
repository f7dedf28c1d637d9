/** The second generator H of Pedersen commitments. */
import { utf8 } from './bytes.js';
import type { PointBytes } from './group.js';
import { hashToPoint } from './hash-to-group.js';

let generator: PointBytes | undefined;

/** Hashes the empty message to the group (RFC 9380), so that nobody knows the logarithm of H. */
export function pedersenGenerator(): PointBytes {
  return (generator ??= hashToPoint(new Uint8Array(), utf8('wardkeep/2/pedersen-generator')));
}
