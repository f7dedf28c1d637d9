/** Signatures that bind a node's response to one request (docs/protocol/responses.md). */
import {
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
import { suiteOf } from '../membership/suite.js';
import { base64urlOf, publicKeyText, signatureField, signingKeyField } from '../statements/fields.js';
import { hasPayload } from './frame.js';

const NONCE_BYTES = 16;
/** Far deeper than any body, and shallow enough for the stack. */
const MAX_DEPTH = 64;

/** The member with which a public request asks for a signed response, and names the key that the caller knows. */
export const signatureRequest = z.object({
  signResponse: z.strictObject({ key: signingKeyField, nonce: base64urlOf(NONCE_BYTES) }),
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
 * @returns `isRequired` is false in a suite 1 config, whose guardians may run a release that does not sign
 * @throws ProtocolError GUARDIAN_UNKNOWN
 */
export function responseKeysOf(membership: Membership, index: number) {
  const { epoch, signingKey } = membership.getMember(index);
  const next = membership.agreed?.guardians.filter((guardian) => guardian.index === index) ?? [];
  const keys: readonly [string, ...string[]] = [signingKey, ...next.map((guardian) => guardian.signingKey)];
  const isRequired = membership.configsInUse.some((each) => each.epoch === epoch && suiteOf(each) === 'wardkeep-2');
  return { keys, isRequired };
}

/** Adds a {@link signatureRequest} with a fresh nonce to a body. Nodes that do not sign reject it. */
export function withSignatureRequest(body: object, key: string, rng: Rng): object {
  return { ...body, signResponse: { key, nonce: encodeBase64url(rng.bytes(NONCE_BYTES)) } };
}

/** Returns the body with its `responseSignature`, or unchanged if either body nests too deeply to be signed. */
export function signResponse(request: AnsweredRequest, response: Response<object>, key: SigningKey): object {
  const text = findResponseText(request, response);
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
  const text = findResponseText(request, { status, body: body as object });
  const isValid = text !== null && verifyEd25519(decodeBase64url(key), utf8(text), decodeBase64url(signature));
  return isValid ? 'valid' : 'invalid';
}

/** The signed text; null if a body nests too deeply. A request's payload is bound by a digest in its JSON. */
function findResponseText(request: AnsweredRequest, { status, body }: Response<object>): string | null {
  const lines = [
    'wardkeep/2/response',
    request.path,
    'peerHeader' in request ? request.peerHeader : findJsonDigest(request.body),
    String(status),
    findJsonDigest({ ...body, responseSignature: undefined }),
    hasPayload(body) ? encodeBase64url(sha256(body.payload)) : '',
  ];
  return lines.includes(null) ? null : lines.join('\n');
}

function findJsonDigest(body: object): string | null {
  const json = findSortedJson(hasPayload(body) ? { ...body, payload: undefined } : body, 0);
  return json === null ? null : encodeBase64url(sha256(utf8(json)));
}

/** RFC 8785 of what `JSON.stringify` sends. `canonicalize` would reject undefined members, fractions and cut strings. */
function findSortedJson(value: unknown, depth: number): string | null {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value ?? null);
  if (depth === MAX_DEPTH) return null;
  if (Array.isArray(value)) {
    const items = value.map((item) => findSortedJson(item, depth + 1));
    return items.includes(null) ? null : `[${items.join(',')}]`;
  }
  const members: string[] = [];
  for (const [name, member] of Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))) {
    if (member === undefined) continue;
    const json = findSortedJson(member, depth + 1);
    if (json === null) return null;
    members.push(`${JSON.stringify(name)}:${json}`);
  }
  return `{${members.join(',')}}`;
}
