/**
 * A guardian card as a code, which has no quotes or backslashes for a messenger to alter.
 *
 * The code is bech32m of the signing key, the sealing key, the card's signature, the announcement's signature, and a
 * JSON array of the remaining values. Statements are canonical JSON, so these rebuild both byte for byte.
 */
import {
  canonicalize,
  concatBytes,
  decodeBase64url,
  decodeBech32m,
  encodeBase64url,
  encodeBech32m,
  fromUtf8,
  utf8,
} from '@wardkeep/crypto/internal';
import * as z from 'zod';
import { ProtocolError } from '../errors.js';
import type { ParsedStatement } from '../statements/envelope.js';

const PREFIX = 'wardkeep-card';
const OFFSETS = { sealingKey: 32, cardSignature: 64, announcementSignature: 128, values: 192 } as const;
/** The order of each statement's values. An absent one is null. */
const CARD_FIELDS = ['epoch', 'issuedAt', 'name', 'contact', 'softwareVersion', 'reshareKey'] as const;
const ANNOUNCEMENT_FIELDS = ['epoch', 'issuedAt', 'urls', 'contact'] as const;

/** Whether text starts as a card's code does. */
export const isCardCode = (text: string): boolean => text.trimStart().toLowerCase().startsWith(`${PREFIX}1`);

/** Encodes a card for people to pass on. */
export function encodeCardCode(bundle: {
  readonly card: ParsedStatement<'guardian-card'>;
  readonly announcement: ParsedStatement<'url-announcement'>;
}): string {
  const { card, announcement } = bundle;
  const signatures = [...card.signatures, ...announcement.signatures].map(({ signature }) => signature);
  const fixed = [card.body.signer.key, card.body.sealingKey, ...signatures].map((text) => decodeBase64url(text));
  const values = [
    CARD_FIELDS.map((name) => card.body[name] ?? null),
    ANNOUNCEMENT_FIELDS.map((name) => announcement.body[name] ?? null),
  ];
  return encodeBech32m(PREFIX, concatBytes(...fixed, utf8(JSON.stringify(values))));
}

function fieldsOf(names: readonly string[], values: unknown): object {
  const list = z.array(z.unknown()).length(names.length).parse(values);
  return Object.fromEntries(names.map((name, at) => [name, list[at]] as const).filter(([, value]) => value !== null));
}

function envelopesOf(bytes: Uint8Array): [string, string] {
  const part = (from: number, to: number): string => encodeBase64url(bytes.subarray(from, to));
  const key = part(0, OFFSETS.sealingKey);
  const sealingKey = part(OFFSETS.sealingKey, OFFSETS.cardSignature);
  const values: unknown = JSON.parse(fromUtf8(bytes.subarray(OFFSETS.values)));
  const [card, announcement] = z.tuple([z.unknown(), z.unknown()]).parse(values);
  const envelope = (fields: object, signature: string): string =>
    canonicalize({
      body: { version: 1, federationId: null, signer: { role: 'node', key }, ...fields },
      signatures: [{ key, signature }],
    });
  return [
    envelope(
      { type: 'guardian-card', protocolVersion: 1, sealingKey, ...fieldsOf(CARD_FIELDS, card) },
      part(OFFSETS.cardSignature, OFFSETS.announcementSignature),
    ),
    envelope(
      { type: 'url-announcement', ...fieldsOf(ANNOUNCEMENT_FIELDS, announcement) },
      part(OFFSETS.announcementSignature, OFFSETS.values),
    ),
  ];
}

/**
 * Returns the unverified envelopes of the card and its announcement. Case and line breaks are ignored.
 *
 * @throws ProtocolError CARD_INVALID
 */
export function decodeCardCode(text: string): [card: string, announcement: string] {
  try {
    return envelopesOf(decodeBech32m(PREFIX, text.replace(/[\s\p{Cf}]/gu, '').toLowerCase()));
  } catch (cause) {
    throw new ProtocolError('CARD_INVALID', 'card is truncated or altered: copy all of it', { cause });
  }
}
