/** Guardian cards, URL announcements, and the bundle of both that operators exchange in the ceremony. */
import { decodeBase64url, requireSealingKey } from '@wardkeep/crypto/internal';
import { EarlyNodeError, isEarlyCard } from '../early-recognition/recognise.js';
import { ProtocolError } from '../errors.js';
import { parseEnvelopeOf, type VerifiedStatement } from '../statements/envelope.js';
import { verifyParsed } from '../statements/verify.js';
import { decodeCardCode, isCardCode } from './card-code.js';

/** A verified, self-signed guardian card. */
export type GuardianCard = VerifiedStatement<'guardian-card'>;
/** A verified announcement of a guardian's URLs and contact details. */
export type UrlAnnouncement = VerifiedStatement<'url-announcement'>;

const PREFIX = 'wardkeep-card:';

/**
 * Verifies a card's self-signature and its sealing key. One guardian with a small-order key would make every enrolment
 * and claim fail.
 *
 * @throws ProtocolError as `verifyParsed`, and CARD_INVALID
 */
export function verifyCard(text: string): GuardianCard {
  const parsed = parseEnvelopeOf(text, 'guardian-card');
  const card = verifyParsed(parsed, { federationId: null, signerKey: parsed.body.signer.key });
  try {
    requireSealingKey(decodeBase64url(card.body.sealingKey));
  } catch (cause) {
    throw new ProtocolError('CARD_INVALID', 'sealingKey of the card must not be of small order', { cause });
  }
  return card;
}

/**
 * Verifies a URL announcement against a known signing key (base64url).
 *
 * @throws ProtocolError as `verifyParsed`
 */
export function verifyUrlAnnouncement(text: string, signerKey: string): UrlAnnouncement {
  return verifyParsed(parseEnvelopeOf(text, 'url-announcement'), { federationId: null, signerKey });
}

/** Returns the newer of two announcements by one key. The greater id breaks a tie. */
export function newestAnnouncement(a: UrlAnnouncement, b: UrlAnnouncement): UrlAnnouncement {
  if (a.body.issuedAt !== b.body.issuedAt) return a.body.issuedAt > b.body.issuedAt ? a : b;
  return a.id >= b.id ? a : b;
}

/** A card with its node's URLs, exchanged as a string or QR code in the ceremony. */
export interface CardBundle {
  readonly card: GuardianCard;
  readonly announcement: UrlAnnouncement;
}

export function encodeCardBundle(bundle: CardBundle): string {
  return `${PREFIX}${JSON.stringify([bundle.card.text, bundle.announcement.text])}`;
}

function decodeCardBundle(text: string): [card: string, announcement: string] {
  const trimmed = text.trim();
  if (!trimmed.startsWith(PREFIX)) throw new ProtocolError('CARD_INVALID', 'card must start with wardkeep-card');
  let pair: unknown;
  try {
    pair = JSON.parse(trimmed.slice(PREFIX.length));
  } catch (cause) {
    throw new ProtocolError('CARD_INVALID', 'card is truncated or altered: copy all of it', { cause });
  }
  if (!Array.isArray(pair) || pair.length !== 2 || typeof pair[0] !== 'string' || typeof pair[1] !== 'string') {
    throw new ProtocolError('CARD_INVALID', 'card bundle must contain a card and its URL announcement');
  }
  return [pair[0], pair[1]];
}

/**
 * Parses and verifies a card's code or the output of {@link encodeCardBundle}, ignoring surrounding white space.
 *
 * @throws ProtocolError CARD_INVALID, NODE_EARLY_FORMAT, or as `verifyParsed`
 */
export function parseCardBundle(text: string): CardBundle {
  const pair = isCardCode(text) ? decodeCardCode(text) : decodeCardBundle(text);
  if (isEarlyCard(pair[0])) throw new EarlyNodeError('the node of this card');
  const card = verifyCard(pair[0]);
  return { card, announcement: verifyUrlAnnouncement(pair[1], card.body.signer.key) };
}
