import { describe, expect, it } from '@jest/globals';
import { decodeHex, encodeBech32m, utf8 } from '@wardkeep/crypto/internal';
import { encodeInvite, encodeInviteParts, encodeUint, parseInvite, type TaggedPart } from './invite-code.js';
import { INVITE_LIMITS, type Invite } from './invite.js';
import { bytes, invite, required, withCode } from './invites.fixture.js';

const without = (tag: number) => required.filter((part) => part.tag !== tag);

describe('when an invite code is malformed', () => {
  it.each([
    ['no federation id', without(1)],
    ['no epoch', without(2)],
    ['no config hash', without(3)],
    ['no guardian url', without(4)],
    ['two federation ids', [...required, required[0]!]],
    ['two epochs', [...required, required[1]!]],
    ['two config hashes', [...required, required[2]!]],
    ['the same url twice', [...required, required[3]!]],
    ['two tokens', [...required, { tag: 5, value: bytes(16, 1) }, { tag: 5, value: bytes(16, 2) }]],
    ['two expiries', [...required, { tag: 6, value: encodeUint(1, 8) }, { tag: 6, value: encodeUint(1, 8) }]],
    ['two names', [...required, { tag: 7, value: utf8('a') }, { tag: 7, value: utf8('b') }]],
    ['two lengths', [...required, { tag: 0, value: encodeUint(9, 2) }]],
    ['a federation id of 31 bytes', [{ tag: 1, value: bytes(31, 1) }, ...without(1)]],
    ['an epoch of 2 bytes', [{ tag: 2, value: bytes(2, 1) }, ...without(2)]],
    ['epoch 0', [{ tag: 2, value: encodeUint(0, 4) }, ...without(2)]],
    ['a config hash of 33 bytes', [{ tag: 3, value: bytes(33, 1) }, ...without(3)]],
    ['a token of 15 bytes', [...required, { tag: 5, value: bytes(15, 1) }]],
    ['an expiry of 4 bytes', [...required, { tag: 6, value: bytes(4, 1) }]],
    ['an expiry from 2^53', [...required, { tag: 6, value: bytes(8, 255) }]],
    ['an empty name', [...required, { tag: 7, value: bytes(0, 0) }]],
    ['a name that is not utf-8', [...required, { tag: 7, value: bytes(2, 255) }]],
    ['a name with a line end', [...required, { tag: 7, value: utf8('a\nb') }]],
    ['a name with a direction override', [...required, { tag: 7, value: utf8('a\u202Eb') }]],
    ['a name that is too long', [...required, { tag: 7, value: utf8('a'.repeat(101)) }]],
    ['too many urls', [...without(4), ...urls(51)]],
  ])('throws INVITE_MALFORMED for %s', (_, parts) => {
    expect(() => parseInvite(encodeInviteParts(parts))).toThrow(withCode('INVITE_MALFORMED'));
  });

  it.each([
    ['no parts', ''],
    ['no length', '0201'.padEnd(8, '0')],
    ['a wrong total length', '00020fff'],
    ['a part cut short', '00020005ff'],
    ['a part whose length exceeds the data', '0002000701ff00'],
    ['a length after other parts', 'c80000020006'],
  ])('throws INVITE_MALFORMED for %s', (_, hex) => {
    expect(() => parseInvite(encodeBech32m('wk', decodeHex(hex)))).toThrow(withCode('INVITE_MALFORMED'));
  });

  it('throws INVITE_MALFORMED for input above the length limit', () => {
    expect(() => parseInvite(`wk1${'q'.repeat(INVITE_LIMITS.codeCharacters)}`)).toThrow(withCode('INVITE_MALFORMED'));
    expect(() => parseInvite(' '.repeat(1_000_000))).toThrow(withCode('INVITE_MALFORMED'));
  });
});

function urls(count: number): TaggedPart[] {
  return Array.from({ length: count }, (_, at) => ({ tag: 4, value: utf8(`https://g${at}.example`) }));
}

const BAD_URLS = [
  'http://a.example',
  'http://127.0.0.1.example',
  'ftp://a.example',
  'javascript:alert(1)',
  'https://user:secret@a.example',
  'https://a.example/?q=1',
  'https://a.example/#f',
  'https://a.ex ample',
  ' https://a.example',
  'https://a.example\n',
  'a.example',
  '',
  `https://a.example/${'x'.repeat(190)}`,
];

describe('validation of guardian URLs', () => {
  it.each(BAD_URLS)('throws INVITE_URL_INVALID for %j when encoding and parsing', (url) => {
    expect(() => encodeInvite({ ...invite, guardianUrls: [url] })).toThrow(withCode('INVITE_URL_INVALID'));
    const parts = [...required, { tag: 4, value: utf8(url) }];
    expect(() => parseInvite(encodeInviteParts(parts))).toThrow(withCode('INVITE_URL_INVALID'));
  });

  it.each(['https://a.example', 'https://a.example:8443/w', 'http://localhost:1', 'http://[::1]:1'])(
    'accepts %s',
    (url) => {
      expect(parseInvite(encodeInvite({ ...invite, guardianUrls: [url] })).guardianUrls).toEqual([url]);
    },
  );
});

describe('when an invite to encode is out of bounds', () => {
  it.each<[string, Partial<Invite>]>([
    ['a short federation id', { federationId: bytes(31, 0) }],
    ['a long config hash', { configHash: bytes(33, 0) }],
    ['epoch 0', { epoch: 0 }],
    ['epoch 2^32', { epoch: 2 ** 32 }],
    ['a fractional epoch', { epoch: 1.5 }],
    ['no urls', { guardianUrls: [] }],
    ['a url twice', { guardianUrls: ['https://a.example', 'https://a.example'] }],
    ['a token of 17 bytes', { enrolmentToken: bytes(17, 0) }],
    ['a negative expiry', { expiresAt: -1 }],
    ['an untrimmed name', { federationName: ' a' }],
    ['more urls than a code can hold', { guardianUrls: longUrls() }],
  ])('throws INVITE_MALFORMED for %s', (_, part) => {
    expect(() => encodeInvite({ ...invite, ...part })).toThrow(withCode('INVITE_MALFORMED'));
  });
});

function longUrls(): string[] {
  return Array.from({ length: 50 }, (_, at) => `https://${'x'.repeat(60)}.example/${'y'.repeat(100)}${at}`);
}
