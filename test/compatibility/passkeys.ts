// Registers and uses a passkey with Chromium's virtual authenticator, on a node's admin page.
import type { Browser, Page } from 'playwright-core';
import type { Answer } from '../e2e/harness/node-console.js';

/** A passkey with its private key, as Chromium exports it. */
export interface Credential {
  readonly credentialId: string;
  readonly isResidentCredential: boolean;
  readonly privateKey: string;
  readonly signCount: number;
}

async function openWithAuthenticator(browser: Browser, adminUrl: string) {
  const page = await browser.newPage();
  await page.goto(`${adminUrl}/health/live`);
  const devTools = await page.context().newCDPSession(page);
  await devTools.send('WebAuthn.enable');
  const { authenticatorId } = await devTools.send('WebAuthn.addVirtualAuthenticator', {
    options: {
      protocol: 'ctap2',
      transport: 'internal',
      hasResidentKey: true,
      hasUserVerification: true,
      isUserVerified: true,
    },
  });
  return { page, devTools, authenticatorId };
}

async function post(page: Page, path: string, body: object, token?: string): Promise<Answer> {
  const headers = {
    origin: new URL(page.url()).origin,
    'wardkeep-csrf': '1',
    ...(token && { authorization: `Bearer ${token}` }),
  };
  const response = await page.request.post(new URL(`/admin/v1/${path}`, page.url()).href, { headers, data: body });
  if (!response.ok()) throw new Error(`${path} failed: ${await response.text()}`);
  return response.json();
}

/** Logs an operator in with her password, and adds a passkey to her account. */
export async function registerPasskey(
  browser: Browser,
  adminUrl: string,
  operator: { name: string; password: string },
): Promise<Credential> {
  const { page, devTools, authenticatorId } = await openWithAuthenticator(browser, adminUrl);
  const { token } = await post(page, 'login', operator);
  await post(page, 'step-up', { password: operator.password }, token);
  const { challengeId, options } = await post(page, 'passkeys/options', {}, token);
  const response = await page.evaluate(async (json) => {
    const publicKey = PublicKeyCredential.parseCreationOptionsFromJSON(json);
    return ((await navigator.credentials.create({ publicKey })) as PublicKeyCredential).toJSON() as object;
  }, options);
  await post(page, 'passkeys', { challengeId, label: 'phone', response }, token);
  const { credentials } = await devTools.send('WebAuthn.getCredentials', { authenticatorId });
  await page.close();
  return credentials[0]!;
}

/** Logs in with a passkey alone. @returns What the node then says of the operator. */
export async function logInWithPasskey(browser: Browser, adminUrl: string, credential: Credential): Promise<Answer> {
  const { page, devTools, authenticatorId } = await openWithAuthenticator(browser, adminUrl);
  await devTools.send('WebAuthn.addCredential', { authenticatorId, credential });
  const { challengeId, options } = await post(page, 'login/passkey/options', {});
  const response = await page.evaluate(async (json) => {
    const publicKey = PublicKeyCredential.parseRequestOptionsFromJSON(json);
    return ((await navigator.credentials.get({ publicKey })) as PublicKeyCredential).toJSON() as object;
  }, options);
  const { token } = await post(page, 'login/passkey', { challengeId, response });
  const me = await page.request.get(`${adminUrl}/admin/v1/me`, { headers: { authorization: `Bearer ${token}` } });
  return me.json().finally(() => page.close());
}
