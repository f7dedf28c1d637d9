/** The interface of both curve implementations. */
import type { Bytes } from '../bytes.js';

/** ristretto255 (RFC 9496) and X25519 (RFC 7748). Callers must pass reduced scalars and canonical points. */
export interface Curve25519 {
  /** Resolves once the functions can be called. */
  prepare(): Promise<void>;
  /** Whether compiled code adds and multiplies points, and not JavaScript. */
  isNative(): boolean;
  /** @returns whether 32 bytes are a canonical encoding; unspecified for the identity */
  isPoint(bytes: Uint8Array): boolean;
  /** @returns 64 bytes, little endian, modulo the order */
  reduce(wide: Uint8Array): Bytes;
  addScalars(a: Uint8Array, b: Uint8Array): Bytes;
  subtractScalars(a: Uint8Array, b: Uint8Array): Bytes;
  multiplyScalars(a: Uint8Array, b: Uint8Array): Bytes;
  /** @returns 1 / a, where a is not zero */
  invertScalar(a: Uint8Array): Bytes;
  /** @returns scalar · B, zeros for the identity */
  multiplyBase(scalar: Uint8Array): Bytes;
  /** @returns scalar · point, zeros for the identity */
  multiplyPoint(scalar: Uint8Array, point: Uint8Array): Bytes;
  /** @returns a + b, zeros for the identity */
  addPoints(a: Uint8Array, b: Uint8Array): Bytes;
  /** @returns the X25519 public key of a private key, which is clamped first */
  x25519PublicKey(seed: Uint8Array): Bytes;
  /** @returns the shared secret with a public key that is not of small order */
  x25519(seed: Uint8Array, publicKey: Uint8Array): Bytes;
}
