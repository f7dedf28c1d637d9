import { describe, expect, it } from '@jest/globals';
import { encodeClaimCode, findClaimCode } from '../claims/claim-code.js';
import { encodeInvite, parseInvite } from '../invite/invite-code.js';
import { looksLikeAddress } from '../invite/node-address.js';
import { decodeLink, repairLink, withoutFragment } from './mangled-link.js';

const SITE = 'https://guardian.example/';
const CLAIM_ID = 'A'.repeat(43);
const INVITE = encodeInvite({
  federationId: new Uint8Array(32),
  epoch: 1,
  configHash: new Uint8Array(32),
  guardianUrls: ['https://guardian.example'],
});
const encode = encodeURIComponent;

const MANGLINGS: Record<string, (fragment: string) => string> = {
  'an encoded fragment': (fragment) => `#${encode(fragment)}`,
  'an encoded #': (fragment) => `%23${fragment}`,
  'two encodings': (fragment) => encode(encode(`#${fragment}`)),
  'a tracking parameter': (fragment) => `#${fragment}&fbclid=IwAR0`,
  'the end of a sentence': (fragment) => `#${fragment}).`,
  'a full stop': (fragment) => `#${fragment}.`,
  'an Urdu full stop': (fragment) => `#${fragment}${encode('۔')}`,
  'a second fragment': (fragment) => `#${fragment}#_=_`,
  'a final slash': (fragment) => `#${fragment}/`,
  'direction marks': (fragment) => `#%E2%80%8E${fragment}%E2%80%8F`,
  'a line break': (fragment) => `#${fragment.slice(0, 6)}%0D%0A%E2%80%8B${fragment.slice(6)}`,
};

describe.each(Object.entries(MANGLINGS))('a link with %s', (_, mangle) => {
  it.each(['/backups', '/pause/a-b.c_.d.es', '/yearly-mail/a_.0f', '/cases/ab-'])('leads to %s', (route) => {
    expect(repairLink(SITE + mangle(route))).toBe(`${SITE}#${route}`);
    expect(withoutFragment(SITE + mangle(route))).toBe(SITE);
  });

  it('gives its code when opened, pasted, or pasted inside a redirect', () => {
    const redirect = (link: string): string => `https://l.chat.example/l.php?u=${encode(link)}&h=AT0`;
    for (const deliver of [repairLink, String, redirect]) {
      for (const prefix of ['', '/letter/']) {
        const link = deliver(SITE + mangle(prefix + INVITE));
        expect([encodeInvite(parseInvite(link)), looksLikeAddress(link)]).toEqual([INVITE, false]);
      }
      expect(findClaimCode(deliver(SITE + mangle(encodeClaimCode(CLAIM_ID))))).toBe(CLAIM_ID);
    }
  });
});

describe('repairLink', () => {
  it.each([
    '',
    '#',
    '#/',
    '?pause#/pause/a.en',
    '#/move?import',
    '#/backups?tried=https%3A%2F%2Fa.example&tried=b%26c',
  ])('leaves the intact link "%s" unchanged', (end) => expect(repairLink(SITE + end)).toBe(SITE + end));

  it.each([
    ['#/cases?case=ab?utm_source=chat', '#/cases?case=ab&utm_source=chat'],
    ['#%2Fcases%3Fcase%3Dab).', '#/cases?case=ab'],
    ['/?pause%23%2Fpause%2Fa.en=&fbclid=x', '/?pause#/pause/a.en'],
  ])('reads the query of %s', (link, repaired) => expect(repairLink(link)).toBe(repaired));
});

it('decodeLink keeps what is not percent-encoded UTF-8', () => {
  expect(decodeLink('100% %FF %2 %2F')).toBe('100% %FF %2 /');
});
