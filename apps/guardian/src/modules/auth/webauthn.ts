import type { AuthenticationResponseJSON, RegistrationResponseJSON } from '@simplewebauthn/server';
import { utf8 } from '@wardkeep/crypto/internal';
import type { Request } from 'express';
import { isFromInternet, type LoginCookieService } from '../../platform/http/index.js';
import type { Keystore } from '../../platform/keystore/keystore.js';

/** COSE: EdDSA, ES256, RS256. */
export const ALGORITHMS = [-8, -7, -257] as const;

/** The WebAuthn relying party. */
export interface PasskeySite {
  /** Host without port, to which passkeys are bound. */
  readonly rpId: string;
  readonly origin: string;
  readonly isInternet: boolean;
}

interface NewCredential {
  readonly id: string;
  /** COSE key. */
  readonly publicKey: Uint8Array;
  readonly counter: number;
}

/**
 * Derives the relying party from the `Origin` header. A page on another host cannot use this node's passkeys, because
 * browsers bind them to host names.
 *
 * @throws ProblemError `CSRF_REFUSED` unless the request is from the node's own page.
 */
export function siteOf(request: Request, cookie: LoginCookieService): PasskeySite {
  cookie.assertSameOrigin(request);
  const origin = request.headers.origin ?? '';
  return { origin, rpId: new URL(origin).hostname, isInternet: isFromInternet(request) };
}

/**
 * An authenticator keeps one passkey per host name and user handle, and every tunnelled node is `localhost`. The handle
 * therefore depends on the root key, which differs between guardians and outlasts reshares and restores.
 */
export function userHandleOf(name: string, keystore: Keystore): Uint8Array {
  return keystore.lookupHmac(utf8(`passkey user/${name}`));
}

/** Verifies an untrusted registration response. Returns the new credential, or null if verification fails. */
export async function findCredential(
  response: object,
  challenge: string,
  { origin, rpId }: PasskeySite,
): Promise<NewCredential | null> {
  // Imported lazily: most nodes have no passkeys, and the package pulls in an ASN.1 library.
  const { verifyRegistrationResponse } = await import('@simplewebauthn/server');
  try {
    const { registrationInfo } = await verifyRegistrationResponse({
      response: response as RegistrationResponseJSON,
      expectedChallenge: challenge,
      expectedOrigin: origin,
      expectedRPID: rpId,
      requireUserVerification: true,
      supportedAlgorithmIDs: [...ALGORITHMS],
    });
    return registrationInfo?.credential ?? null;
  } catch {
    return null;
  }
}

/** Verifies an untrusted authentication response. Returns the signature counter, or null if verification fails. */
export async function findCounter(
  response: object,
  challenge: string,
  { origin, rpId }: PasskeySite,
  passkey: { readonly id: string; readonly public_key: Uint8Array; readonly counter: number },
): Promise<number | null> {
  const { verifyAuthenticationResponse } = await import('@simplewebauthn/server');
  try {
    const { verified, authenticationInfo } = await verifyAuthenticationResponse({
      response: response as AuthenticationResponseJSON,
      expectedChallenge: challenge,
      expectedOrigin: origin,
      expectedRPID: rpId,
      requireUserVerification: true,
      credential: { id: passkey.id, publicKey: Uint8Array.from(passkey.public_key), counter: passkey.counter },
    });
    return verified ? authenticationInfo.newCounter : null;
  } catch {
    return null;
  }
}
