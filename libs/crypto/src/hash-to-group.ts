/** Hashing to ristretto255 and to its scalars with SHA-512 (RFC 9380). */
import { expand_message_xmd } from '@noble/curves/abstract/hash-to-curve.js';
import { ristretto255_hasher } from '@noble/curves/ed25519.js';
import { sha512Hasher } from '#sha2';
import { costly } from '#steps';
import { sha512 } from './hash.js';
import { parsePoint, type PointBytes } from './group.js';

/** The platform's SHA-512, with the sizes that noble asks for. */
const sizedSha512 = Object.assign((message: Uint8Array) => sha512(message), sha512Hasher);
const hasher = ristretto255_hasher as Required<typeof ristretto255_hasher>;
const fromHash = costly((hash: Uint8Array) => hasher.deriveToCurve(hash).toBytes(), 'ristrettoFromHash');

/** 64 bytes of expand_message_xmd (§5.3.1). */
export const expandMessage = (message: Uint8Array, tag: Uint8Array): Uint8Array =>
  expand_message_xmd(message, tag, 64, sizedSha512);

/** hash_to_ristretto255 (appendix B). */
export const hashToPoint = (message: Uint8Array, tag: Uint8Array): PointBytes =>
  parsePoint(fromHash(expandMessage(message, tag)));
