import {
  encodeBase64url,
  generateKemKeyPair,
  generateSealingKeyPair,
  generateSigningKeyPair,
  systemRng,
  type SealingKeyPair,
  type SigningKey,
} from '@wardkeep/crypto/internal';
import {
  kemDigestOf,
  VERSION_FLOOR,
  signStatement,
  verifyCard,
  verifyUrlAnnouncement,
  type Body,
  type CardBundle,
  type KemKeys,
  type SigningKeyText,
  type Suite,
} from '@wardkeep/protocol/internal';

/** A guardian without a node, whose keys the measurement holds. */
export interface SimulatedGuardian {
  readonly index: number;
  readonly key: SigningKeyText;
  readonly signing: SigningKey;
  /** X-Wing in suite 2, else X25519. It also serves as the reshare key. */
  readonly sealing: SealingKeyPair;
  readonly kemKeys: KemKeys;
  readonly bundle: CardBundle;
}

/** The member of a card that offers a suite. */
export const softwareVersionOf = (suite: Suite, keys: KemKeys): string =>
  suite === 'wardkeep-2' ? `${VERSION_FLOOR}+${kemDigestOf(keys)}` : VERSION_FLOOR;

/**
 * Makes a guardian.
 *
 * @param index - its index in the federation to come
 * @param url - where it is said to answer
 * @param epoch - whose keys it has
 */
export function makeSimulatedGuardian(
  index: number,
  url: string,
  epoch = 1,
  suite: Suite = 'wardkeep-2',
): SimulatedGuardian {
  const signing = generateSigningKeyPair(systemRng);
  const sealing = generateSealingKeyPair(systemRng);
  const kem = generateKemKeyPair(systemRng);
  const kemKeys = { sealing: encodeBase64url(kem.publicKey), reshare: encodeBase64url(kem.publicKey) };
  const key = encodeBase64url(signing.publicKey) as SigningKeyText;
  const common = { version: 1, federationId: null, epoch, signer: { role: 'node', key }, issuedAt: Date.now() };
  const card = {
    ...common,
    type: 'guardian-card',
    name: `Guardian ${String(index)}`,
    sealingKey: encodeBase64url(sealing.publicKey),
    contact: 'none',
    softwareVersion: softwareVersionOf(suite, kemKeys),
    protocolVersion: 1,
  };
  const announcement = { ...common, type: 'url-announcement', urls: [url] };
  const cardText = signStatement(card as unknown as Body<'guardian-card'>, signing).text;
  const announcementText = signStatement(announcement as unknown as Body<'url-announcement'>, signing).text;
  const bundle = { card: verifyCard(cardText), announcement: verifyUrlAnnouncement(announcementText, key) };
  return { index, key, signing, sealing: suite === 'wardkeep-2' ? kem : sealing, kemKeys, bundle };
}
