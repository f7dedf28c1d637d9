/**
 * The service worker that runs the app from the device. Each build has its own, so the browser's rules for workers decide
 * when builds change: a new one is installed only if it is whole, and waits until no tab uses the old one. A reload does not
 * end that wait (docs/adr/web-app.md#the-browser-switches-builds).
 */
import { isBuildInUse } from './build-in-use.js';
import { type Build, storedBuild } from './stored-build.js';

/** The parts of a worker's scope that are used here. TypeScript's own types for it cannot be loaded beside those of a page. */
interface WorkerEvent {
  waitUntil(work: Promise<unknown>): void;
}
interface FetchEvent extends WorkerEvent {
  readonly request: Request;
  respondWith(response: Promise<Response>): void;
}
declare const self: {
  readonly registration: ServiceWorkerRegistration;
  readonly clients: { claim(): Promise<void>; matchAll(): Promise<readonly unknown[]> };
  skipWaiting(): Promise<void>;
  addEventListener(type: 'install' | 'activate' | 'message', listener: (event: WorkerEvent) => void): void;
  addEventListener(type: 'fetch', listener: (event: FetchEvent) => void): void;
};
declare const BUILD: Build;

const { registration } = self;
const base = registration.scope;
const CACHE = `builds ${base}`;
const build = storedBuild(BUILD, { base, open: () => caches.open(CACHE), fetch: (url, init) => fetch(url, init) });

async function install(): Promise<void> {
  await build.complete();
  // A tab whose app has not started is in no flow, and its next reload should bring the repair.
  if (!(await isBuildInUse())) void self.skipWaiting();
}

/** `worker.js` kept its copies in caches with other names. They are under the address of `npm run portal`. */
async function deleteFormerCopies(): Promise<void> {
  for (const cacheName of await caches.keys()) {
    const pages = await Promise.all([base, `${base}index.html`].map((url) => caches.match(url, { cacheName })));
    if (pages.some((page) => page?.headers.has('Portal-Digest') === true)) await caches.delete(cacheName);
  }
}

async function activate(): Promise<void> {
  const hasTabs = (await self.clients.matchAll()).length > 0;
  // Open tabs need the build before, and a worker that is being installed needs the next one.
  if (!hasTabs && registration.installing === null && registration.waiting === null) await build.deleteOtherBuilds();
  if (!hasTabs) await deleteFormerCopies();
  // The tab of a first visit then outlasts the home, too.
  await self.clients.claim();
}

async function respond(path: string, request: Request): Promise<Response> {
  // Storage that fails must not take the app away while its home is up.
  const stored = await build.find(path).catch(console.warn);
  return stored ?? fetch(request);
}

self.addEventListener('install', (event) => event.waitUntil(install()));
self.addEventListener('activate', (event) => event.waitUntil(activate()));
// The only message comes from a page that cannot read the device's state.
self.addEventListener('message', () => void self.skipWaiting());

self.addEventListener('fetch', (event) => {
  const { method, url, mode } = event.request;
  if (method !== 'GET' || !url.startsWith(base)) return;
  const name = new URL(url).pathname.slice(new URL(base).pathname.length);
  const path = name === '' ? 'index.html' : name;
  if (!build.covers(path)) return;
  event.respondWith(respond(path, event.request));
  // Browsers and cleaning apps may have deleted files.
  if (mode === 'navigate') event.waitUntil(build.complete());
});
