/** Versions that are locked by the name of `IDENTITY`. */
import { decodeBase64url, generateSigningKeyPair, SecretBytes, systemRng, utf8 } from '@wardkeep/crypto/internal';
import {
  lookupId,
  newOrigin,
  normalizeIdentity,
  normalizeMemorable,
  publicKeyText,
  sealBackup,
  type SealedBackup,
} from '@wardkeep/protocol/internal';
import type { TestFederation } from '@wardkeep/testing';
import { IDENTITY } from '../claimant/recovery/releasing-nodes.fixture.js';

/** @param lockedBy - another text than her canonical identity, as a faulty app might use */
export async function sealByName(
  { config, membership, now }: TestFederation,
  secret: string,
  replaced?: SealedBackup,
  lockedBy?: string,
): Promise<SealedBackup> {
  const ownerKey = generateSigningKeyPair(systemRng);
  const { canonical } = normalizeIdentity(IDENTITY, now);
  const { origin = newOrigin(publicKeyText(ownerKey), systemRng), backupVersion = 0 } =
    replaced?.manifest.body.header ?? {};
  return sealBackup(
    {
      ...{ membership, ownerKey, origin, backupVersion: backupVersion + 1, issuedAt: now },
      lookupId: await lookupId(canonical, decodeBase64url(config.federationId)),
      paths: { recovery: { unlock: 'name', memorable: normalizeMemorable(lockedBy ?? canonical) } },
      secrets: [{ label: 'wallet', kind: 'note', bytes: SecretBytes.from(utf8(secret)) }],
      policy: { number: backupVersion + 1, paths: { recovery: {} } },
    },
    systemRng,
  );
}
