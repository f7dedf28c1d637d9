/** Prepares a person's device, and then opens the app. */
import { browserStore } from '../../../libs/client/dist/browser/store/browser-store.js';
import { ADMIN_API, CSRF_HEADER } from '@wardkeep/operator';
import type { DeviceSetup } from '../views.js';
import { fetchSetup } from './setup.js';

async function signIn(login: NonNullable<DeviceSetup['login']>): Promise<void> {
  const response = await fetch(ADMIN_API.logIn.path, {
    method: 'POST',
    headers: { 'content-type': 'application/json', [CSRF_HEADER]: '1' },
    body: JSON.stringify({ ...login, cookie: true }),
  });
  if (!response.ok) throw new Error(`signing in failed: ${await response.text()}`);
}

async function erase(): Promise<void> {
  await browserStore().clear();
  for (const name of await caches.keys()) await caches.delete(name);
  localStorage.clear();
}

async function start(): Promise<void> {
  const { id, link, keys, login } = await fetchSetup();
  // The visitor has started over, or an earlier playground had the same port.
  if (localStorage.getItem('playground') !== id) {
    await erase();
    if (keys !== undefined) await browserStore().save(keys);
    // The hints and the answers are in English.
    localStorage.setItem('wardkeep-language', 'en');
  }
  // Each tab has its own.
  if (sessionStorage.getItem('playground') !== id) sessionStorage.clear();
  for (const storage of [localStorage, sessionStorage]) storage.setItem('playground', id);
  if (login !== undefined) await signIn(login);
  location.replace(`/${location.hash || link}`);
}

start().catch((error: unknown) => (document.body.textContent = String(error)));
