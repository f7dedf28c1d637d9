import { startAuthentication, startRegistration } from '@simplewebauthn/browser';
import { loginResponse, passkeyView, stepUpResponse, webauthnOptions } from '@wardkeep/protocol/internal';
import { ApiError, call } from '../../api/request.js';

type RequestOptions = Parameters<typeof startAuthentication>[0]['optionsJSON'];
type CreationOptions = Parameters<typeof startRegistration>[0]['optionsJSON'];

/** Passkeys need a secure context: HTTPS or localhost. */
export const hasPasskeys = (): boolean => window.isSecureContext && 'PublicKeyCredential' in window;

async function byAuthenticator<T>(work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (cause) {
    if (cause instanceof ApiError) throw cause;
    throw new ApiError('PASSKEY_CANCELLED', 0, '');
  }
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
  const ask = (body: object) => call('passkeyLoginOptions', webauthnOptions, { body });
  // First without the name, which a browser may have filled in for another node on `localhost`.
  const anyone = await ask({});
  const isListed = ((anyone.options as RequestOptions).allowCredentials ?? []).length > 0;
  const { challengeId, options } = isListed || name === '' ? anyone : await ask({ name });
  const optionsJSON = options as unknown as RequestOptions;
  const response = await byAuthenticator(() => startAuthentication({ optionsJSON }));
  await call('logInByPasskey', loginResponse, { body: { challengeId, response, cookie: true } });
}

/** The node sets the session token as a cookie. @throws ApiError LOGIN_REFUSED, LOGIN_LOCKED */
export async function logInByPassword(name: string, password: string): Promise<void> {
  await call('logIn', loginResponse, { body: { name, password, cookie: true } });
}

/** Step-up authentication. @throws ApiError STEP_UP_REFUSED, PASSKEY_CANCELLED */
export async function proveByPasskey(): Promise<void> {
  const { challengeId, options } = await call('stepUpOptions', webauthnOptions, { body: {} });
  const optionsJSON = options as unknown as RequestOptions;
  const response = await byAuthenticator(() => startAuthentication({ optionsJSON }));
  await call('stepUp', stepUpResponse, { body: { challengeId, response } });
}

/** Step-up authentication. @throws ApiError STEP_UP_REFUSED */
export async function proveByPassword(password: string): Promise<void> {
  await call('stepUp', stepUpResponse, { body: { password } });
}

/** Creates and registers a passkey. @throws ApiError PASSKEY_REFUSED, PASSKEY_CANCELLED, STEP_UP_REQUIRED */
export async function addPasskey(label: string): Promise<void> {
  const { challengeId, options } = await call('passkeyOptions', webauthnOptions, { body: {} });
  const optionsJSON = options as unknown as CreationOptions;
  const response = await byAuthenticator(() => startRegistration({ optionsJSON }));
  await call('addPasskey', passkeyView, { body: { challengeId, label, response } });
}
