/** Encrypts a claim's evidence files, and detects their media type. */
import {
  aeadOverhead,
  decodeBase64url,
  encodeBase64url,
  openAead,
  sealAead,
  sha256,
  utf8,
  type Rng,
} from '@wardkeep/crypto/internal';
import { ProtocolError } from '../errors.js';
import { LIMITS } from '../limits.js';
import { evidenceItem } from '../statements/claims.js';
import type * as z from 'zod';

/** The public description of an evidence file. */
export type EvidenceItem = z.infer<typeof evidenceItem>;

/** A document that a claimant shows the guardians. */
export interface EvidenceInput {
  readonly mediaType: EvidenceItem['mediaType'];
  readonly bytes: Uint8Array;
  /** The fact that it proves. Defaults to `identity`. */
  readonly kind?: EvidenceItem['kind'];
}

/** A document encrypted once for all guardians. Its key is sealed to each of them separately. */
export interface SealedEvidence {
  readonly item: EvidenceItem;
  /** 32 bytes, base64url. */
  readonly key: string;
  readonly ciphertext: Uint8Array;
}

/** Associated data of an encrypted evidence file. */
const AAD = utf8('wardkeep/1/evidence');
const KEY_BYTES = 32;

/** Magic numbers: ISO 32000-1 7.5.2, PNG (third edition) 5.2, ISO/IEC 10918-1 B.1.1.3. */
const FILE_SIGNATURES: readonly (readonly [EvidenceItem['mediaType'], readonly number[]])[] = [
  ['application/pdf', [0x25, 0x50, 0x44, 0x46, 0x2d]],
  ['image/png', [0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a]],
  ['image/jpeg', [0xff, 0xd8, 0xff]],
];

/** Editors and scanners may put a byte order mark and white space before a PDF's header, and readers skip both. */
const BYTE_ORDER_MARK = [0xef, 0xbb, 0xbf] as const;
const PDF_WHITE_SPACE: readonly (number | undefined)[] = [0x00, 0x09, 0x0a, 0x0c, 0x0d, 0x20];
const PDF_WHITE_SPACE_MAXIMUM = 64;

/** Detects a document's media type from its content; null for a type that guardians do not accept. */
export function findEvidenceType(bytes: Uint8Array): EvidenceItem['mediaType'] | null {
  const found = FILE_SIGNATURES.find(([mediaType, beginning]) => {
    const start = mediaType === 'application/pdf' ? startOfPdf(bytes) : 0;
    return beginning.every((byte, at) => bytes[start + at] === byte);
  });
  return found?.[0] ?? null;
}

function startOfPdf(bytes: Uint8Array): number {
  let start = BYTE_ORDER_MARK.every((byte, at) => bytes[at] === byte) ? BYTE_ORDER_MARK.length : 0;
  while (start < PDF_WHITE_SPACE_MAXIMUM && PDF_WHITE_SPACE.includes(bytes[start])) start += 1;
  return start;
}

/** The largest document, in bytes before encryption. */
export const MAX_EVIDENCE_BYTES = LIMITS.evidenceBytes - aeadOverhead;

/** @throws ProtocolError EVIDENCE_TOO_LARGE; CLAIM_INVALID for an unsupported media type */
export function requireSealableEvidence(mediaType: EvidenceInput['mediaType'], length: number): void {
  if (length > MAX_EVIDENCE_BYTES) {
    throw new ProtocolError('EVIDENCE_TOO_LARGE', `evidence must be at most ${MAX_EVIDENCE_BYTES} bytes`);
  }
  if (!evidenceItem.shape.mediaType.safeParse(mediaType).success)
    throw new ProtocolError('CLAIM_INVALID', 'evidence must be a PDF, PNG or JPEG');
}

/**
 * Encrypts an evidence file under a fresh key.
 *
 * @throws ProtocolError as {@link requireSealableEvidence}
 */
export function sealEvidence(input: EvidenceInput, rng: Rng): SealedEvidence {
  requireSealableEvidence(input.mediaType, input.bytes.length);
  const key = rng.bytes(KEY_BYTES);
  const ciphertext = sealAead(key, input.bytes, AAD, rng);
  const { mediaType, kind = 'identity' } = input;
  const item = { digest: evidenceDigest(ciphertext), size: ciphertext.length, mediaType, kind };
  return { item, key: encodeBase64url(key), ciphertext };
}

/**
 * @param key - base64url
 * @throws CryptoError AEAD_FAILED
 */
export function openEvidence(ciphertext: Uint8Array, key: string): Uint8Array {
  return openAead(decodeBase64url(key), ciphertext, AAD);
}

/** Identifies an evidence file: SHA-256 of its ciphertext, base64url. */
export function evidenceDigest(ciphertext: Uint8Array): string {
  return encodeBase64url(sha256(ciphertext));
}
