import { describe, expect, it } from '@jest/globals';
import { federationsWithKeys, isFormerHome } from './departures.js';

const EMPTY = { backups: [], enrolments: [], claims: [], joins: [], pendingActs: [] };
const federations = [{ federationId: 'joined' }, { federationId: 'hers' }];
const held = (lists: object): string[] =>
  federationsWithKeys({ ...EMPTY, federations, ...lists } as never).map(({ federationId }) => federationId);
const claim = (more: object) => ({ claims: [{ federationId: 'hers', status: 'open', guesses: [], ...more }] });

describe('federationsWithKeys', () => {
  it.each(['backups', 'enrolments', 'joins', 'pendingActs'])('counts %s, for their federation only', (list) => {
    expect(held({ [list]: [{ federationId: 'hers' }] })).toEqual(['hers']);
  });

  it('counts an open claim, and a closed one that has opened a backup', () => {
    expect(held(claim({}))).toEqual(['hers']);
    expect(held(claim({ status: 'expired', guesses: [{ status: 'right' }] }))).toEqual(['hers']);
  });

  it('counts neither a federation that was only joined, nor a rejected or finished claim', () => {
    expect([{}, claim({ status: 'rejected' }), claim({ status: 'released', isFinished: true })].flatMap(held)).toEqual(
      [],
    );
  });
});

describe('isFormerHome', () => {
  const formerHomes = ['https://old.example/app'];
  const at = (url: string) => ({ home: { url, holder: 'Valley Software' }, formerHomes });

  it('holds at an earlier home only', () => {
    const addresses = [
      'https://old.example/app',
      'https://old.example',
      'https://new.example',
      'http://127.0.0.1:8421',
    ];
    expect(addresses.filter((address) => isFormerHome(at('https://new.example'), address))).toEqual(formerHomes);
  });

  it('does not hold if the new home shares its storage, where erasing would lose the only copy', () => {
    expect(isFormerHome(at('https://old.example/v2'), 'https://old.example/app')).toBe(false);
  });
});
