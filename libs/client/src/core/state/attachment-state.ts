/** Stored form of a ciphertext that waits for its upload. A large one lies beside the state, which is rewritten at every step. */
import { encodeBase64url } from '@wardkeep/crypto/internal';
import { base64urlUpTo, digestField } from '@wardkeep/protocol/internal';
import * as z from 'zod';

const MAX_INLINE_BYTES = 64 * 1024;

/** Names bytes that lie beside the state. */
export interface Attachment {
  /** Their SHA-256, base64url. */
  readonly digest: string;
  readonly length: number;
}

/** The bytes in base64url, or their name. */
export type StoredBytes = string | Attachment;

/** Inline bytes may have any permitted size, because states without attachments hold them so. */
export const storedBytesField = (maxBytes: number) =>
  z.union([base64urlUpTo(maxBytes), z.strictObject({ digest: digestField, length: z.int().min(1).max(maxBytes) })]);

/** @param digest - SHA-256 of the bytes, base64url */
export const storedFormOf = (bytes: Uint8Array, digest: string): StoredBytes =>
  bytes.length > MAX_INLINE_BYTES ? { digest, length: bytes.length } : encodeBase64url(bytes);

interface WithCiphertexts {
  readonly enrolments: readonly { readonly payload: StoredBytes }[];
  readonly claims: readonly { readonly documents: readonly { readonly content: StoredBytes | null }[] }[];
}

/** The attachments that a state names, in its order. */
export const attachmentsOf = ({ enrolments, claims }: WithCiphertexts): Attachment[] =>
  [
    ...enrolments.map(({ payload }) => payload),
    ...claims.flatMap(({ documents }) => documents.map(({ content }) => content)),
  ].filter((stored) => stored !== null && typeof stored !== 'string');
