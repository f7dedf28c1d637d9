/** What the portal needs of a browser, beyond the client library's `browserSupport`. */
import { BrowserError } from '@wardkeep/client/browser';

const EMPTY_MODULE = Uint8Array.of(0, 0x61, 0x73, 0x6d, 1, 0, 0, 0);

/** Compiles a module, because a browser can have WebAssembly and still forbid it. */
export function findWebAssemblyError(): BrowserError | null {
  try {
    WebAssembly.Module.exports(new WebAssembly.Module(EMPTY_MODULE));
    return null;
  } catch (error) {
    return new BrowserError('WEBASSEMBLY_UNAVAILABLE', String(error));
  }
}

/** Web storage is null in some web views, and throws where cookies are blocked. */
export function hasWebStorage(): boolean {
  try {
    for (const storage of [localStorage, sessionStorage]) storage.key(0);
    return true;
  } catch {
    return false;
  }
}
