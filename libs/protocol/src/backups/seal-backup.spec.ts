import { describe, expect, it } from '@jest/globals';
import { SecretBytes } from '@wardkeep/crypto/internal';
import { normalizeMemorable } from '../encryption/memorable/normalize-memorable.js';
import { backupOf, federationOf, ISSUED_AT, seededRng } from './enrolment.fixture.js';
import { guardianStatement, reshared } from '../membership/members.fixture.js';
import { findTerms, verifyTermsVote } from '../membership/terms.js';
import { sealBackup } from './seal-backup.js';

const FOUNDED = federationOf(5);

function withPayloadLimit({ config, indexes, membership }: typeof FOUNDED, payloadBytes: number) {
  const fields = { configId: config.id, number: 1, name: config.name, policies: { ...config.policies, payloadBytes } };
  const votes = indexes.map((index) =>
    verifyTermsVote(guardianStatement(config, index, 'federation-terms', fields), membership),
  );
  return membership.with({ terms: findTerms(votes, membership) });
}

describe.each([FOUNDED, reshared(FOUNDED)])('when an owner seals a backup in epoch $epoch', (federation) => {
  it('records the time of issue in the manifest', async () => {
    const sealed = await sealBackup(backupOf(federation), seededRng('a'));
    expect(sealed.manifest.body.issuedAt).toBe(ISSUED_AT);
  });

  it('rejects reused memorable information, an oversized payload, no secrets and no paths', async () => {
    const memorable = normalizeMemorable('twice');
    const paths = {
      recovery: { unlock: 'memorable', memorable },
      inheritance: { unlock: 'phrase', memorable },
    } as const;
    await expect(sealBackup(backupOf(federation, { paths }), seededRng('e'))).rejects.toMatchObject({
      code: 'MEMORABLE_REUSED',
    });
    const [secret] = backupOf(federation).secrets;
    const large = { ...secret!, bytes: SecretBytes.from(new Uint8Array(65_536)) };
    await expect(sealBackup(backupOf(federation, { secrets: [large] }), seededRng('f'))).rejects.toMatchObject({
      code: 'PAYLOAD_TOO_LARGE',
    });
    const membership = withPayloadLimit(federation, 1024);
    const medium = { ...secret!, bytes: SecretBytes.from(new Uint8Array(2048)) };
    const tightened = backupOf(federation, { secrets: [medium], membership });
    await expect(sealBackup(tightened, seededRng('i'))).rejects.toMatchObject({ code: 'PAYLOAD_TOO_LARGE' });
    await expect(sealBackup(backupOf(federation, { secrets: [] }), seededRng('g'))).rejects.toMatchObject({
      code: 'BUNDLE_INVALID',
    });
    await expect(sealBackup(backupOf(federation, { paths: {} }), seededRng('h'))).rejects.toMatchObject({
      code: 'MANIFEST_INVALID',
    });
  });
});

it.each([
  ['at once for a seed', 100, true],
  ['in turn for a large secret', 1024 * 1024, false],
])('runs its Argon2id calls %s', async (_, size, isAtOnce) => {
  const started: string[] = [];
  const pathOf = (name: string, unlock: 'memorable' | 'phrase') => ({
    unlock,
    memorable: normalizeMemorable(`the words of ${name}`),
    // Read when the path's call starts.
    get salt() {
      started.push(name);
      return new Uint8Array(16).fill(name.length);
    },
  });
  const { lookupId } = backupOf(FOUNDED);
  const seen: string[][] = [];
  const look = () => new Promise<void>((resolve) => setImmediate(() => resolve(void seen.push([...started]))));
  const afterLookup = look().then(() => lookupId);
  const backup = backupOf(FOUNDED, {
    membership: withPayloadLimit(FOUNDED, 2 * size + 4096),
    lookupId: afterLookup,
    paths: { recovery: pathOf('owner', 'memorable'), inheritance: pathOf('her heirs', 'phrase') },
    secrets: [{ label: 'archive', kind: 'file', bytes: SecretBytes.from(new Uint8Array(size)) }],
  });
  await sealBackup(backup, seededRng('turns'));
  expect([seen, started]).toEqual([[isAtOnce ? ['owner', 'her heirs'] : []], ['owner', 'her heirs']]);
});
