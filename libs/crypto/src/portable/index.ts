/**
 * The entry point of this package's portable build, which also has the runtime that the client's build shares
 * (docs/adr/wallets.md).
 */
import './polyfills.js';
import { ed25519 } from '@noble/curves/ed25519.js';
import { finishLoading } from './globals.js';

export * from '../internal.js';
export { decodeBase64url, encodeBase64url, utf8 } from './codecs.js';
export * from './globals.js';
export { timeSliced } from './time-slices.js';

// These hide the functions for age files, which need web streams and WebCrypto.
export const encryptAge = undefined;
export const decryptAge = undefined;
export const dearmorAge = undefined;

// The first multiplication builds a table in one piece. The default one is too large for an interpreter.
ed25519.Point.BASE.precompute(3);
finishLoading();
