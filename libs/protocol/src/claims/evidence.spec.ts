import { describe, expect, it } from '@jest/globals';
import { encodeBase64url, utf8 } from '@wardkeep/crypto/internal';
import { EPOCHS, FIRST, flipBitOf, SECOND } from '../membership/members.fixture.js';
import { LIMITS } from '../limits.js';
import { sealTo } from '../encryption/hpke-seal.js';
import { parseEnvelopeOf, signStatement } from '../statements/envelope.js';
import type { StatementId } from '../statements/fields.js';
import { codeOf, countingRng, keyOf, NOW } from './claims.fixture.js';
import { buildEvidenceList, openEvidenceKeys, verifyEvidenceList } from './evidence-list.js';
import { evidenceDigest, findEvidenceType, openEvidence, sealEvidence } from './evidence.js';

const CLAIM_ID = encodeBase64url(new Uint8Array(32).fill(5)) as StatementId;
const SESSION = keyOf('session');
const sessionKey = encodeBase64url(SESSION.publicKey);

describe('an evidence document', () => {
  it.each([
    ['application/pdf', [...utf8('%PDF-1.7')]],
    ['image/png', [0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a, 0]],
    ['image/jpeg', [0xff, 0xd8, 0xff, 0xe0]],
    [null, [...utf8('<svg onload="x">')]],
    ['application/pdf', [...utf8('\uFEFF%PDF-1.7')]],
    ['application/pdf', [...utf8('\r\n  %PDF-1.7')]],
    ['application/pdf', [...utf8('\uFEFF\n%PDF-1.7')]],
    [null, [...utf8(`${' '.repeat(65)}%PDF-1.7`)]],
    [null, [...utf8('x%PDF-1.7')]],
    [null, [...utf8('\uFEFF<html>%PDF-1.7')]],
    [null, [...utf8('\uFEFF')]],
    [null, [0xef, 0xbb, 0xbf, 0xff, 0xd8, 0xff]],
    [null, [0x20, 0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a]],
    [null, [0x89, 0x50]],
    [null, []],
  ])('is detected as %s from its leading bytes', (mediaType, bytes) => {
    expect(findEvidenceType(Uint8Array.from(bytes))).toBe(mediaType);
  });

  it('is identified by the digest of its ciphertext, and its kind defaults to identity', () => {
    const sealed = sealEvidence({ mediaType: 'image/png', bytes: Uint8Array.of(1, 2) }, countingRng());
    expect(sealed.item).toMatchObject({ digest: evidenceDigest(sealed.ciphertext), kind: 'identity' });
    const other = sealEvidence({ mediaType: 'image/png', bytes: Uint8Array.of(1), kind: 'death' }, countingRng());
    expect(other.item.kind).toBe('death');
  });

  it('is rejected with CLAIM_INVALID for an unsupported media type', async () => {
    const page = { mediaType: 'text/html' as never, bytes: utf8('<html>') };
    expect(await codeOf(() => sealEvidence(page, countingRng()))).toBe('CLAIM_INVALID');
  });

  it('is rejected with EVIDENCE_TOO_LARGE above the size limit', async () => {
    const bytes = new Uint8Array(LIMITS.evidenceBytes);
    expect(await codeOf(() => sealEvidence({ mediaType: 'image/png', bytes }, countingRng()))).toBe(
      'EVIDENCE_TOO_LARGE',
    );
  });
});

describe.each(EPOCHS)('an evidence list in epoch $epoch', ({ config, membership, seats }) => {
  const bytes = new Uint8Array(5000).fill(3);
  const document = sealEvidence({ mediaType: 'application/pdf', bytes }, countingRng(7));
  const build = (documents = [document]) =>
    buildEvidenceList({ config, claimId: CLAIM_ID, sessionKey: SESSION, documents, now: NOW });
  const expected = { membership, sessionKey };
  const contextOf = (index: number) => {
    const recipient = encodeBase64url(seats.get(index)!.kemKey.publicKey);
    return { federationId: config.federationId, epoch: config.epoch, sessionKey, recipient, claimId: CLAIM_ID };
  };

  it('seals the document key to every guardian', async () => {
    const { evidence, parcels } = await build();
    const { body } = verifyEvidenceList(parseEnvelopeOf(evidence.text, 'evidence'), parcels, expected);
    expect(body.items).toEqual([document.item]);
    for (const { index, sealed } of parcels) {
      const [opened] = await openEvidenceKeys(contextOf(index), seats.get(index)!.kemKey, sealed);
      expect(openEvidence(document.ciphertext, opened!.key)).toEqual(bytes);
    }
  });

  it('throws CLAIM_INVALID for no documents, or more than the limit', async () => {
    expect(await codeOf(() => build([]))).toBe('CLAIM_INVALID');
    expect(await codeOf(() => build(Array(LIMITS.evidenceFiles).fill(document)))).toBe('none');
    expect(await codeOf(() => build(Array(LIMITS.evidenceFiles + 1).fill(document)))).toBe('CLAIM_INVALID');
  });

  it('rejects a wrong signer, a wrong config and mismatched parcels', async () => {
    const { evidence, parcels } = await build();
    const verify = (change: object, by = SESSION, beside = parcels) =>
      codeOf(() => verifyEvidenceList(signStatement({ ...evidence.body, ...change }, by), beside, expected));
    expect(await verify({})).toBe('none');
    const other = keyOf('other');
    const signer = { role: 'claimant', key: encodeBase64url(other.publicKey) };
    expect(await verify({ signer }, other)).toBe('WRONG_SIGNER');
    expect(await verify({ configId: CLAIM_ID })).toBe('WRONG_CONFIG');
    expect(await verify({ parcelDigests: evidence.body.parcelDigests.slice(1) })).toBe('CLAIM_INVALID');
    expect(await verify({}, SESSION, parcels.slice(1))).toBe('CLAIM_INVALID');
    expect(await verify({}, SESSION, [{ ...parcels[0]!, sealed: parcels[1]!.sealed }, ...parcels.slice(1)])).toBe(
      'CLAIM_INVALID',
    );
  });

  it('throws CLAIM_INVALID for keys that are altered, malformed, or for another guardian or claim', async () => {
    const { parcels } = await build();
    const [{ sealed, index }, second] = parcels as [(typeof parcels)[0], (typeof parcels)[0]];
    const pair = seats.get(index)!.kemKey;
    const open = (text: string, context = contextOf(index)) => codeOf(() => openEvidenceKeys(context, pair, text));
    expect(await open(sealed)).toBe('none');
    expect(await open(second.sealed)).toBe('CLAIM_INVALID');
    expect(await open(flipBitOf(sealed, sealed.slice(-9)))).toBe('CLAIM_INVALID');
    expect(await open(sealed, { ...contextOf(index), claimId: sessionKey as StatementId })).toBe('CLAIM_INVALID');
    const { federationId, epoch, recipient } = contextOf(index);
    const context = { type: 'evidence-keys', federationId, epoch, sender: sessionKey, recipient, subject: CLAIM_ID };
    expect(await open(await sealTo(context, utf8('[{"digest":1}]')))).toBe('CLAIM_INVALID');
  });
});

describe('when an evidence list is verified in another epoch than its own', () => {
  it('stays valid in a later epoch, and throws WRONG_CONFIG in an earlier one', async () => {
    const document = sealEvidence({ mediaType: 'image/png', bytes: Uint8Array.of(1) }, countingRng());
    const verify = async (named: typeof FIRST, read: typeof FIRST) => {
      const input = { config: named.config, claimId: CLAIM_ID, sessionKey: SESSION, documents: [document], now: NOW };
      const { evidence, parcels } = await buildEvidenceList(input);
      return codeOf(() => verifyEvidenceList(evidence, parcels, { membership: read.membership, sessionKey }));
    };
    expect(await verify(FIRST, SECOND)).toBe('none');
    expect(await verify(SECOND, FIRST)).toBe('WRONG_CONFIG');
  });
});
