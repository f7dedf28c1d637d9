import {
  decodeBase64url,
  encodeBase64url,
  sha256,
  type SigningKey,
  utf8,
  verifyEd25519,
} from '@wardkeep/crypto/internal';
import { peerSigningText, PROTOCOL_VERSION } from '@wardkeep/protocol/internal';

/** The authentication header of a peer request. */
export interface PeerHeader {
  /** Index of the sender. */
  readonly index: number;
  /** Milliseconds since the Unix epoch, by the sender's clock. */
  readonly timestamp: number;
  /** 16 random bytes, base64url. */
  readonly nonce: string;
  /** SHA-256 of the body as sent, base64url. It lets the recipient check the signature before reading the body. */
  readonly bodyDigest: string;
  readonly signature: string;
}

/** The request data that the signature covers in addition to the header's fields. */
interface SignedRequest {
  readonly method: string;
  /** Path without the query. */
  readonly path: string;
  /** Signing key of the recipient, base64url. It prevents replaying the request to another guardian. */
  readonly recipientKey: string;
}

const HEADER = /^\d{1,4}\.(\d{1,3})\.(\d{1,16})\.([A-Za-z0-9_-]{22})\.([A-Za-z0-9_-]{43})\.([A-Za-z0-9_-]{86})$/;
/** The only part of the header that all protocol versions share. */
const VERSION = /^(\d{1,4})\./;

/** The header value for a request. `body` is as sent, or empty; other arguments are as in {@link PeerHeader}. */
export function signPeerHeader(
  request: SignedRequest & { readonly body: Uint8Array },
  index: number,
  key: SigningKey,
  timestamp: number,
  nonce: Uint8Array,
): string {
  const unsigned = { timestamp, nonce: encodeBase64url(nonce), bodyDigest: encodeBase64url(sha256(request.body)) };
  const signature = encodeBase64url(key.sign(utf8(textOf(request, unsigned))));
  return [PROTOCOL_VERSION, index, timestamp, unsigned.nonce, unsigned.bodyDigest, signature].join('.');
}

/** Reads the protocol version from an untrusted header, or returns null. Check it before parsing the rest. */
export function versionOfPeerHeader(value: unknown): number | null {
  const version = typeof value === 'string' ? VERSION.exec(value)?.[1] : undefined;
  return version === undefined ? null : Number(version);
}

/** Parses an untrusted header. Returns null if it is malformed. */
export function parsePeerHeader(value: unknown): PeerHeader | null {
  const parts = typeof value === 'string' ? HEADER.exec(value) : null;
  if (parts === null) return null;
  const [, index = '', timestamp = '', nonce = '', bodyDigest = '', signature = ''] = parts;
  return { index: Number(index), timestamp: Number(timestamp), nonce, bodyDigest, signature };
}

/** Verifies the signature under a base64url key. The caller must still compare the body with the header's digest. */
export function isSignedPeerRequest(request: SignedRequest, header: PeerHeader, signerKey: string): boolean {
  let signature: Uint8Array;
  try {
    signature = decodeBase64url(header.signature);
  } catch {
    return false;
  }
  return verifyEd25519(decodeBase64url(signerKey), utf8(textOf(request, header)), signature);
}

function textOf(
  { method, path, recipientKey }: SignedRequest,
  { timestamp, nonce, bodyDigest }: Pick<PeerHeader, 'timestamp' | 'nonce' | 'bodyDigest'>,
): string {
  return peerSigningText({ method, path, recipientKey, bodyDigest, timestamp, nonce });
}
