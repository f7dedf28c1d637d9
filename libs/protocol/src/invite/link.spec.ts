// @tier ci
import { describe, expect, it } from '@jest/globals';
import encodeQR from 'qr';
import decodeQR from 'qr/decode.js';
import * as fc from 'fast-check';
import { encodeClaimCode, findClaimCode } from '../claims/claim-code.js';
import { encodeInvite, parseInvite } from './invite-code.js';
import { invite } from './invites.fixture.js';
import { claimLink, inviteLink } from './link.js';
import { splitLink } from './split-link.js';

const PORTAL = 'https://app.example/wardkeep';
const code = encodeInvite(invite);
const CLAIM = `${'A'.repeat(42)}E`;

/** Encodes text as a QR code at four pixels per module, and decodes it again. */
function scan(text: string): string {
  const rows = encodeQR(text, 'raw', { ecc: 'low', border: 4, scale: 4 });
  const data = Uint8Array.from(
    rows.flatMap((row) => row.flatMap((dark) => (dark ? [0, 0, 0, 255] : Array(4).fill(255)))),
  );
  return decodeQR({ width: rows.length, height: rows.length, data });
}

describe('when a link is made', () => {
  it('has the code in its fragment and nowhere else', () => {
    const link = new URL(inviteLink(PORTAL, code) ?? '');
    expect(link.hash.slice(1)).toBe(code);
    expect(`${link.origin}${link.pathname}${link.search}`).toBe(`${PORTAL}/`);
  });

  it('is null without a home', () => {
    expect([inviteLink(undefined, code), claimLink(undefined, encodeClaimCode(CLAIM), code)]).toEqual([null, null]);
  });

  it('carries a claim and as many guardians as can be scanned, for the app and the admin app', () => {
    const guardianUrls = Array.from({ length: 50 }, (_, at) => `https://guardian-${at}.federation.example.org`);
    const link = claimLink(PORTAL, encodeClaimCode(CLAIM), encodeInvite({ ...invite, guardianUrls })) ?? '';
    expect(link.length).toBeLessThanOrEqual(800);
    expect(findClaimCode(scan(link))).toBe(CLAIM);
    expect(parseInvite(splitLink(link).guardians ?? '').guardianUrls).toEqual(
      expect.arrayContaining(guardianUrls.slice(0, 5)),
    );
  });

  it('round-trips through a QR code', () => expect(scan(inviteLink(PORTAL, code) ?? '')).toBe(`${PORTAL}/#${code}`));

  it('drops guardian URLs to keep the QR code scannable', () => {
    const guardianUrls = Array.from({ length: 50 }, (_, at) => `https://guardian-${at}.federation.example.org`);
    const link = inviteLink(PORTAL, encodeInvite({ ...invite, guardianUrls })) ?? '';
    expect(link.length).toBeLessThanOrEqual(800);
    const named = parseInvite(scan(link));
    expect(named.guardianUrls.length).toBeGreaterThan(5);
    expect(named).toEqual({ ...invite, guardianUrls: guardianUrls.slice(0, named.guardianUrls.length) });
  });
});

describe('when a link is read', () => {
  const other = encodeInvite({ ...invite, guardianUrls: ['https://evil.example'] });

  it.each([
    ['host', `https://${other.slice(0, 60)}.example/#${code}`],
    ['path', `https://evil.example/${other}#${code}`],
    ['query', `https://evil.example/?invite=${other}#${code}`],
    ['user', `https://${other}@evil.example/#${code}`],
  ])('ignores a code in its %s', (_, link) => expect(parseInvite(link)).toEqual(invite));

  it('finds the code in the fragment for any host, path and query', async () => {
    const host = fc.domain();
    const rest = fc.webPath();
    const query = fc.webQueryParameters();
    await fc.assert(
      fc.property(host, rest, query, (domain, path, search) => {
        const before = `https://${domain}${path}?${search}`;
        expect(parseInvite(`${before}#${code}`)).toEqual(invite);
        expect(findClaimCode(`${before}#${encodeClaimCode(CLAIM)}`)).toBe(CLAIM);
      }),
    );
  });
});

describe('when the code of a claim is read', () => {
  const claim = encodeClaimCode(CLAIM);

  it('round-trips every claim id, even with garbage around the code', async () => {
    const around = fc
      .string({ unit: 'binary', maxLength: 50 })
      .filter((text) => !/wc1|#/i.test(text.normalize('NFKC')));
    await fc.assert(
      fc.property(fc.uint8Array({ minLength: 32, maxLength: 32 }), around, around, (bytes, before, after) => {
        const id = Buffer.from(bytes).toString('base64url');
        expect(findClaimCode(`${before} ${encodeClaimCode(id).toUpperCase()} ${after}`)).toBe(id);
      }),
    );
  });

  it.each([
    ['an empty string', ''],
    ['an invite', code],
    ['half a code', claim.slice(0, 40)],
    ['a mistyped code', `${claim.slice(0, 20)}${claim[20] === 'q' ? 'p' : 'q'}${claim.slice(21)}`],
    ['overlong input', `${'lorem ipsum '.repeat(400)}${claim}`],
    ['a shorter id', encodeClaimCode(CLAIM.slice(0, 40))],
  ])('is null for %s', (_, text) => expect(findClaimCode(text)).toBeNull());

  it('is null for any garbage', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: 'binary' }), (text) => expect(findClaimCode(`wc1${text}`)).toBeNull()),
      { numRuns: 500 },
    );
  });
});
