/** Placeholder in a built page that the server replaces with a CSP nonce. */
export const NONCE_MARK = '__NONCE__';

/** CSP sources for a page that learns its guardians from an invite: any https origin, or loopback. */
export const ANY_GUARDIAN: readonly string[] = ['https:', 'http://127.0.0.1:*', 'http://localhost:*'];

interface PageRights {
  /** Nonce for styles that a library generates at run time. Must be fresh for every response, so a static page has none. */
  readonly nonce?: string;
  /** CSP sources that the page may connect to, besides its own origin. */
  readonly origins: readonly string[];
  /** CSP hashes of the inline scripts that may run. */
  readonly scripts?: readonly string[];
}

/**
 * Builds the web apps' `Content-Security-Policy`: same-origin scripts and workers, WebAssembly for Argon2id, no unlisted inline
 * scripts, no forms, only same-origin and blob frames, and connections only to guardians.
 */
export function pagePolicy({ nonce, origins, scripts = [] }: PageRights): string {
  return [
    "default-src 'none'",
    ["script-src 'self' 'wasm-unsafe-eval'", ...scripts].join(' '),
    nonce === undefined ? "style-src 'self'" : `style-src 'self' 'nonce-${nonce}'`,
    "img-src 'self' data: blob:",
    "font-src 'self'",
    ['connect-src', "'self'", ...origins].join(' '),
    "worker-src 'self'",
    "frame-src blob: 'self'",
    "manifest-src 'self'",
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
  ].join('; ');
}

/** Restores the nonce placeholder in a served page, so that the page can be compared with the build. */
export function pageAsBuilt(served: string): string {
  const nonce = /<meta name="csp-nonce" content="([^"]{1,64})"/.exec(served)?.[1];
  return nonce === undefined ? served : served.replaceAll(nonce, NONCE_MARK);
}
