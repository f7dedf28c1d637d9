/** Signing, parsing and identifying statement envelopes (docs/protocol/statements.md). */
import {
  canonicalize,
  decodeBase64url,
  encodeBase64url,
  parseCanonical,
  sha256,
  utf8,
  verifyEd25519,
  type SigningKey,
} from '@wardkeep/crypto/internal';
import { ProtocolError } from '../errors.js';
import { LIMITS } from '../limits.js';
import {
  publicKeyText,
  signatureField,
  signingKeyField,
  type FederationId,
  type SigningKeyText,
  type StatementId,
  statementIdField,
} from './fields.js';
import { isStatementType, STATEMENT_SCHEMAS, type AnyBody, type Body, type StatementType } from './registry.js';
import * as z from 'zod';

/** Canonical JSON of an envelope `{body, signatures[]}`. Nodes store and exchange it byte for byte. */
type EnvelopeText = string & { readonly __envelope?: never };

const envelopeSchema = z.strictObject({
  body: z.looseObject({ type: z.string(), version: z.unknown() }),
  signatures: z
    .array(z.strictObject({ key: signingKeyField, signature: signatureField }))
    .min(1)
    // A config has the signatures of up to 50 old and 50 new guardians.
    .max(100),
});

export interface Signature {
  readonly key: SigningKeyText;
  readonly signature: string;
}

/** A well-formed statement whose signatures have not been verified. */
export interface ParsedStatement<T extends StatementType = StatementType> {
  readonly id: StatementId;
  readonly body: T extends StatementType ? Body<T> : never;
  readonly signatures: readonly Signature[];
  readonly text: EnvelopeText;
}

declare const verified: unique symbol;
/** A statement whose signature was checked against an expected key; only the `verify…` functions make one. */
export interface VerifiedStatement<T extends StatementType = StatementType> extends ParsedStatement<T> {
  readonly [verified]: true;
}

/** The signed bytes: `"wardkeep/1/" + type + "\n" + JCS(body)`. */
export function signingBytes(body: AnyBody): Uint8Array {
  return signingBytesOf(body.type, canonicalize(body));
}

/** The bytes that the signatures of a statement cover. */
const signingBytesOf = (type: StatementType, bodyText: string): Uint8Array => utf8(`wardkeep/1/${type}\n${bodyText}`);

/** Identifier of a statement: SHA-256 of its signing bytes, signatures excluded. */
export function statementId(body: AnyBody): StatementId {
  return statementIdField.parse(encodeBase64url(sha256(signingBytes(body))));
}

/** The fields common to all statements of an owner or a claimant. `issuedAt` is in milliseconds since 1970. */
export function commonFields<R extends 'owner' | 'claimant'>(
  { federationId, epoch }: { readonly federationId: FederationId; readonly epoch: number },
  role: R,
  key: SigningKey,
  issuedAt: number,
) {
  return { version: 1, federationId, epoch, signer: { role, key: publicKeyText(key) }, issuedAt } as const;
}

/**
 * Validates a body against its schema and signs it with one or more keys.
 *
 * @param keys - in the order in which the signatures are listed
 * @throws ProtocolError STATEMENT_MALFORMED when the body does not fit its schema
 */
export function signStatement<T extends StatementType>(
  body: Body<T>,
  ...keys: readonly SigningKey[]
): ParsedStatement<T> {
  const checked = checkBody(body);
  const bodyText = canonicalize(checked);
  const bytes = signingBytesOf(checked.type, bodyText);
  const signatures = keys.map((key) => ({
    key: publicKeyText(key),
    signature: encodeBase64url(key.sign(bytes)),
  }));
  return envelopeOf(checked as Body<T>, bodyText, signatures);
}

/**
 * Builds an envelope from a validated body and its signatures.
 *
 * @throws ProtocolError STATEMENT_TOO_LARGE
 */
export function assembleEnvelope<T extends StatementType>(
  body: Body<T>,
  signatures: readonly Signature[],
): ParsedStatement<T> {
  return envelopeOf(body, canonicalize(body), signatures);
}

function envelopeOf<T extends StatementType>(
  body: Body<T>,
  bodyText: string,
  signatures: readonly Signature[],
): ParsedStatement<T> {
  const text = `{"body":${bodyText},"signatures":${canonicalize(signatures)}}`;
  requireSize(text);
  const id = encodeBase64url(sha256(signingBytesOf(body.type, bodyText)));
  return { id, body, signatures, text } as unknown as ParsedStatement<T>;
}

/**
 * Parses an untrusted envelope. The text must be canonical JSON, and the body must match the schema of its type.
 *
 * @throws ProtocolError STATEMENT_TOO_LARGE, STATEMENT_NOT_CANONICAL, STATEMENT_MALFORMED, UNSUPPORTED_VERSION,
 *   WRONG_TYPE
 */
export function parseEnvelope(text: string): ParsedStatement {
  requireSize(text);
  let raw: unknown;
  try {
    raw = parseCanonical(text);
  } catch (cause) {
    throw new ProtocolError('STATEMENT_NOT_CANONICAL', 'statement must be canonical JSON (RFC 8785)', { cause });
  }
  const envelope = envelopeSchema.safeParse(raw);
  if (!envelope.success) throw malformed(envelope.error);
  const { signatures } = envelope.data;
  // Validate the raw body: zod's copy would silently drop a member named `__proto__`.
  const { body } = raw as { body: { type: string; version: unknown } };
  if (body.version !== 1) throw new ProtocolError('UNSUPPORTED_VERSION', 'statement version must be 1');
  const checked = checkBody(body);
  const bytes = signingBytesIn(text, checked.type);
  const id = statementIdField.parse(encodeBase64url(sha256(bytes)));
  return memoizeSigningBytes({ id, body: checked, signatures, text }, bytes);
}

/**
 * Parses an envelope that must be of the given type.
 *
 * @throws ProtocolError as {@link parseEnvelope}, and WRONG_TYPE
 */
export function parseEnvelopeOf<T extends StatementType>(text: string, type: T): ParsedStatement<T> {
  const parsed = parseEnvelope(text);
  if (parsed.body.type !== type) {
    throw new ProtocolError('WRONG_TYPE', `statement type must be ${type}, got ${parsed.body.type}`);
  }
  return parsed;
}

/**
 * Parses `statement` if it is text, and returns it unchanged otherwise.
 *
 * @throws ProtocolError as {@link parseEnvelopeOf}
 */
export function statementOf<T extends StatementType>(
  statement: string | ParsedStatement<T>,
  type: T,
): ParsedStatement<T> {
  return typeof statement === 'string' ? parseEnvelopeOf(statement, type) : statement;
}

/** Whether the envelope has a valid signature by `key`. */
export function isSignedBy(statement: ParsedStatement, key: string): boolean {
  const found = statement.signatures.find((signature) => signature.key === key);
  if (found === undefined) return false;
  const bytes = signedBytes.get(statement) ?? signingBytes(statement.body);
  return verifyEd25519(decodeBase64url(key), bytes, decodeBase64url(found.signature));
}

/** Memoized signing bytes of parsed statements, so that several signatures cost one encoding. */
const signedBytes = new WeakMap<ParsedStatement, Uint8Array>();

function memoizeSigningBytes(statement: ParsedStatement, bytes: Uint8Array): ParsedStatement {
  signedBytes.set(statement, bytes);
  return statement;
}

/** Slices {@link signingBytes} out of a canonical envelope. `body` sorts first, and no signature can contain the delimiter. */
function signingBytesIn(canonical: string, type: StatementType): Uint8Array {
  return signingBytesOf(type, canonical.slice('{"body":'.length, canonical.lastIndexOf(',"signatures":[')));
}

/** A UTF-16 code unit takes one to three bytes, so few texts must be encoded to be measured. */
function requireSize(text: string): void {
  const limit = LIMITS.statementBytes;
  if (text.length > limit || (3 * text.length > limit && utf8(text).length > limit))
    throw new ProtocolError('STATEMENT_TOO_LARGE', `statement must be at most ${limit} bytes`);
}

function checkBody(body: { type: string }): AnyBody {
  if (!isStatementType(body.type)) throw new ProtocolError('WRONG_TYPE', 'statement type is unknown');
  const parsed = STATEMENT_SCHEMAS[body.type].safeParse(body);
  if (!parsed.success) throw malformed(parsed.error);
  return parsed.data;
}

function malformed(error: z.ZodError): ProtocolError {
  const issue = error.issues[0];
  const where = issue === undefined ? 'statement' : issue.path.map(String).join('.') || 'statement';
  return new ProtocolError(
    'STATEMENT_MALFORMED',
    `${where} ${issue === undefined ? 'is malformed' : lower(issue.message)}`,
  );
}

function lower(message: string): string {
  return message.charAt(0).toLowerCase() + message.slice(1);
}
