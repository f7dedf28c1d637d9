/** Signatures that bind a node's response to one request (docs/protocol/responses.md). */
import {
  canonicalizeReceived,
  canonicalizeSent,
  CryptoError,
  decodeBase64url,
  encodeBase64url,
  type Rng,
  sha256,
  type SigningKey,
  utf8,
  verifyEd25519,
} from '@wardkeep/crypto/internal';
import * as z from 'zod';
import type { Membership } from '../membership/membership.js';
import { base64urlOf, publicKeyText, signatureField, signingKeyField } from '../statements/fields.js';
import { hasPayload } from './frame.js';

const NONCE_BYTES = 16;

/** Each side has written one of the two bodies, and has parsed the other from bytes that a proxy may have changed. */
const SIDES = {
  node: { request: canonicalizeReceived, response: canonicalizeSent },
  caller: { request: canonicalizeSent, response: canonicalizeReceived },
};

/** The member with which a public request asks for a signed response, and names the key that the caller knows. */
export const signatureRequest = z.object({
  signResponse: z.object({ key: signingKeyField, nonce: base64urlOf(NONCE_BYTES) }),
});
const signedBody = z.object({ responseSignature: z.object({ key: signingKeyField, signature: signatureField }) });

/** The request that a response is for. A peer's header already covers its body and a nonce. */
export type AnsweredRequest = { readonly path: string } & ({ readonly body: object } | { readonly peerHeader: string });

interface Response<Body> {
  readonly status: number;
  readonly body: Body;
}

/** `other-key` is unauthenticated: a hint that the two sides know different epochs or generations. */
export type ResponseCheck = 'valid' | 'unsigned' | 'other-key' | 'invalid';

/**
 * The keys that may sign for a member, the one to ask for first: its newest, and its key in the agreed config, which it
 * may have entered already.
 *
 * @throws ProtocolError GUARDIAN_UNKNOWN
 */
export function responseKeysOf(membership: Membership, index: number): readonly [string, ...string[]] {
  const { signingKey } = membership.getMember(index);
  const next = membership.agreed?.guardians.filter((guardian) => guardian.index === index) ?? [];
  return [signingKey, ...next.map((guardian) => guardian.signingKey)];
}

/** Adds a {@link signatureRequest} with a fresh nonce to a body. */
export function withSignatureRequest<Body extends object>(body: Body, key: string, rng: Rng): Body {
  return { ...body, signResponse: { key, nonce: encodeBase64url(rng.bytes(NONCE_BYTES)) } };
}

/** Returns the body with its `responseSignature`, or unchanged if either body has no canonical form. */
export function signResponse(request: AnsweredRequest, response: Response<object>, key: SigningKey): object {
  const text = findResponseText('node', request, response);
  if (text === null) return response.body;
  const signature = encodeBase64url(key.sign(utf8(text)));
  return { ...response.body, responseSignature: { key: publicKeyText(key), signature } };
}

/** Checks that one of `keys` signed an untrusted response to exactly this request. */
export function checkResponse(
  request: AnsweredRequest,
  { status, body }: Response<unknown>,
  keys: readonly string[],
): ResponseCheck {
  const signed = signedBody.safeParse(body);
  if (!signed.success) return 'unsigned';
  const { key, signature } = signed.data.responseSignature;
  if (!keys.includes(key)) return 'other-key';
  const text = findResponseText('caller', request, { status, body: body as object });
  const isValid = text !== null && verifyEd25519(decodeBase64url(key), utf8(text), decodeBase64url(signature));
  return isValid ? 'valid' : 'invalid';
}

/** The signed text; null if a body has no canonical form. A request's payload is bound by a digest in its JSON. */
function findResponseText(
  side: keyof typeof SIDES,
  request: AnsweredRequest,
  { status, body }: Response<object>,
): string | null {
  const lines = [
    'wardkeep/2/response',
    request.path,
    'peerHeader' in request ? request.peerHeader : findJsonDigest(request.body, SIDES[side].request),
    String(status),
    findJsonDigest({ ...body, responseSignature: undefined }, SIDES[side].response),
    hasPayload(body) ? encodeBase64url(sha256(body.payload)) : '',
  ];
  return lines.includes(null) ? null : lines.join('\n');
}

function findJsonDigest(body: object, canonicalize: (body: object) => string): string | null {
  try {
    return encodeBase64url(sha256(utf8(canonicalize(hasPayload(body) ? { ...body, payload: undefined } : body))));
  } catch (error) {
    if (error instanceof CryptoError && error.code === 'JSON_UNSUPPORTED') return null;
    throw error;
  }
}
