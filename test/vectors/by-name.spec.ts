import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from '@jest/globals';
import {
  cryptoReady,
  decodeBase64url,
  encodeBase64url,
  evaluateWhole,
  fromUtf8,
  signingKeyPairFromSeed,
  type ScalarBytes,
} from '@wardkeep/crypto/internal';
import {
  normalizeIdentity,
  normalizeMemorable,
  openBackup,
  openOwnPlan,
  parseEnvelopeOf,
  planKeyOf,
  stretchMemorable,
  verifyManifest,
} from '@wardkeep/protocol/internal';

await cryptoReady();
const vector = JSON.parse(readFileSync(join(import.meta.dirname, 'wardkeep/by-name.json'), 'utf8'));
const { body: manifest } = verifyManifest(vector.manifest, { federationId: vector.federationId });
const scalar = (text: string) => decodeBase64url(text) as ScalarBytes;

describe('the frozen backup that is locked by a name', () => {
  it('opens with the identity alone, to the same secret and plan', async () => {
    const { canonical } = normalizeIdentity(vector.identity, manifest.issuedAt);
    const { unlock, salt } = manifest.header.paths.recovery!;
    expect([unlock, canonical]).toEqual(['name', vector.canonical]);
    const stretched = await stretchMemorable(normalizeMemorable(canonical), decodeBase64url(salt));
    const bundle = await openBackup({
      ...{ manifest, path: 'recovery', stretched, payload: decodeBase64url(vector.payload) },
      rwd: evaluateWhole(scalar(vector.oprfSecret), stretched.input.reveal()),
      releaseSecret: scalar(vector.releaseSecret),
      shards: vector.shards.map(decodeBase64url),
    });
    expect(fromUtf8(bundle.secrets[0]!.bytes.reveal())).toBe(vector.secret);
    expect([bundle.executorPhrase, encodeBase64url(bundle.planKey.reveal())]).toEqual([
      null,
      vector.planKeys[manifest.header.suite],
    ]);
    expect(await openOwnPlan(parseEnvelopeOf(vector.policy, 'policy').body, bundle.planKey)).toEqual(vector.plan);
  });

  it.each(['wardkeep-1', 'wardkeep-2'] as const)('has its own plan key in %s', (suite) => {
    const owner = signingKeyPairFromSeed(decodeBase64url(vector.ownerSeed));
    const keyOf = (lock?: 'name') => encodeBase64url(planKeyOf(owner, manifest.header.backupId, suite, lock).reveal());
    expect(keyOf('name')).toBe(vector.planKeys[suite]);
    expect(keyOf()).not.toBe(vector.planKeys[suite]);
  });
});
