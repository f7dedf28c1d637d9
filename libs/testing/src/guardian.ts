/** A guardian whose private keys a test holds. */
import {
  encodeBase64url,
  generateSealingKeyPair,
  generateSigningKeyPair,
  kemKeyPairFromSeed,
  sha256,
  utf8,
  type Rng,
  type SealingKeyPair,
  type SigningKey,
} from '@wardkeep/crypto/internal';
import {
  kemDigestOf,
  signStatement,
  type Body,
  type KemKeys,
  type ParsedStatement,
  type Suite,
} from '@wardkeep/protocol/internal';

/** The release that test guardians report. */
export const TEST_VERSION = '0.24.0';

/** A guardian of a test federation in one epoch, with its private keys. */
export interface TestGuardian {
  readonly index: number;
  readonly name: string;
  readonly url: string;
  /** The key of its newest generation. */
  readonly signing: SigningKey;
  readonly sealing: SealingKeyPair;
  /** Its X-Wing keys, which a suite 1 card does not name. */
  readonly kem: SealingKeyPair;
  readonly reshareKem: SealingKeyPair;
  readonly kemKeys: KemKeys;
  readonly generation: number;
  readonly card: ParsedStatement<'guardian-card'>;
  readonly announcement: ParsedStatement<'url-announcement'>;
}

/** Options for {@link buildGuardian}. */
interface GuardianChoices {
  readonly url?: string;
  /** The epoch of its card; defaults to the founding epoch. */
  readonly epoch?: number;
  /** The suite that its card offers; defaults to suite 2. */
  readonly suite?: Suite | undefined;
}

/**
 * Makes the keys, the card and the announcement of a guardian.
 *
 * @param rng - for its keys
 * @param now - when its statements are signed, ms since 1970
 */
export function buildGuardian(index: number, rng: Rng, now: number, choices: GuardianChoices = {}): TestGuardian {
  const { url = `https://guardian-${String(index)}.example`, epoch = 1, suite = 'wardkeep-2' } = choices;
  const signing = generateSigningKeyPair(rng);
  const sealing = generateSealingKeyPair(rng);
  const kemPairOf = (kind: string) => kemKeyPairFromSeed(sha256(utf8(`${kind} ${encodeBase64url(signing.publicKey)}`)));
  const [kem, reshareKem] = [kemPairOf('sealing'), kemPairOf('reshare')];
  const kemKeys = { sealing: encodeBase64url(kem.publicKey), reshare: encodeBase64url(reshareKem.publicKey) };
  const name = `Guardian ${String(index)}`;
  const body = {
    ...nodeFields(signing, epoch, now),
    type: 'guardian-card',
    name,
    sealingKey: encodeBase64url(sealing.publicKey),
    // A real node uses a separate key here.
    ...(epoch === 1 ? {} : { reshareKey: encodeBase64url(sealing.publicKey) }),
    contact: `+41 00 000 00 ${String(index).padStart(2, '0')}`,
    softwareVersion: suite === 'wardkeep-2' ? `${TEST_VERSION}+${kemDigestOf(kemKeys)}` : TEST_VERSION,
    protocolVersion: 1,
  };
  const card = signStatement(body as unknown as Body<'guardian-card'>, signing);
  const announcement = announceUrls(signing, [url], now, epoch);
  return { index, name, url, signing, sealing, kem, reshareKem, kemKeys, generation: 1, card, announcement };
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
