import { expect, it } from '@jest/globals';
import { encodeBech32m, utf8 } from '@wardkeep/crypto/internal';
import { encodeFedimintWallet } from '@wardkeep/protocol/internal';
import fc from 'fast-check';
import { findAddedInvites, findWalletCheck, isCheckOf } from './wallet-check.js';

const ID = 'AAAAAAAAAAAAAAAAAAAAAA';
const INVITES = Array.from({ length: 256 }, (_, byte) => encodeBech32m('fed1', Uint8Array.of(byte)));
const walletWith = (invites: readonly string[]) => ({
  mnemonic: `${'zoo '.repeat(11)}wrong`,
  invites,
  app: 'Harbour',
  walletNumber: 0,
});
const checkOf = (invites: readonly string[]) => findWalletCheck(ID, encodeFedimintWallet(walletWith(invites)))!;

it('derives the frozen check value, which devices have stored', () => {
  expect(checkOf(INVITES.slice(0, 2))).toBe('9qW1XY8QONk');
});

it('gives no check value to other text, which may be guessable', () => {
  expect(findWalletCheck(ID, utf8('1234'))).toBeNull();
});

it('recognises a wallet by its mnemonic, app, number and backup', () => {
  const [check, wallet] = [checkOf([]), walletWith(INVITES)];
  expect(isCheckOf(check, ID, wallet)).toBe(true);
  expect(isCheckOf(check, 'another', wallet)).toBe(false);
  for (const change of [{ mnemonic: `${'abandon '.repeat(11)}about` }, { app: 'Fedi' }, { walletNumber: 1 }])
    expect(isCheckOf(check, ID, { ...wallet, ...change })).toBe(false);
});

it('finds any added invites among twelve, and notices a lost one', () => {
  const all = INVITES.slice(0, 12);
  const property = fc.property(fc.shuffledSubarray(all), (held) => {
    expect(findAddedInvites(checkOf(held), ID, walletWith(all))).toEqual(all.filter((each) => !held.includes(each)));
    expect(findAddedInvites(checkOf([...held, INVITES[12]!]), ID, walletWith(all))).toBeNull();
  });
  fc.assert(property, { numRuns: 20, examples: [[[]], [all]] });
});

it('finds one added invite among 256, and gives up on many', () => {
  expect(findAddedInvites(checkOf(INVITES.slice(0, -1)), ID, walletWith(INVITES))).toEqual(INVITES.slice(-1));
  expect(findAddedInvites(checkOf([]), ID, walletWith(INVITES))).toBeNull();
});
