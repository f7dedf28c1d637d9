/**
 * Maintains the offline copy that an earlier release has installed under this address. Its workers, in `guardian-page/public`,
 * answer every page request from the caches, so only this page can bring in its own next version.
 */
import { encodeHex, sha256, utf8 } from '@wardkeep/crypto/internal';
import {
  ANY_GUARDIAN,
  NONCE_MARK,
  pageAsBuilt,
  pagePolicy,
  PORTAL_PATH,
  portalDigest,
  type PortalFile,
  type PortalResponse,
  ProtocolError,
} from '@wardkeep/protocol/internal';

/** The workers' layout: this cache has the page, whose digest header names the cache with the other files. */
const TAKEN = 'taken';
const DIGEST = 'Portal-Digest';

const findKeptDigest = async (): Promise<string | null> =>
  'caches' in window ? ((await caches.match('./'))?.headers.get(DIGEST) ?? null) : null;

/** An update that ended after the removal would leave files behind. */
const alone = (work: () => Promise<void>): Promise<void> => navigator.locks.request('wardkeep-old-copy', work);

/**
 * Stores the version that the node serves, whole or not at all. It runs from the next load.
 *
 * @throws ProtocolError PORTAL_INVALID if the node does not serve what it lists; TypeError if it cannot be reached
 */
export async function updateOldCopy(): Promise<void> {
  const kept = await findKeptDigest();
  if (kept === null) return;
  const { files } = (await (await load(PORTAL_PATH.slice(1))).json()) as PortalResponse;
  // This also validates the list.
  const digest = portalDigest(files);
  if (digest === kept) return;
  const loaded = await Promise.all(files.map(async (file) => [file.path, await loadFile(file, digest)] as const));
  const page = new Map(loaded).get('index.html')?.clone();
  if (page === undefined) throw new ProtocolError('PORTAL_INVALID', 'node lists no page');
  await alone(async () => {
    if ((await findKeptDigest()) !== kept) return;
    // Open tabs may still need the current version, but no older one.
    for (const name of await caches.keys()) if (name !== TAKEN && name !== kept) await caches.delete(name);
    const version = await caches.open(digest);
    for (const [path, response] of loaded) await version.put(`./${path}`, response);
    await (await caches.open(TAKEN)).put('./', page);
  });
}

/** Unregisters the worker and deletes the copy. Call it only once this browser holds no keys. */
export async function removeOldCopy(): Promise<void> {
  if (!('serviceWorker' in navigator)) return;
  const registration = await navigator.serviceWorker.getRegistration();
  if (registration === undefined) return;
  await alone(async () => {
    await registration.unregister();
    for (const name of await caches.keys()) await caches.delete(name);
  });
}

async function load(path: string): Promise<Response> {
  const response = await fetch(`./${path}`);
  if (!response.ok) throw new ProtocolError('PORTAL_INVALID', `node does not serve ${path}`);
  return response;
}

/** Sets the headers that the workers expect. They put a fresh nonce in place of the mark. */
async function loadFile({ path, sha256: expected }: PortalFile, digest: string): Promise<Response> {
  const response = await load(path);
  const bytes = path.endsWith('.html')
    ? utf8(pageAsBuilt(await response.text()))
    : new Uint8Array(await response.arrayBuffer());
  if (encodeHex(sha256(bytes)) !== expected)
    throw new ProtocolError('PORTAL_INVALID', `node serves other bytes than it lists: ${path}`);
  const headers = {
    'Content-Type': response.headers.get('Content-Type') ?? '',
    'Content-Security-Policy': pagePolicy({ nonce: NONCE_MARK, origins: ANY_GUARDIAN }),
    'Cross-Origin-Opener-Policy': 'same-origin',
    'X-Content-Type-Options': 'nosniff',
    [DIGEST]: digest,
  };
  return new Response(bytes, { headers });
}
