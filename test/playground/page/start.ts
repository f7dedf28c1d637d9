/** Prepares a person's device, and then opens the app. */
import { browserStore } from '../../../libs/client/dist/browser/store/browser-store.js';
import { ADMIN_API, CSRF_HEADER } from '@wardkeep/protocol/internal';
import type { DeviceSetup } from '../views.js';

async function signIn(login: NonNullable<DeviceSetup['login']>): Promise<void> {
  const response = await fetch(ADMIN_API.logIn.path, {
    method: 'POST',
    headers: { 'content-type': 'application/json', [CSRF_HEADER]: '1' },
    body: JSON.stringify({ ...login, cookie: true }),
  });
  if (!response.ok) throw new Error(`signing in failed: ${await response.text()}`);
}

async function start(): Promise<void> {
  const { link, keys, login, run } = (await (await fetch('setup')).json()) as DeviceSetup & { run: string };
  // An earlier playground may have had the same port.
  const isNew = localStorage.getItem('playground') !== run;
  if (isNew) await (keys === undefined ? browserStore().clear() : browserStore().save(keys));
  // The hints and the answers are in English.
  if (isNew) localStorage.setItem('wardkeep-language', 'en');
  localStorage.setItem('playground', run);
  if (login !== undefined) await signIn(login);
  location.replace(`/${location.hash || link}`);
}

start().catch((error: unknown) => (document.body.textContent = String(error)));
