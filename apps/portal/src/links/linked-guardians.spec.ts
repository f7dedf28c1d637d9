import { describe, expect, it } from '@jest/globals';
import { appLink, encodeInvite, parseInvite } from '@wardkeep/protocol/internal';
import { addressesFor, addressesIn, findLinkedGuardians, hasNews } from './linked-guardians.js';

const id = new Uint8Array(32);
const invite = { federationId: id, epoch: 2, configHash: id, guardianUrls: ['https://new.example'] };
const code = encodeInvite(invite);
const linked = findLinkedGuardians(code)!;

describe('when a link names guardians', () => {
  it('passes on no enrolment token', () => {
    const found = findLinkedGuardians(encodeInvite({ ...invite, enrolmentToken: new Uint8Array(16) }));
    expect(parseInvite(found?.code ?? '')).toEqual(invite);
  });

  it('names none if it was cut', () => expect(findLinkedGuardians(code.slice(0, -9))).toBeNull());

  it.each([
    ['a later epoch', true, 1, 'https://new.example'],
    ['another address', true, 2, 'https://old.example'],
    ['what the device knows', false, 2, 'https://new.example'],
    ['an earlier epoch', false, 3, 'https://newest.example'],
  ])('is news with %s: %s', (_, expected, epoch, url) => {
    expect(hasNews(linked, { epoch, guardians: [{ urls: [url] } as never] })).toBe(expected);
  });

  it('adds its addresses only to a paper of the same federation', () => {
    const paper = { ...invite, epoch: 1, guardianUrls: ['https://old.example'] };
    expect(addressesFor(encodeInvite(paper), linked)).toEqual(['https://new.example']);
    expect(addressesFor(encodeInvite({ ...paper, federationId: new Uint8Array(32).fill(1) }), linked)).toEqual([]);
  });
});

describe('when an address is asked for', () => {
  const old = encodeInvite({ ...invite, guardianUrls: ['https://old.example'] });

  it.each([
    'https://new.example',
    code,
    appLink('https://app.example', '/backups', code),
    appLink('https://app.example', old, code),
  ])('finds it in entry %#', (text) => expect(addressesIn(text)).toEqual(['https://new.example']));

  it('refuses a seed phrase with dots', () => {
    expect(() => addressesIn(Array(12).fill('abandon').join('.'))).toThrow(
      expect.objectContaining({ code: 'INVITE_IS_WORDS' }),
    );
  });
});
