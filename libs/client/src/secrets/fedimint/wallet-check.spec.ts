import { describe, expect, it } from '@jest/globals';
import { encodeBech32m, utf8 } from '@wardkeep/crypto/internal';
import { encodeFedimintWallet } from '@wardkeep/protocol/internal';
import { fedimintInvite, type TestInvite } from '@wardkeep/testing';
import * as fc from 'fast-check';
import { compareInvites, findWalletChecks, isCheckOf } from './wallet-check.js';

const ID = 'AAAAAAAAAAAAAAAAAAAAAA';
const INVITES = Array.from({ length: 256 }, (_, byte) => encodeBech32m('fed1', Uint8Array.of(byte)));
const walletWith = (invites: readonly string[]) => ({
  mnemonic: `${'zoo '.repeat(11)}wrong`,
  invites,
  app: 'Harbour',
  walletNumber: 0,
});
const checksOf = (invites: readonly string[]) => findWalletChecks(ID, encodeFedimintWallet(walletWith(invites)))!;
const checkOf = (invites: readonly string[]) => checksOf(invites).check;
const addedTo = (held: readonly string[], invites: readonly string[]) =>
  compareInvites({ check: checkOf(held) }, ID, walletWith(invites)).added;

it('derives the frozen check value, which devices have stored', () => {
  expect(checkOf(INVITES.slice(0, 2))).toBe('9qW1XY8QONk');
});

it('gives no check value to other text, which may be guessable', () => {
  expect(findWalletChecks(ID, utf8('1234'))).toBeNull();
});

it('recognises a wallet by its mnemonic, app, number and backup', () => {
  const [check, wallet] = [checkOf([]), walletWith(INVITES)];
  expect(isCheckOf(check, ID, wallet)).toBe(true);
  expect(isCheckOf(check, 'another', wallet)).toBe(false);
  for (const change of [{ mnemonic: `${'abandon '.repeat(11)}about` }, { app: 'Fedi' }, { walletNumber: 1 }])
    expect(isCheckOf(check, ID, { ...wallet, ...change })).toBe(false);
});

it('finds any added invites among twelve, and notices a lost one', async () => {
  const all = INVITES.slice(0, 12);
  const property = fc.property(fc.shuffledSubarray(all), (held) => {
    expect(addedTo(held, all)).toEqual(all.filter((each) => !held.includes(each)));
    expect(addedTo([...held, INVITES[12]!], all)).toBeNull();
  });
  await fc.assert(property, { numRuns: 20, examples: [[[]], [all]] });
});

it('finds one added invite among 256, and gives up on many', () => {
  expect(addedTo(INVITES.slice(0, -1), INVITES)).toEqual(INVITES.slice(-1));
  expect(addedTo([], INVITES)).toBeNull();
});

describe('compareInvites', () => {
  const ALL = [0, 1, 2, 3];
  const of = (guardians: TestInvite['guardians'], rest: Partial<TestInvite> = {}): string =>
    fedimintInvite({ federation: 1, guardians, ...rest });
  const apart = (federation = 1): string[] => ALL.map((peer) => of([peer], { federation }));
  const [other, secret] = [of([0], { federation: 2 }), { secret: 'otter' }];
  const compare = (held: string[], given: string[]) => compareInvites(checksOf(held), ID, walletWith(given));

  it('derives the frozen summary, which devices have stored', () => {
    expect(checksOf([of(ALL, secret), other]).inviteSummary).toBe('qWI0v0DU-_M');
  });

  it.each<[string, string[], string[], string[] | null, string]>([
    ['merged invites', apart(), [of(ALL)], [], 'nothing'],
    ['a split invite', [of(ALL)], apart(), [], 'nothing'],
    ['a merged invite beside the others', apart(), [...apart(), of(ALL)], [], 'nothing'],
    ['the other form', [of([1])], [of([1], { form: 'fedimint' })], [], 'nothing'],
    ['more guardians in one invite', [of([2], secret)], [of(ALL, secret)], [of(ALL, secret)], 'nothing'],
    ['more guardians and a federation', [of([0, 1])], [...apart(), other], [of([2]), of([3]), other], 'nothing'],
    ['a lost federation', [of([0]), other], apart(), null, 'federation'],
    ['a lost secret', [of([0], secret)], apart(), null, 'federation'],
    ['another secret', [of([0], secret)], [of([0], { secret: 'heron' })], null, 'federation'],
  ])('recognises %s, also if the stored value is no summary', (_, held, given, added, loses) => {
    expect(compare(held, given)).toEqual({ added, loses });
    const stored = { check: checkOf(held), inviteSummary: '7vwV4ABpkLM' };
    expect(compareInvites(stored, ID, walletWith(given))).toEqual({ added, loses });
  });

  it.each<[string, string[], string[], string[] | null, string]>([
    ["another guardian's invite", [of([0])], [of([1])], null, 'nothing'],
    ['a new address', [of([0, 1])], [of([0, [1, 'wss://moved.example/']])], null, 'nothing'],
    ['a first secret', [of([0])], [of([0], secret)], [of([0], secret)], 'nothing'],
    ['the first form', [of([1], { form: 'fedimint' })], [of([1])], [], 'nothing'],
    ['fewer guardians', apart(), [of([1])], [], 'guardians'],
    ['fewer guardians and a federation', apart(), [of([1]), other], [other], 'guardians'],
    ['fewer guardians here and more there', [...apart(), other], [of([1]), ...apart(2)], null, 'guardians'],
  ])('recognises %s by the summary', (_, held, given, added, loses) => {
    expect(compare(held, given)).toEqual({ added, loses });
  });

  it('loses nothing when each of ten federations gains three guardians', () => {
    const ids = Array.from({ length: 10 }, (_, id) => id);
    const held = ids.map((federation) => of([1], { federation }));
    expect(compare(held, ids.flatMap(apart))).toEqual({ added: null, loses: 'nothing' });
  });

  it('reports exactly the lost federations and lower counts, for any guardians of four federations', async () => {
    const sets = fc.array(fc.subarray(ALL), { minLength: 4, maxLength: 4 });
    const invitesOf = (all: number[][]) =>
      all.flatMap((peers, federation) => (peers.length === 0 ? [] : of(peers, { federation })));
    const seen = new Set<string>();
    const property = fc.property(sets, sets, (held, given) => {
      const fewer = given.filter((peers, at) => peers.length < held[at]!.length);
      const { loses } = compare(invitesOf(held), invitesOf(given));
      expect(loses === 'nothing').toBe(fewer.length === 0);
      expect(loses === 'federation').toBe(fewer.some((peers) => peers.length === 0));
      seen.add(loses);
    });
    await fc.assert(property, { numRuns: 60, seed: 1 });
    expect(seen.size).toBe(3);
  });
});
