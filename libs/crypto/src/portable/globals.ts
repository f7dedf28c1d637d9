/** Stand-ins for web globals. The bundler binds these names inside the portable build, and the host's globals stay as they are. */
import { getHost, takeHostBytes } from './host.js';

export { TextDecoder, TextEncoder } from '@exodus/bytes/encoding-lite.js';
export { RegExp } from './regexp.js';

export const crypto = {
  getRandomValues(target: Uint8Array): Uint8Array {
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
