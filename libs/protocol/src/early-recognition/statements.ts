/**
 * The signed statements of the early format, as far as a reader needs them. The schemas are separate from today's so that those can
 * change. They are loose, because ids, signatures and MACs cover every member.
 */
import {
  canonicalize,
  CryptoError,
  decodeBase64url,
  encodeBase64url,
  sha256,
  utf8,
  verifyEd25519,
} from '@wardkeep/crypto/internal';
import { ProtocolError } from '../errors.js';
import { base64urlOf, perPath } from '../statements/fields.js';
import * as z from 'zod';

const bytes32 = base64urlOf(32);

/** Only cards of the early format have an `instanceKey`. */
export const earlyCard = z.looseObject({
  type: z.literal('guardian-card'),
  name: z.string(),
  instanceKey: bytes32,
  signer: z.looseObject({ key: bytes32 }),
});

const config = z.looseObject({
  type: z.literal('federation-config'),
  name: z.string(),
  recoverThreshold: z.int().min(1),
  approvalThreshold: z.int().min(1),
  guardians: z.array(z.looseObject({ index: z.int().min(1), card: z.string() })).min(1),
});

const pathHeader = z.looseObject({
  unlock: z.enum(['memorable', 'phrase', 'quorum']),
  kdf: z.looseObject({ name: z.literal('argon2id'), memoryKib: z.int(), passes: z.int(), parallelism: z.int() }),
  salt: base64urlOf(16),
  normalization: z.literal('memorable-1'),
  claimKey: bytes32,
});

const manifest = z.looseObject({
  type: z.literal('manifest'),
  federationId: bytes32,
  issuedAt: z.int(),
  header: z.looseObject({
    backupId: z.string(),
    backupVersion: z.int(),
    ownerKey: bytes32,
    lookupVersion: z.literal(1),
    paths: perPath(pathHeader),
  }),
  encryptedKeyDigests: perPath(bytes32),
  payload: z.looseObject({ digest: bytes32, length: z.int() }),
  macs: perPath(bytes32),
});
export type EarlyManifest = z.infer<typeof manifest>;

const epochPart = z.looseObject({
  type: z.literal('epoch-part'),
  manifestId: bytes32,
  paths: perPath(
    z.looseObject({
      oprfCommitments: z.array(bytes32),
      releaseCommitments: z.array(bytes32),
      shardDigests: z.array(z.looseObject({ index: z.int(), digest: bytes32 })),
    }),
  ),
});
export type EarlyEpochPart = z.infer<typeof epochPart>;

const signatures = z.array(z.object({ key: bytes32, signature: base64urlOf(64) }));

/** @returns undefined for text that is not JSON; the engine's error is dropped because it quotes the text */
export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

interface Statement<Body> {
  readonly id: string;
  readonly body: Body;
  readonly isSignedBy: (key: string) => boolean;
}

function findStatement<Body extends { type: string }>(text: string, schema: z.ZodType<Body>): Statement<Body> | null {
  const envelope = z.object({ body: schema, signatures }).safeParse(parseJson(text)).data;
  if (envelope === undefined) return null;
  let signed: Uint8Array;
  try {
    signed = utf8(`wardkeep/1/${envelope.body.type}\n${canonicalize(envelope.body)}`);
  } catch (error) {
    // A value without a canonical form was never signed.
    if (error instanceof CryptoError) return null;
    throw error;
  }
  const isSignedBy = (key: string): boolean =>
    envelope.signatures.some(
      (each) => each.key === key && verifyEd25519(decodeBase64url(key), signed, decodeBase64url(each.signature)),
    );
  return { id: encodeBase64url(sha256(signed)), body: envelope.body, isSignedBy };
}

/** A founding config. The early format had no reshare, so a federation has no other. */
export interface EarlyConfig {
  /** The hash of the config. */
  readonly federationId: string;
  readonly name: string;
  readonly recoverThreshold: number;
  readonly approvalThreshold: number;
  readonly guardians: readonly { readonly index: number; readonly name: string; readonly signingKey: string }[];
}

/** @returns null unless the text is a config with cards of the early format */
export function findEarlyConfig(text: string): EarlyConfig | null {
  const found = findStatement(text, config);
  if (found === null) return null;
  const guardians = found.body.guardians.flatMap(({ index, card }) => {
    const body = findStatement(card, earlyCard)?.body;
    return body === undefined ? [] : [{ index, name: body.name, signingKey: body.signer.key }];
  });
  if (guardians.length < found.body.guardians.length) return null;
  const { name, recoverThreshold, approvalThreshold } = found.body;
  return { federationId: found.id, name, recoverThreshold, approvalThreshold, guardians };
}

/** @throws ProtocolError MANIFEST_INVALID unless it has this id, is of this federation and is signed by its owner key */
export function verifyEarlyManifest(text: string, expected: { id: string; federationId: string }): EarlyManifest {
  const found = findStatement(text, manifest);
  const isExpected = found?.id === expected.id && found.body.federationId === expected.federationId;
  if (isExpected && found.isSignedBy(found.body.header.ownerKey)) return found.body;
  throw new ProtocolError('MANIFEST_INVALID', 'manifest is not the one that the owner signed');
}

/** @throws ProtocolError MANIFEST_INVALID unless it belongs to this manifest and is signed by its owner key */
export function verifyEarlyEpochPart(text: string, expected: { manifestId: string; ownerKey: string }): EarlyEpochPart {
  const found = findStatement(text, epochPart);
  if (found?.body.manifestId === expected.manifestId && found.isSignedBy(expected.ownerKey)) return found.body;
  throw new ProtocolError('MANIFEST_INVALID', 'epoch part is not the one that the owner signed');
}
