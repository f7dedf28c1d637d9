/**
 * Proofs with which a request is charged to a key instead of its address (docs/protocol/responses.md#sender-proofs). They travel
 * in the URL, so that a node can check them before it reads a body, and every transport passes them on. They authorise nothing.
 */
import {
  decodeBase64url,
  encodeBase64url,
  hasSmallOrder,
  type Rng,
  sha256,
  type SigningKey,
  signingKeyPairFromSeed,
  utf8,
  verifyEd25519,
} from '@wardkeep/crypto/internal';
import * as z from 'zod';
import { base64urlOf, publicKeyText, signatureField, signingKeyField, statementIdField } from '../statements/fields.js';

/** The query parameter that holds a proof. It is repeated for each key. */
export const SENDER_PARAMETER = 'sender';
/** For how long a node accepts proofs over its challenge, in milliseconds. */
export const CHALLENGE_LIFETIME_MS = 10 * 60_000;
/** Stands for the index of a node that the device knows only by its address. */
export const ANY_GUARDIAN_INDEX = 0;

const NONCE_BYTES = 12;
const POINT_BYTES = 32;

/** What a key is to the node: an admission code's, an invite's, an owner's, or the session key of a claim. */
export const SENDER_KINDS = ['code', 'invite', 'owner', 'claim'] as const;

/** A key that a guardian may know. */
export interface SenderKey {
  readonly kind: (typeof SENDER_KINDS)[number];
  readonly key: SigningKey;
  /** Set for a session key. */
  readonly claimId?: string;
}

/** The request that a proof is good for. */
export interface ProofTarget {
  readonly federationId: string;
  readonly guardianIndex: number;
  readonly path: string;
  /** The node's time from a `RATE_LIMITED` response, so that the device's own clock does not matter. */
  readonly challenge: number;
}

const wholeNumber = z
  .string()
  .regex(/^\d{1,15}$/)
  .transform(Number);

const proofFields = z
  .tuple([
    z.enum(SENDER_KINDS),
    signingKeyField,
    z.union([z.literal(''), statementIdField]),
    wholeNumber,
    wholeNumber,
    base64urlOf(NONCE_BYTES),
    signatureField,
  ])
  .transform(([kind, key, claimId, guardianIndex, challenge, nonce, signature]) => ({
    ...{ kind, key, claimId },
    ...{ guardianIndex, challenge, nonce, signature },
  }));

/** A proof that is well-formed, but not verified. */
export type SenderProof = z.output<typeof proofFields>;

/** Signs a proof for one request. It needs no escaping in a URL. */
export function signSenderProof({ kind, key, claimId = '' }: SenderKey, target: ProofTarget, rng: Rng): string {
  const nonce = encodeBase64url(rng.bytes(NONCE_BYTES));
  const signature = encodeBase64url(key.sign(bytesOf(target, nonce)));
  return [kind, publicKeyText(key), claimId, target.guardianIndex, target.challenge, nonce, signature].join('.');
}

/** Parses the values of {@link SENDER_PARAMETER}. It leaves out malformed ones, and takes at most as many as there are kinds. */
export const findSenderProofs = (texts: readonly string[]): SenderProof[] =>
  texts.slice(0, SENDER_KINDS.length).flatMap((text) => proofFields.safeParse(text.split('.')).data ?? []);

/** Whether the key's holder has made the proof lately, for this guardian and route. The caller must accept each nonce only once. */
export function isSenderProven(proof: SenderProof, expected: Omit<ProofTarget, 'challenge'>, now: number): boolean {
  const { guardianIndex, challenge, key, nonce } = proof;
  if (guardianIndex !== expected.guardianIndex && guardianIndex !== ANY_GUARDIAN_INDEX) return false;
  if (Math.abs(now - challenge) > CHALLENGE_LIFETIME_MS) return false;
  const signature = decodeBase64url(proof.signature);
  // No rate limit precedes this check, and such a signature would take thirty times as long. No honest signer makes one.
  if (hasSmallOrder(signature.subarray(0, POINT_BYTES))) return false;
  return verifyEd25519(decodeBase64url(key), bytesOf({ ...expected, guardianIndex, challenge }, nonce), signature);
}

/** Hashes an admission code for storage. */
export const admissionDigestOf = (code: string): Uint8Array => sha256(utf8(`wardkeep/1/admission-code/${code}`));

/** The key with which the holder of an admission code signs a sender proof. The node derives it from the stored digest. */
export const admissionKeyOf = (digest: Uint8Array): SigningKey =>
  signingKeyPairFromSeed(sha256(utf8(`wardkeep/2/admission-key/${encodeBase64url(digest)}`)));

/** The bytes that a sender proof signs. */
function bytesOf({ federationId, guardianIndex, path, challenge }: ProofTarget, nonce: string): Uint8Array {
  return utf8(['wardkeep/2/sender', federationId, guardianIndex, path, challenge, nonce].join('\n'));
}
