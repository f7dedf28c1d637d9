/** What the portal needs of a browser, beyond the client library's `browserSupport`. */

/** Web storage is null in some web views, and throws where cookies are blocked. */
export function hasWebStorage(): boolean {
  try {
    for (const storage of [localStorage, sessionStorage]) storage.key(0);
    return true;
  } catch {
    return false;
  }
}
