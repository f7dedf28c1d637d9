/** The app as a static folder: the files that describe it, and the headers with which it should be served. */
import { ANY_GUARDIAN, pagePolicy } from './page-policy.js';

/** Holds the build's digest and files, in the shape of `PortalResponse`. */
export const BUILD_LIST_FILE = 'build.json';

/** Tells a static host which headers to send. Hosts that read it do not serve it. */
export const HEADERS_FILE = '_headers';

/** Most hosts answer an unknown path with this page. */
export const NOT_FOUND_FILE = '404.html';

/**
 * That page's script. If a messenger has encoded a link's `#`, it makes the rest a fragment again, which the app then repairs.
 * It is inline, because the page does not know where the app's folder begins.
 */
export const NOT_FOUND_SCRIPT =
  "{const mark=/%(25)*23/;if(mark.test(location.pathname))location.replace(location.href.replace(mark,'#$&'))}";
const NOT_FOUND_HASH = "'sha256-PZlZpWcjfhj/2++0FjgOlK3WzPVoSzFb85ilClhMWr8='";

/** Whether a file of the folder is listed in {@link BUILD_LIST_FILE}, and so counts for the digest. */
export const isListedInBuild = (path: string): boolean => path !== BUILD_LIST_FILE && path !== HEADERS_FILE;

/** Headers by the prefix of the paths that get them. No name appears twice, because hosts would join the values. */
export const siteHeaders = () =>
  ({
    '': {
      'Content-Security-Policy': pagePolicy({ origins: ANY_GUARDIAN, scripts: [NOT_FOUND_HASH] }),
      'Cross-Origin-Opener-Policy': 'same-origin',
      'Cross-Origin-Resource-Policy': 'same-origin',
      'Permissions-Policy': 'camera=(self), microphone=(), geolocation=(), payment=(), usb=()',
      'Referrer-Policy': 'no-referrer',
      'Strict-Transport-Security': 'max-age=31536000',
      'X-Content-Type-Options': 'nosniff',
      'X-Frame-Options': 'DENY',
    },
    // These names contain a hash of the content.
    'assets/': { 'Cache-Control': 'public, max-age=31536000, immutable' },
  }) as const;

const TYPES: Readonly<Record<string, string>> = {
  css: 'text/css; charset=utf-8',
  html: 'text/html; charset=utf-8',
  js: 'text/javascript; charset=utf-8',
  json: 'application/json',
  png: 'image/png',
  svg: 'image/svg+xml',
  txt: 'text/plain; charset=utf-8',
  wasm: 'application/wasm',
  webmanifest: 'application/manifest+json',
  woff2: 'font/woff2',
};

/** The media type of a file of the app, by its extension. */
export const mediaTypeOf = (path: string): string =>
  TYPES[path.slice(path.lastIndexOf('.') + 1)] ?? 'application/octet-stream';
