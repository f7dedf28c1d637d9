/** Errors caused by the browser environment. */
import { ClientError } from '../core/index.js';

/** Every code of a {@link BrowserError}. */
export const BROWSER_ERROR_CODES = [
  /** Plain HTTP outside loopback, where browsers disable WebCrypto. Use HTTPS or a local copy of the portal. */
  'INSECURE_CONTEXT',
  /** The browser is older than Chrome 100 or Safari 15.4. */
  'BROWSER_OUTDATED',
  /** IndexedDB or Web Locks are blocked by settings or unsupported. */
  'STORAGE_UNAVAILABLE',
  /** WebAssembly is switched off, as in Lockdown Mode on iOS. Argon2id needs it; check-ups and vetoes do not. */
  'WEBASSEMBLY_UNAVAILABLE',
  /** The stored state cannot be decrypted with this browser's key. */
  'STORAGE_DAMAGED',
  /** The disk or the origin's quota is full. */
  'STORAGE_FULL',
  /** The worker was closed during a call. */
  'WORKER_ENDED',
  /** The worker failed unexpectedly. */
  'WORKER_FAILED',
] as const;

export type BrowserErrorCode = (typeof BROWSER_ERROR_CODES)[number];

/** The browser lacks a feature that the client needs, or its storage or worker failed. */
export class BrowserError extends ClientError<BrowserErrorCode> {}
