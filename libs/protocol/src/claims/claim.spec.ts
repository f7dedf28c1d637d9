import { describe, expect, it } from '@jest/globals';
import { decodeBase64url, encodeBase64url, padToBlock, utf8 } from '@wardkeep/crypto/internal';
import { EPOCHS, FIRST, flipBitOf, SECOND, type Federation } from '../membership/members.fixture.js';
import type { Membership } from '../membership/membership.js';
import { sealTo } from '../encryption/hpke-seal.js';
import { parseEnvelopeOf, signStatement } from '../statements/envelope.js';
import { codeOf, countingRng, IDENTITY, keyOf, NOW } from './claims.fixture.js';
import {
  matchIdentity,
  mayBeTruncatedName,
  openClaimParcel,
  sealClaimParcel,
  type ClaimParcelContext,
} from './claim-parcel.js';
import { buildClaim, requireFresh, verificationWords, verifyParsedClaim, type BuiltClaim } from './claim.js';
import { verifyClaimParcels } from '../encryption/attached-parcels.js';

const verifyClaim = (text: string, membership: Membership) =>
  verifyParsedClaim(parseEnvelopeOf(text, 'claim'), membership);
const buildIn = async ({ config }: Federation): Promise<BuiltClaim> =>
  buildClaim({ config, identity: IDENTITY, contact: 'anna@example.org', now: NOW }, countingRng());
const settings = await Promise.all(EPOCHS.map(async (each) => ({ ...each, built: await buildIn(each) })));

describe.each(settings)('in epoch $epoch', ({ config, membership, seats, built }) => {
  const sealingPairOf = (index: number) => seats.get(index)!.kemKey;
  function contextOf(index: number) {
    return {
      federationId: config.federationId,
      epoch: config.epoch,
      sessionKey: built.claim.body.signer.key,
      recipient: encodeBase64url(sealingPairOf(index).publicKey),
      identityDigest: built.claim.body.identityDigest,
    };
  }
  const parcelOf = (index: number): string => built.parcels.find((parcel) => parcel.index === index)!.sealed;

  /** The claim with other fields, signed anew by its own session key. */
  function altered(change: object): string {
    return signStatement({ ...built.claim.body, ...change }, built.session.signing).text;
  }

  describe('when a claim is opened', () => {
    it('verifies, and its parcels match the signed digests', () => {
      const claim = verifyClaim(built.claim.text, membership);
      verifyClaimParcels(claim, built.parcels);
      expect(claim.id).toBe(built.claim.id);
    });

    it('takes issuedAt at signing time, after the slow identity hashing', async () => {
      const about = { config, identity: IDENTITY, contact: '', now: NOW, signedAt: () => NOW + 90_000 };
      expect((await buildClaim(about, countingRng())).claim.body.issuedAt).toBe(NOW + 90_000);
      expect(built.claim.body.issuedAt).toBe(NOW);
    });

    it("seals the identity to every guardian, and it matches the claim's identity digest", async () => {
      for (const { index } of config.guardians) {
        const details = await openClaimParcel(contextOf(index), sealingPairOf(index), parcelOf(index));
        expect(details).toMatchObject({ identity: IDENTITY, contact: 'anna@example.org' });
        if (index > 1) continue;
        const expected = { ...contextOf(index), nonce: details.nonce };
        expect(await matchIdentity(details.identity, expected, NOW)).not.toBeNull();
        const fromMrz = { surname: 'LOEWE', givenNames: 'ANNA<MARIA', dateOfBirth: '1984-02-29' };
        expect(await matchIdentity(fromMrz, expected, NOW)).not.toBeNull();
        expect(await matchIdentity({ ...IDENTITY, givenNames: 'Anna' }, expected, NOW)).toBeNull();
      }
    });

    it('strips line breaks and bidi marks from a pasted identity, so that guardians accept it', async () => {
      const surname = '\u202AP<UTOERIKSSON<<ANNA<MARIA\r\n\u202C';
      const identity = { surname, givenNames: '', dateOfBirth: '1974-08-12' };
      const pasted = await buildClaim({ config, identity, contact: 'a\nb', now: NOW }, countingRng(9));
      const context = {
        ...contextOf(1),
        sessionKey: pasted.claim.body.signer.key,
        identityDigest: pasted.claim.body.identityDigest,
      };
      const details = await openClaimParcel(context, sealingPairOf(1), pasted.parcels[0]!.sealed);
      expect(details).toMatchObject({
        identity: { ...identity, surname: 'P<UTOERIKSSON<<ANNA<MARIA' },
        contact: 'a b',
      });
      const papers = { surname: 'Eriksson', givenNames: 'Anna Maria', dateOfBirth: '1974-08-12' };
      expect(await matchIdentity(papers, { ...context, nonce: details.nonce }, NOW)).not.toBeNull();
    });

    it('pads parcels to the same size regardless of the name', async () => {
      const other = {
        identity: { surname: 'O', givenNames: '', dateOfBirth: '1990-01-01' },
        contact: '',
      };
      const sealed = await sealClaimParcel(contextOf(1), { ...other, nonce: encodeBase64url(new Uint8Array(32)) });
      expect(sealed).toHaveLength(parcelOf(1).length);
    });
  });

  describe('when a claim is invalid', () => {
    it.each<[string, object, string]>([
      ['for another federation', { federationId: encodeBase64url(new Uint8Array(32)) }, 'WRONG_FEDERATION'],
      ['for another epoch', { epoch: 9 }, 'WRONG_EPOCH'],
      ['for another config', { configId: encodeBase64url(new Uint8Array(32)) }, 'WRONG_CONFIG'],
      ['of kind inheritance without a claimant digest', { kind: 'inheritance', path: 'inheritance' }, 'CLAIM_INVALID'],
      ['of kind inheritance on the recovery path', { kind: 'inheritance' }, 'CLAIM_INVALID'],
      ['of kind recovery on the inheritance path', { path: 'inheritance' }, 'CLAIM_INVALID'],
      [
        'of kind recovery with a claimant digest',
        { claimantDigest: encodeBase64url(new Uint8Array(32)) },
        'CLAIM_INVALID',
      ],
      ['with a sealing key of small order', { sealingKey: encodeBase64url(new Uint8Array(32)) }, 'CLAIM_INVALID'],
      ['without a parcel for every guardian', { parcelDigests: [] }, 'CLAIM_INVALID'],
    ])('rejects a claim %s', async (_, change, code) => {
      expect(await codeOf(() => verifyClaim(altered(change), membership))).toBe(code);
    });

    it('throws SIGNATURE_INVALID for a flipped bit', async () => {
      const text = flipBitOf(built.claim.text, built.claim.body.identityDigest);
      expect(await codeOf(() => verifyClaim(text, membership))).toBe('SIGNATURE_INVALID');
    });

    it('throws SIGNATURE_MISSING for a claim signed by another key', async () => {
      const { text } = signStatement(parseEnvelopeOf(built.claim.text, 'claim').body, keyOf('someone else'));
      expect(await codeOf(() => verifyClaim(text, membership))).toBe('SIGNATURE_MISSING');
    });

    it('throws CLAIM_INVALID for missing, reordered or substituted parcels', async () => {
      const claim = verifyClaim(built.claim.text, membership);
      for (const parcels of [
        built.parcels.slice(1),
        built.parcels.toReversed(),
        built.parcels.map((p) => ({ ...p, sealed: parcelOf(1) })),
      ]) {
        expect(await codeOf(() => verifyClaimParcels(claim, parcels))).toBe('CLAIM_INVALID');
      }
    });

    it('throws CLAIM_INVALID for a parcel that is altered, or for another guardian or claim', async () => {
      const pair = sealingPairOf(1);
      const open = (context: ClaimParcelContext, sealed: string) => () => openClaimParcel(context, pair, sealed);
      expect(await codeOf(open(contextOf(1), parcelOf(3)))).toBe('CLAIM_INVALID');
      expect(await codeOf(open(contextOf(1), flipBitOf(parcelOf(1), parcelOf(1).slice(-9))))).toBe('CLAIM_INVALID');
      const moved = { ...contextOf(1), sessionKey: encodeBase64url(new Uint8Array(32)) };
      expect(await codeOf(open(moved, parcelOf(1)))).toBe('CLAIM_INVALID');
    });

    it('seals the longest details in under 3 KiB beside the X-Wing part, and throws CLAIM_INVALID for bad field lengths', async () => {
      const long = '漢'.repeat(200);
      const identity = { surname: long, givenNames: long, dateOfBirth: '1990-01-01' };
      const details = { identity, nonce: encodeBase64url(new Uint8Array(32)), contact: long };
      const sealed = await sealClaimParcel(contextOf(1), details);
      expect(decodeBase64url(sealed).length).toBeLessThan(3 * 1024 + 1088);
      expect(await openClaimParcel(contextOf(1), sealingPairOf(1), sealed)).toEqual(details);
      for (const change of [
        { nonce: 'short' },
        { contact: `${long}漢` },
        { identity: { ...identity, surname: `${long}漢` } },
      ]) {
        expect(await codeOf(() => sealClaimParcel(contextOf(1), { ...details, ...change }))).toBe('CLAIM_INVALID');
      }
    });

    /** Seals content without validation, as a claimant's custom client could. */
    const sealUnvalidated = (content: string): Promise<string> => {
      const { federationId, epoch, sessionKey: sender, recipient, identityDigest: subject } = contextOf(1);
      const context = { type: 'claim-parcel', federationId, epoch, sender, recipient, subject } as const;
      return sealTo(context, padToBlock(utf8(content), 1024));
    };

    it('throws CLAIM_INVALID for terminal escapes, newlines and bidi overrides in the contact', async () => {
      const details = { identity: IDENTITY, nonce: encodeBase64url(new Uint8Array(32)), contact: '' };
      for (const contact of ['\u001b[2Jcall', 'two\nlines', 'turned \u202Eround']) {
        expect(await codeOf(() => sealClaimParcel(contextOf(1), { ...details, contact }))).toBe('CLAIM_INVALID');
        const sealed = await sealUnvalidated(JSON.stringify({ ...details, contact }));
        expect(await codeOf(() => openClaimParcel(contextOf(1), sealingPairOf(1), sealed))).toBe('CLAIM_INVALID');
      }
    });

    it("attaches no cause to a parse error, which could leak the parcel's plaintext", async () => {
      const sealed = await sealUnvalidated('{"identity": Anna');
      const error: unknown = await openClaimParcel(contextOf(1), sealingPairOf(1), sealed).catch(
        (thrown: unknown) => thrown,
      );
      expect(error).toMatchObject({ code: 'CLAIM_INVALID' });
      expect((error as Error).cause).toBeUndefined();
    });

    it("throws CLOCK_SKEW when the device's clock is off by more than 60 seconds", async () => {
      expect(await codeOf(() => requireFresh(NOW - 60_000, NOW))).toBe('none');
      expect(await codeOf(() => requireFresh(NOW - 60_001, NOW))).toBe('CLOCK_SKEW');
      expect(await codeOf(() => requireFresh(NOW + 60_001, NOW))).toBe('CLOCK_SKEW');
    });
  });

  describe('mayBeTruncatedName', () => {
    const born = IDENTITY.dateOfBirth;
    const full = {
      surname: 'BENNELONG WOOLOOMOOLOO WARRANDYTE WARNAMBOOL',
      givenNames: 'DINGO POTOROO',
      dateOfBirth: born,
    };
    it.each([
      ['a full, truncated MRZ line', 'BENNE<WOOLO<WARRA<WARNA<<DIN<P', '', true],
      ['truncated names typed in separate fields', 'BENNE WOOLO WARRA WARNA', 'DIN P', true],
      ['an MRZ line with one different word', 'BENNE<WOOLO<WARRA<WARNA<<BIN<P', '', false],
      ['omitted names that truncation cannot explain', 'BENNELONG', 'DINGO', false],
    ])('decides in either argument order for %s: %#', (_, surname, givenNames, expected) => {
      const cut = { surname, givenNames, dateOfBirth: born };
      expect([mayBeTruncatedName(cut, full, NOW), mayBeTruncatedName(full, cut, NOW)]).toEqual([expected, expected]);
    });
  });
});

describe('when a claim is verified in another epoch than its own', () => {
  const [old, newer] = settings as [(typeof settings)[0], (typeof settings)[0]];

  it('stays valid in a later epoch, with parcels for its original guardians', async () => {
    const claim = verifyClaim(old.built.claim.text, SECOND.membership);
    expect(claim.body.parcelDigests.map(({ index }) => index)).toEqual(FIRST.indexes);
    const { body } = old.built.claim;
    const crossed = signStatement({ ...body, configId: SECOND.config.id }, old.built.session.signing).text;
    expect(await codeOf(() => verifyClaim(crossed, SECOND.membership))).toBe('WRONG_EPOCH');
  });

  it("throws WRONG_CONFIG on a node that has not reached the claim's epoch", async () => {
    expect(await codeOf(() => verifyClaim(newer.built.claim.text, FIRST.membership))).toBe('WRONG_CONFIG');
  });
});

describe('verification words', () => {
  const [{ built }] = settings as [(typeof settings)[0]];

  it('are six words, and differ for a different claim', () => {
    const words = verificationWords(built.claim.id);
    expect(words).toHaveLength(6);
    const other = signStatement({ ...built.claim.body, issuedAt: NOW + 1 }, built.session.signing);
    expect(verificationWords(other.id)).not.toEqual(words);
  });

  it('match the frozen vector', () => {
    expect(verificationWords(encodeBase64url(new Uint8Array(32))).join(' ')).toMatchInlineSnapshot(
      `"solid domain cycle solution target announce"`,
    );
  });
});
