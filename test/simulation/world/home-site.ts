import { portalDigest } from '@wardkeep/protocol/internal';

const PAGE = Buffer.from('<meta name="application-name" content="Wardkeep" />');
const files = [{ path: 'index.html', sha256: '0'.repeat(64) }];

/** The address of the app's n-th home. */
export const homeUrl = (count: number): string => `https://app${count}.invalid`;

/** What a static host with the app returns; null for any other host. */
export function serveHome(url: string): { status: number; body: unknown; bytes?: Uint8Array } | null {
  const { origin, pathname } = new URL(url);
  if (!/^https:\/\/app\d+\.invalid$/.test(origin)) return null;
  if (pathname === '/build.json') return { status: 200, body: { digest: portalDigest(files), files } };
  return { status: pathname === '/' || pathname === '/index.html' ? 200 : 404, body: undefined, bytes: PAGE };
}
