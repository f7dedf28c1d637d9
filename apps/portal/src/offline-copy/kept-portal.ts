/** The portal's offline copy, which `public/worker-2.js` serves. */
import { queryOptions } from '@tanstack/react-query';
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
import { servedDigest } from './portal-digest.js';

/** Cache with the current version's page. Its digest header names the cache with the other files. */
const TAKEN = 'taken';
const DIGEST = 'Portal-Digest';
const POLICY = pagePolicy({ nonce: NONCE_MARK, origins: ANY_GUARDIAN });

const FIRST_WORKER = '/worker.js';
const WORKER = '/worker-2.js';

const runs = (worker: ServiceWorker | null | undefined, file: string): boolean =>
  worker?.scriptURL.endsWith(file) === true;

/** The HTTP cache must not delay the warning about a changed `worker.js`, which the worker imports. */
const registerWorker = () => navigator.serviceWorker.register(`.${WORKER}`, { updateViaCache: 'none' });

const keptDigest = async (): Promise<string | null> => (await caches.match('./'))?.headers.get(DIGEST) ?? null;

/** Digest of the offline copy, or null if there is none. */
export const keptDigestQuery = queryOptions({ queryKey: ['kept-digest'], staleTime: 0, queryFn: keptDigest });

/** Digest of the running portal, for the printed kit. The guardian may serve another version by now. */
export const ownDigestQuery = queryOptions({
  queryKey: ['own-digest'],
  queryFn: async () => (await keptDigest()) ?? (await servedDigest('.')),
});

/**
 * Atomically saves the version with this digest. It is used from the next page load.
 *
 * @throws ProtocolError PORTAL_INVALID if the guardian does not serve that version
 */
export async function takePortal(digest: string): Promise<void> {
  const { files } = (await (await load(PORTAL_PATH.slice(1))).json()) as PortalResponse;
  // `portalDigest` also validates the list.
  if (portalDigest(files) !== digest) throw new ProtocolError('PORTAL_INVALID', 'guardian lists other files by now');
  const loaded = await Promise.all(files.map(loadFile));
  const current = await keptDigest();
  // Open tabs may still need the current version, but no older one.
  for (const name of await caches.keys()) if (name !== TAKEN && name !== current) await caches.delete(name);
  const version = await caches.open(digest);
  for (const file of loaded) await version.put(`./${file.path}`, toResponse(file, digest));
  const page = loaded.find(({ path }) => path === 'index.html');
  if (page === undefined) throw new ProtocolError('PORTAL_INVALID', 'portal has no page');
  if (!(await navigator.serviceWorker.getRegistration())?.active) await registerWorker();
  await (await caches.open(TAKEN)).put('./', toResponse(page, digest));
}

/** Deletes the offline copy. From the next load, the portal comes from the guardian again. */
export async function dropPortal(): Promise<void> {
  await (await navigator.serviceWorker.getRegistration())?.unregister();
  for (const name of await caches.keys()) await caches.delete(name);
}

/**
 * Replaces the first worker, under which only one warning alerts. Browsers cannot verify a worker's script, so this is done
 * only for owners who use push. The new worker takes over once every tab is closed, and keeps the subscription.
 */
export async function upgradeWorker({ active }: ServiceWorkerRegistration): Promise<void> {
  if (runs(active, FIRST_WORKER)) await registerWorker();
}

/** Whether the guardian is about to replace the service worker that serves the offline copy. */
export async function isWorkerReplaced(): Promise<boolean> {
  const registration = await navigator.serviceWorker.getRegistration();
  if (!registration?.active) return false;
  const next = [registration.waiting, registration.installing].filter((worker) => worker !== null);
  // Only the page can register another file, so that step is not the guardian's doing.
  const isUpgrade = next.length === 1 && runs(registration.active, FIRST_WORKER) && runs(next[0], WORKER);
  return next.length > 0 && !isUpgrade;
}

interface LoadedFile {
  readonly path: string;
  readonly type: string;
  readonly bytes: Uint8Array<ArrayBuffer>;
}

async function load(path: string): Promise<Response> {
  const response = await fetch(`./${path}`);
  if (!response.ok) throw new ProtocolError('PORTAL_INVALID', `guardian does not serve ${path}`);
  return response;
}

async function loadFile({ path, sha256: expected }: PortalFile): Promise<LoadedFile> {
  const response = await load(path);
  const bytes = path.endsWith('.html')
    ? utf8(pageAsBuilt(await response.text()))
    : new Uint8Array(await response.arrayBuffer());
  if (encodeHex(sha256(bytes)) !== expected) {
    throw new ProtocolError('PORTAL_INVALID', `guardian serves other bytes than it lists: ${path}`);
  }
  return { path, type: response.headers.get('Content-Type') ?? '', bytes };
}

/** Sets its own headers, because the guardian's headers could redirect the page. */
function toResponse({ type, bytes }: LoadedFile, digest: string): Response {
  const headers = {
    'Content-Type': type,
    'Content-Security-Policy': POLICY,
    'Cross-Origin-Opener-Policy': 'same-origin',
    'X-Content-Type-Options': 'nosniff',
    [DIGEST]: digest,
  };
  return new Response(bytes, { headers });
}
