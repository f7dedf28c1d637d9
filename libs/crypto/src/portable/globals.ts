/** Stand-ins for web globals. The bundler binds these names inside the portable build, and the host's globals stay as they are. */
import { getHost, takeHostBytes } from './host.js';

export { TextDecoder, TextEncoder } from '@exodus/bytes/encoding-lite.js';
export { RegExp } from './regexp.js';

/**
 * Noble blinds its scalars only if a request for randomness succeeds while it loads, which is before there is a host. It
 * discards those bytes. No other request goes unfilled: a second one throws NOT_READY, and loading ends the exception.
 */
let isProbeExpected = true;

export function finishLoading(): void {
  isProbeExpected = false;
}

export const crypto = {
  getRandomValues(target: Uint8Array): Uint8Array {
    if (isProbeExpected) {
      isProbeExpected = false;
      return target;
    }
    const bytes = takeHostBytes(getHost().randomBytes(target.length), target.length, 'randomBytes');
    target.set(bytes);
    bytes.fill(0);
    return target;
  },
};

export function setTimeout(callback: () => void, ms: number): unknown {
  // A browser's timer functions throw when they are called as methods of another object.
  const { setTimeout: set } = getHost();
  return set(callback, ms);
}

export function clearTimeout(timer: unknown): void {
  if (timer !== undefined) getHost().clearTimeout.call(undefined, timer);
}

export const performance = { now: (): number => Date.now() };
