import { startAuthentication, startRegistration } from '@simplewebauthn/browser';
import type { AdminBody, WebauthnOptions } from '@wardkeep/operator';
import { ApiError, call } from '../../api/request.js';

type PasskeyProof = Pick<AdminBody<'logInByPasskey'>, 'challengeId' | 'response'>;
type RequestOptions = Parameters<typeof startAuthentication>[0]['optionsJSON'];
type CreationOptions = Parameters<typeof startRegistration>[0]['optionsJSON'];

/** Passkeys need a secure context (HTTPS or localhost), and a host name instead of an IP address. */
export const hasPasskeys = (): boolean =>
  window.isSecureContext && 'PublicKeyCredential' in window && !/^([\d.]+|\[.*\])$/.test(window.location.hostname);

const usedKeyOf = (passkeyId: string): string => `wardkeep.passkey.${passkeyId}`;

/** Whether this browser has created or used the passkey. */
export const isUsedHere = (passkeyId: string): boolean => localStorage.getItem(usedKeyOf(passkeyId)) !== null;

/** Whether this browser has used any passkey at this address. */
export const hasUsedPasskey = (): boolean => Object.keys(localStorage).some((key) => key.startsWith(usedKeyOf('')));

/** Holds the id of the passkey that this browser made with a setup code, which may replace a lost one. */
export const REPLACEMENT_KEY = 'wardkeep.replacement-passkey';

async function byAuthenticator<T extends { readonly id: string }>(work: () => Promise<T>): Promise<T> {
  const credential = await work().catch((cause: unknown) => {
    if (cause instanceof ApiError) throw cause;
    throw new ApiError('PASSKEY_CANCELLED', 0, '');
  });
  localStorage.setItem(usedKeyOf(credential.id), '1');
  return credential;
}

async function sign({ challengeId, options }: WebauthnOptions): Promise<PasskeyProof> {
  const optionsJSON = options as unknown as RequestOptions;
  return { challengeId, response: { ...(await byAuthenticator(() => startAuthentication({ optionsJSON }))) } };
}

async function create({ challengeId, options }: WebauthnOptions): Promise<PasskeyProof> {
  const optionsJSON = options as unknown as CreationOptions;
  return { challengeId, response: { ...(await byAuthenticator(() => startRegistration({ optionsJSON }))) } };
}

/** Answers a new challenge from a route, for a request that carries its own proof. @throws ApiError PASSKEY_CANCELLED */
export async function passkeyProof(route: 'passkeyLoginOptions' | 'stepUpOptions'): Promise<PasskeyProof> {
  return sign(await (route === 'stepUpOptions' ? call(route) : call(route, { body: {} })));
}

/**
 * Runs `work`, and retries it after step-up authentication if the node requires that.
 *
 * @param ask - prompts the operator; resolves to false on cancel
 * @throws ApiError STEP_UP_CANCELLED, or any error of `work`
 */
export async function withStepUp<T>(work: () => Promise<T>, ask: () => Promise<boolean>): Promise<T> {
  try {
    return await work();
  } catch (cause) {
    if (!(cause instanceof ApiError) || cause.code !== 'STEP_UP_REQUIRED') throw cause;
    if (!(await ask())) throw new ApiError('STEP_UP_CANCELLED', 0, '');
    return work();
  }
}

/**
 * @param name - The typed username, if any. Only a node with too many passkeys to list needs it, for non-resident keys.
 * @throws ApiError PASSKEY_REFUSED, PASSKEY_CANCELLED
 */
export async function logInByPasskey(name: string): Promise<void> {
  const ask = (body: AdminBody<'passkeyLoginOptions'>) => call('passkeyLoginOptions', { body });
  // First without the name, which a browser may have filled in for another node on `localhost`.
  const anyone = await ask({});
  const isListed = ((anyone.options as RequestOptions).allowCredentials ?? []).length > 0;
  const proof = await sign(isListed || name === '' ? anyone : await ask({ name }));
  await call('logInByPasskey', { body: { ...proof, cookie: true } });
}

/** The node sets the session token as a cookie. @throws ApiError LOGIN_REFUSED, LOGIN_LOCKED */
export async function logInByPassword(name: string, password: string): Promise<void> {
  await call('logIn', { body: { name, password, cookie: true } });
}

/** Step-up authentication. @throws ApiError STEP_UP_REFUSED, PASSKEY_CANCELLED */
export async function proveByPasskey(): Promise<void> {
  await call('stepUp', { body: await passkeyProof('stepUpOptions') });
}

/** Step-up authentication. @throws ApiError STEP_UP_REFUSED */
export async function proveByPassword(password: string): Promise<void> {
  await call('stepUp', { body: { password } });
}

/** Creates and registers a passkey. @throws ApiError PASSKEY_REFUSED, PASSKEY_CANCELLED, STEP_UP_REQUIRED */
export async function addPasskey(label: string, { isElsewhere = false } = {}): Promise<void> {
  const { challengeId, options } = await call('passkeyOptions');
  const selection = (options as unknown as CreationOptions).authenticatorSelection;
  // The browser then offers another phone or a security key, instead of this device.
  const elsewhere = { authenticatorSelection: { ...selection, authenticatorAttachment: 'cross-platform' } };
  const created = await create({ challengeId, options: { ...options, ...(isElsewhere && elsewhere) } });
  await call('addPasskey', { body: { ...created, label } });
}

/**
 * Registers a passkey with a setup code, and logs in. It is labelled with the host name, the only one where it works.
 *
 * @param name - Empty for the code's own operator, or the only admin.
 * @throws ApiError SETUP_REFUSED, SETUP_NAME_REFUSED, PASSKEY_REFUSED, PASSKEY_CANCELLED
 */
export async function registerByCode(code: string, name: string): Promise<void> {
  const body = { code, ...(name === '' ? {} : { name }) };
  const created = await create(await call('passkeySetupOptions', { body }));
  await call('setUpPasskey', {
    body: { ...body, ...created, label: window.location.hostname.slice(0, 60) },
  });
  localStorage.setItem(REPLACEMENT_KEY, created.response.id);
}
