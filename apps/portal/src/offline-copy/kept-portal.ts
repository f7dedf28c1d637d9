/** The page's side of the stored build, which `offline-worker.ts` keeps and serves. */
import { type QueryClient, queryOptions } from '@tanstack/react-query';
import { BUILD_LIST_FILE, portalDigest, type PortalResponse } from '@wardkeep/protocol/internal';
import { errorCode } from '@wardkeep/ui';
import { portalClient } from '../device/client.js';

async function findOwnDigest(): Promise<string | null> {
  const response = await fetch(`./${BUILD_LIST_FILE}`, { cache: 'no-cache' });
  if (!response.ok) return null;
  const { files } = (await response.json()) as PortalResponse;
  // On a first visit the list comes from the home, which may have published another build since the page was loaded.
  const listed = new Set(files.map(({ path }) => new URL(path, document.baseURI).href));
  const loaded = [...document.scripts, ...document.styleSheets].map((file) => ('src' in file ? file.src : file.href));
  const assets = loaded.filter((url) => url?.startsWith(new URL('assets/', document.baseURI).href) === true);
  return assets.every((url) => listed.has(url ?? '')) ? portalDigest(files) : null;
}

/** Digest of the running build, for the printed kit; null if it cannot be told. */
export const ownDigestQuery = queryOptions({
  queryKey: ['own-digest'],
  staleTime: Infinity,
  gcTime: Infinity,
  queryFn: () => (import.meta.env.DEV ? null : findOwnDigest()),
});

const isStateNewer = (): Promise<boolean> =>
  portalClient()
    .overview()
    .then(
      () => false,
      // The screens report every failure.
      (error: unknown) => errorCode(error) === 'STATE_UNSUPPORTED',
    );

/** A build that cannot read the device's state can run no flow, so the next one need not wait for its tabs to close. */
async function switchBuild(registration: ServiceWorkerRegistration): Promise<void> {
  navigator.serviceWorker.addEventListener('controllerchange', () => window.location.reload());
  registration.waiting?.postMessage('take over');
  await registration.update();
  (registration.installing ?? registration.waiting)?.postMessage('take over');
}

async function startWorker({ serviceWorker }: Navigator): Promise<void> {
  const isStored = serviceWorker.controller !== null;
  await serviceWorker.register('./offline-worker.js');
  const registration = await serviceWorker.getRegistration();
  if (!registration?.active) return;
  // Browsers look for a new build whenever the stored one starts. A forced reload goes past it, and may run a newer one.
  if (!isStored) await registration.update();
  else if (await isStateNewer()) await switchBuild(registration);
}

/** Has the build stored on this device. Call it once the page has what it needs, because the download shares her line. */
export async function keepBuild(queries: QueryClient): Promise<void> {
  if (import.meta.env.DEV) return;
  // Asked now, while the home still has this build. The kit asks again after a failure.
  await queries.query(ownDigestQuery).catch(console.warn);
  // The app works without a stored build, and the next start tries again.
  if ('serviceWorker' in navigator) await startWorker(navigator).catch(console.warn);
}
