/** Encodes and parses invite codes: tag-length-value fields in bech32m. */
import {
  concatBytes,
  CryptoError,
  decodeBech32m,
  encodeBech32m,
  fromUtf8,
  utf8,
  type Bytes,
} from '@wardkeep/crypto/internal';
import { ProtocolError } from '../errors.js';
import { foldLookalikes } from '../input/lookalikes.js';
import { findCode, notAnInvite } from './find-code.js';
import { INVITE_LIMITS, requireInvite, type Invite } from './invite.js';

/** Human-readable part of an invite code; with bech32's separator every code begins with `wk1`. */
const INVITE_PREFIX = 'wk';

/** Field tags. A number is never reassigned, and unknown tags are skipped. `paper-code.ts` uses 8 to 16. */
const TAG = Object.freeze({
  /** Always first: the total length in bytes, which distinguishes a truncated code from a mistyped one. */
  length: 0,
  federationId: 1,
  epoch: 2,
  configHash: 3,
  guardianUrl: 4,
  enrolmentToken: 5,
  expiresAt: 6,
  federationName: 7,
});

const WIDTH = Object.freeze({ length: 2, epoch: 4, expiresAt: 8 });
const CHECKSUM_CHARACTERS = 6;
const ALPHABET = 'qpzry9x8gf2tvdw0s3jn54khce6mua7l';

/** Maximum length of a text that is searched for a code. An owner's kit with 50 guardians fits. */
const TEXT_CHARACTERS = 8 * INVITE_LIMITS.codeCharacters;

/**
 * Encodes an invite as bech32m (BIP-350) over tag-length-value fields.
 *
 * @returns lower-case text starting with `wk1`; upper case gives a smaller QR code
 * @throws ProtocolError INVITE_URL_INVALID for an invalid node URL
 * @throws ProtocolError INVITE_MALFORMED if another bound is violated, or the code would exceed 8192 characters
 */
export function encodeInvite(invite: Invite): string {
  return encodeInviteParts(inviteParts(invite));
}

/** The fields of an invite, without the length. Throws as {@link encodeInvite}. */
export function inviteParts(invite: Invite): TaggedPart[] {
  requireInvite(invite);
  const { enrolmentToken, expiresAt, federationName } = invite;
  const parts: TaggedPart[] = [
    { tag: TAG.federationId, value: invite.federationId },
    { tag: TAG.epoch, value: encodeUint(invite.epoch, WIDTH.epoch) },
    { tag: TAG.configHash, value: invite.configHash },
    ...invite.guardianUrls.map((url) => ({ tag: TAG.guardianUrl, value: utf8(url) })),
  ];
  if (enrolmentToken !== undefined) parts.push({ tag: TAG.enrolmentToken, value: enrolmentToken });
  if (expiresAt !== undefined) parts.push({ tag: TAG.expiresAt, value: encodeUint(expiresAt, WIDTH.expiresAt) });
  if (federationName !== undefined) parts.push({ tag: TAG.federationName, value: utf8(federationName) });
  return parts;
}

/**
 * Prepends the length field and encodes the code.
 *
 * @throws ProtocolError INVITE_MALFORMED when the code would exceed 8192 characters
 */
export function encodeInviteParts(parts: readonly TaggedPart[]): string {
  const body = encodeTaggedParts(parts);
  const total = body.length + 2 + WIDTH.length;
  if (codeCharacters(total) > INVITE_LIMITS.codeCharacters) {
    throw new ProtocolError(
      'INVITE_MALFORMED',
      `invite code must be at most ${INVITE_LIMITS.codeCharacters} characters: name fewer guardian urls`,
    );
  }
  const length = { tag: TAG.length, value: encodeUint(total, WIDTH.length) };
  return encodeBech32m(INVITE_PREFIX, new Uint8Array([...encodeTaggedParts([length]), ...body]));
}

/**
 * Parses a pasted, typed or scanned invite code. Case, white space, punctuation and surrounding text are ignored.
 *
 * The checksum detects accidents, not forgery: the sender of a code can point it at any federation.
 *
 * @throws ProtocolError INVITE_PREFIX if nothing in the text starts with `wk1`
 * @throws ProtocolError INVITE_IS_ADDRESS, INVITE_IS_CARD, INVITE_IS_DEVICE or INVITE_IS_WORDS if the text is one of
 *   those
 * @throws ProtocolError INVITE_TRUNCATED, INVITE_ALTERED, INVITE_MALFORMED, INVITE_URL_INVALID
 */
export function parseInvite(text: string): Invite {
  return parseInviteParts(text).invite;
}

/** Like {@link parseInvite}, but also returns every field, including those that an invite does not use. */
export function parseInviteParts(text: string): { readonly invite: Invite; readonly parts: readonly TaggedPart[] } {
  if (text.length > TEXT_CHARACTERS) throw tooLong();
  const code = foldAfterPrefix(findCode(text, `${INVITE_PREFIX}1`, (start) => charactersOf(foldAfterPrefix(start))));
  if (!code.startsWith(`${INVITE_PREFIX}1`)) throw notAnInvite(text);
  if (code.length > INVITE_LIMITS.codeCharacters) throw tooLong();
  const bytes = decodeChecked(code);
  const parts = parseTaggedParts(bytes);
  if (parts[0]?.tag !== TAG.length || parseUint(parts[0].value) !== bytes.length) {
    throw new ProtocolError('INVITE_MALFORMED', 'invite must begin with its length');
  }
  const invite = readParts(parts.slice(1));
  requireInvite(invite);
  return { invite, parts };
}

function foldAfterPrefix(code: string): string {
  const start = INVITE_PREFIX.length + 1;
  return code.slice(0, start) + foldLookalikes(code.slice(start));
}

function tooLong(): ProtocolError {
  return new ProtocolError(
    'INVITE_MALFORMED',
    `invite code must be at most ${INVITE_LIMITS.codeCharacters} characters`,
  );
}

function decodeChecked(code: string): Uint8Array {
  try {
    return decodeBech32m(INVITE_PREFIX, code);
  } catch (error) {
    if (!(error instanceof CryptoError)) throw error;
    if (isCutShort(code)) {
      throw new ProtocolError('INVITE_TRUNCATED', 'invite code is truncated: its end is missing', { cause: error });
    }
    throw new ProtocolError('INVITE_ALTERED', 'invite code has a wrong character', { cause: error });
  }
}

/** Reads a code's length in characters from its first field; null if that field is incomplete or invalid. */
function charactersOf(code: string): number | null {
  // Tag, width and two bytes of length are 32 bits: seven characters.
  const values = [...code.slice(INVITE_PREFIX.length + 1).slice(0, 7)].map((letter) => ALPHABET.indexOf(letter));
  if (values.length < 7 || values.includes(-1)) return null;
  const bits = values.reduce((number, value) => (number << 5n) | BigInt(value), 0n) >> 3n;
  const [head, total] = [Number(bits >> 16n), Number(bits & 0xffffn)];
  return head === ((TAG.length << 8) | WIDTH.length) ? codeCharacters(total) : null;
}

/** Whether a code with a bad checksum is shorter than its declared length. */
function isCutShort(code: string): boolean {
  const data = code.slice(INVITE_PREFIX.length + 1);
  if ([...data].some((letter) => !ALPHABET.includes(letter))) return false;
  return data.length < 7 || code.length < (charactersOf(code) ?? 0);
}

function codeCharacters(bytes: number): number {
  return INVITE_PREFIX.length + 1 + Math.ceil((bytes * 8) / 5) + CHECKSUM_CHARACTERS;
}

function readParts(parts: readonly TaggedPart[]): Invite {
  const single = (tag: number, name: string, width?: number): Uint8Array | undefined => {
    const found = parts.filter((part) => part.tag === tag);
    if (found.length > 1)
      throw new ProtocolError('INVITE_MALFORMED', `invite must have ${name} once, got ${found.length}`);
    const value = found[0]?.value;
    if (value !== undefined && width !== undefined && value.length !== width) {
      throw new ProtocolError('INVITE_MALFORMED', `invite ${name} must be ${width} bytes, got ${value.length}`);
    }
    return value;
  };
  const required = (tag: number, name: string, width: number): Uint8Array => {
    const value = single(tag, name, width);
    if (value === undefined) throw new ProtocolError('INVITE_MALFORMED', `invite must have ${name}`);
    return value;
  };
  if (single(TAG.length, 'length') !== undefined) {
    throw new ProtocolError('INVITE_MALFORMED', 'invite must have length once, got 2');
  }
  const token = single(TAG.enrolmentToken, 'enrolmentToken', 16);
  const expiry = single(TAG.expiresAt, 'expiresAt', WIDTH.expiresAt);
  const name = single(TAG.federationName, 'federationName');
  return {
    federationId: required(TAG.federationId, 'federationId', 32),
    epoch: parseUint(required(TAG.epoch, 'epoch', WIDTH.epoch)),
    configHash: required(TAG.configHash, 'configHash', 32),
    guardianUrls: parts.filter((part) => part.tag === TAG.guardianUrl).map((part) => readText(part.value)),
    ...(token === undefined ? {} : { enrolmentToken: token }),
    ...(expiry === undefined ? {} : { expiresAt: parseUint(expiry) }),
    ...(name === undefined ? {} : { federationName: readText(name) }),
  };
}

/** @throws ProtocolError INVITE_MALFORMED for invalid UTF-8 */
export function readText(bytes: Uint8Array): string {
  try {
    return fromUtf8(bytes);
  } catch (error) {
    throw new ProtocolError('INVITE_MALFORMED', 'invite has text that is not utf-8', { cause: error });
  }
}

/** One field of an invite. Its tag and length take one byte each. */
export interface TaggedPart {
  readonly tag: number;
  readonly value: Uint8Array;
}

/** Encodes each field as tag ‖ length ‖ value, in order. Tags are 0 to 255, and values have at most 255 bytes. */
function encodeTaggedParts(parts: readonly TaggedPart[]): Bytes {
  return concatBytes(...parts.flatMap(({ tag, value }) => [Uint8Array.of(tag, value.length), value]));
}

/** @throws ProtocolError INVITE_MALFORMED if the last field is truncated */
function parseTaggedParts(bytes: Uint8Array): TaggedPart[] {
  const parts: TaggedPart[] = [];
  for (let at = 0; at < bytes.length;) {
    const tag = bytes[at];
    const length = bytes[at + 1];
    if (tag === undefined || length === undefined || at + 2 + length > bytes.length) {
      throw new ProtocolError('INVITE_MALFORMED', 'invite ends in the middle of a field');
    }
    parts.push({ tag, value: bytes.slice(at + 2, at + 2 + length) });
    at += 2 + length;
  }
  return parts;
}

/** Encodes a non-negative integer in `width` bytes, big-endian. */
export function encodeUint(value: number, width: number): Bytes {
  const bytes = new Uint8Array(width);
  let rest = BigInt(value);
  for (let at = width - 1; at >= 0; at -= 1) {
    bytes[at] = Number(rest & 0xffn);
    rest >>= 8n;
  }
  return bytes;
}

/**
 * Parses a big-endian integer.
 *
 * @throws ProtocolError INVITE_MALFORMED when it is 2⁵³ or more
 */
function parseUint(bytes: Uint8Array): number {
  const value = bytes.reduce((number, byte) => (number << 8n) | BigInt(byte), 0n);
  if (value > BigInt(Number.MAX_SAFE_INTEGER)) {
    throw new ProtocolError('INVITE_MALFORMED', 'invite has a number that must be below 2^53');
  }
  return Number(value);
}
