import { describe, expect, it } from '@jest/globals';
import { SecretBytes } from '@wardkeep/crypto/internal';
import { normalizeMemorable } from '../encryption/memorable/normalize-memorable.js';
import { backupOf, federationOf, ISSUED_AT, seededRng } from './enrolment.fixture.js';
import { guardianStatement, reshared } from '../membership/members.fixture.js';
import { findTerms, verifyTermsVote } from '../membership/terms.js';
import { sealBackup } from './seal-backup.js';

const FOUNDED = federationOf(5);

describe.each([FOUNDED, reshared(FOUNDED)])('when an owner seals a backup in epoch $epoch', (federation) => {
  const { config, indexes } = federation;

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
    const policies = { ...config.policies, payloadBytes: 1024 };
    const fields = { configId: config.id, number: 1, name: config.name, policies };
    const votes = indexes.map((index) =>
      verifyTermsVote(guardianStatement(config, index, 'federation-terms', fields), federation.membership),
    );
    const membership = federation.membership.with({ terms: findTerms(votes, federation.membership) });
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
