/** A will whose secret phrase was not reduced to its bare words. */
import {
  decodeBase64url,
  encodeBase64url,
  generateSigningKeyPair,
  SecretBytes,
  systemRng,
  utf8,
} from '@wardkeep/crypto/internal';
import {
  DEFAULT_INHERITANCE,
  lookupId,
  newOrigin,
  normalizeIdentity,
  normalizeMemorable,
  sealBackup,
  type SigningKeyText,
} from '@wardkeep/protocol/internal';
import type { TestFederation } from '@wardkeep/testing';
import { IDENTITY, SECRET } from '../claimant/recovery/releasing-nodes.fixture.js';

export const BARE = 'acquire edit melt solve basket first option tragic';
export const NUMBERED = BARE.split(' ')
  .map((word, at) => `${at + 1}. ${word}\n`)
  .join('');

/** Seals a will with exactly this phrase, and not with its canonical form. */
export async function sealWill({ membership, config, now }: TestFederation, phrase: string) {
  const ownerKey = generateSigningKeyPair(systemRng);
  return sealBackup(
    {
      membership,
      ownerKey,
      origin: newOrigin(encodeBase64url(ownerKey.publicKey) as SigningKeyText, systemRng),
      backupVersion: 1,
      lookupId: await lookupId(normalizeIdentity(IDENTITY, now).canonical, decodeBase64url(config.federationId)),
      paths: { inheritance: { unlock: 'phrase', memorable: normalizeMemorable(phrase) } },
      secrets: [{ label: 'will', kind: 'will', bytes: SecretBytes.from(utf8(SECRET)) }],
      policy: { number: 1, paths: { inheritance: DEFAULT_INHERITANCE } },
      issuedAt: now,
    },
    systemRng,
  );
}
