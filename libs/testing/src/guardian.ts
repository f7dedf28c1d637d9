/** A guardian whose private keys a test holds. */
import {
  encodeBase64url,
  generateSealingKeyPair,
  generateSigningKeyPair,
  type Rng,
  type SealingKeyPair,
  type SigningKey,
} from '@wardkeep/crypto/internal';
import { signStatement, type Body, type ParsedStatement } from '@wardkeep/protocol/internal';

/** A guardian of a test federation in one epoch, with its private keys. */
export interface TestGuardian {
  readonly index: number;
  readonly name: string;
  readonly url: string;
  /** The key of its newest generation. */
  readonly signing: SigningKey;
  readonly sealing: SealingKeyPair;
  readonly generation: number;
  readonly card: ParsedStatement<'guardian-card'>;
  readonly announcement: ParsedStatement<'url-announcement'>;
}

/** Options for {@link buildGuardian}. */
interface GuardianChoices {
  readonly url?: string;
  /** The epoch of its card; defaults to the founding epoch. */
  readonly epoch?: number;
}

/**
 * Makes the keys, the card and the announcement of a guardian.
 *
 * @param rng - for its keys
 * @param now - when its statements are signed, ms since 1970
 */
export function buildGuardian(index: number, rng: Rng, now: number, choices: GuardianChoices = {}): TestGuardian {
  const { url = `https://guardian-${String(index)}.example`, epoch = 1 } = choices;
  const signing = generateSigningKeyPair(rng);
  const sealing = generateSealingKeyPair(rng);
  const name = `Guardian ${String(index)}`;
  const body = {
    ...nodeFields(signing, epoch, now),
    type: 'guardian-card',
    name,
    sealingKey: encodeBase64url(sealing.publicKey),
    // A real node uses a separate key here.
    ...(epoch === 1 ? {} : { reshareKey: encodeBase64url(sealing.publicKey) }),
    contact: `+41 00 000 00 ${String(index).padStart(2, '0')}`,
    softwareVersion: '0.1.0',
    protocolVersion: 1,
  };
  const card = signStatement(body as unknown as Body<'guardian-card'>, signing);
  const announcement = announceUrls(signing, [url], now, epoch);
  return { index, name, url, signing, sealing, generation: 1, card, announcement };
}

/** Signs a URL announcement. */
export function announceUrls(
  key: SigningKey,
  urls: readonly string[],
  issuedAt: number,
  epoch = 1,
): ParsedStatement<'url-announcement'> {
  const body = { ...nodeFields(key, epoch, issuedAt), type: 'url-announcement', urls };
  return signStatement(body as unknown as Body<'url-announcement'>, key);
}

function nodeFields(key: SigningKey, epoch: number, issuedAt: number) {
  return {
    version: 1,
    federationId: null,
    epoch,
    issuedAt,
    signer: { role: 'node', key: encodeBase64url(key.publicKey) },
  };
}
