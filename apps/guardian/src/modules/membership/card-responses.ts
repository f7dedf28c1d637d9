// Responses in which a node describes itself, shared by the sealed and unsealed applications.
import type { CardResponse } from '@wardkeep/operator';
import {
  type CardBundle,
  encodeCardBundle,
  type HelloResponse,
  type Membership,
  PROTOCOL_VERSION,
} from '@wardkeep/protocol/internal';
import { SOFTWARE_VERSION } from './software-version.js';

/** Builds the response to `/peer/v1/hello`. `time` is in milliseconds since the Unix epoch. */
export function helloResponseOf(
  { card, announcement }: CardBundle,
  membership: Membership | null,
  time: number,
): HelloResponse {
  return {
    card: card.text,
    announcement: announcement.text,
    protocolVersion: PROTOCOL_VERSION,
    softwareVersion: SOFTWARE_VERSION,
    time,
    epoch: membership?.current.epoch ?? null,
    configId: membership?.current.id ?? null,
  };
}

/**
 * Builds the card that operators pass to other guardians.
 *
 * @param signingKey - Key of the node's original card, base64url.
 * @param isFixed - Whether a signed config contains the card.
 */
export function cardResponseOf(bundle: CardBundle, signingKey: string, isFixed: boolean): CardResponse {
  const text = encodeCardBundle(bundle);
  const { name } = bundle.card.body;
  const { urls, contact = bundle.card.body.contact } = bundle.announcement.body;
  return { name, contact, signingKey, urls, card: text, qr: text, isFixed };
}
