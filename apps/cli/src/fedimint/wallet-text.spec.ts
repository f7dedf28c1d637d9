// @tier ci
import { describe, expect, it } from '@jest/globals';
import { ENGLISH_MNEMONICS, fromUtf8, sha256, utf8 } from '@wardkeep/crypto/internal';
import { encodeFedimintWallet } from '@wardkeep/protocol/internal';
import { fedimintInvite } from '@wardkeep/testing';
import { parseInviteText, parseWalletText } from './wallet-text.js';

const mnemonic = 'legal winner thank year wave sausage worth useful legal winner thank yellow';
const ONE = fedimintInvite({ federation: 1, guardians: [0, 1] });
const TWO = fedimintInvite({ federation: 2, guardians: [0], form: 'fedimint' });
const invites = [ONE, TWO];
const SAVED = fromUtf8(encodeFedimintWallet({ mnemonic, invites, app: 'Lantern', walletNumber: 7 }));

const wrap = (text: string, width: number): string =>
  text.replace(new RegExp(`(.{1,${width}})(?: |$\n?)|(.{${width}})`, 'gm'), '$1$2\n');
const numbered = (words: string[]): string[] => words.map((word, at) => `${at + 1}. ${word}`);

/** A card whose entries run down the columns, typed row by row. */
function card(entries: string[], columns = 2): string {
  const rows = Math.ceil(entries.length / columns);
  return Array.from({ length: rows }, (_, row) => entries.filter((_, at) => at % rows === row).join('   ')).join('\n');
}

function seedOf(number: number, length = 12): string[] {
  const entropy = sha256(utf8(`card ${number}`)).slice(0, (length * 4) / 3);
  const bits = [...entropy, sha256(entropy)[0]!].map((byte) => byte.toString(2).padStart(8, '0')).join('');
  return bits.match(/.{11}/g)!.map((index) => ENGLISH_MNEMONICS.words[Number.parseInt(index, 2)]!);
}

describe('1,600 seeds', () => {
  const seeds = Array.from({ length: 1600 }, (_, number) => seedOf(number));

  it('give their own wallet from a numbered card of two columns, although some rows also pass the checksum', () => {
    expect(seeds.filter((words) => ENGLISH_MNEMONICS.isMnemonic(card(words).split(/\s+/))).length).toBeGreaterThan(50);
    for (const words of seeds)
      expect(parseWalletText(`${card(numbered(words))}\n${ONE}`).mnemonic).toBe(words.join(' '));
  });

  it('are refused or doubted from such a card without numbers', () => {
    for (const text of seeds.map((words) => card(words))) {
      if (ENGLISH_MNEMONICS.isMnemonic(text.split(/\s+/)))
        expect(parseWalletText(text).doubt).toContain('down the columns');
      else expect(() => parseWalletText(text)).toThrow('down the columns');
    }
  });

  it('give their own wallet from rows of three, even if the columns also form a seed', () => {
    for (const text of seeds.map((words) => words.join(' ')))
      expect(parseWalletText(text.replace(/(\w+ ){3}/g, '$&\n')).mnemonic).toBe(text);
  });

  it.each([' ', '\n'])('give their own wallet when %j separates the words', (gap) => {
    for (const words of seeds) expect(parseWalletText([...words, ONE].join(gap)).mnemonic).toBe(words.join(' '));
  });
});

describe('parseWalletText', () => {
  it.each([
    [12, 3],
    [12, 4],
    [15, 2],
    [18, 4],
    [24, 2],
    [24, 6],
  ])('needs numbers on a card of %i words in %i columns', (length, columns) => {
    const words = seedOf(0, length);
    expect(parseWalletText(card(numbered(words), columns)).mnemonic).toBe(words.join(' '));
    expect(() => parseWalletText(`Seed:\n${card(words, columns)}`)).toThrow('down the columns');
  });

  it.each([
    ['labels', `Seed words: ${mnemonic}\nInvite: ${ONE}\nSchool fund:\n${TWO}`],
    ['labels on one line', `Seed: ${mnemonic} Invite: ${ONE} Invite code: ${TWO}`],
    ['invites before the words', `- ${ONE}\n- ${TWO}\n\n${mnemonic}`],
    ['abbreviations', `${mnemonic.replace(/(\w{4})\w*/g, '$1,').toUpperCase()} ${ONE}, ${TWO}.`],
    ['rows that are a seed only along the rows', `${mnemonic.replace(/(\w+ ){3}/g, '$&\n')}\n${ONE}\n${TWO}`],
    ['a quoted mail', wrap(`${mnemonic}\n${ONE}\n${TWO}`, 50).replace(/^/gm, '> ')],
    ['JSON', JSON.stringify({ mnemonic: mnemonic.split(' '), invites }, null, 2)],
  ])('reads %s', (_, text) => {
    expect(parseWalletText(text)).toMatchObject({ mnemonic, invites, walletNumber: 0 });
  });

  it('reads a saved wallet that a mail has wrapped at any width, quoted and signed', () => {
    for (let width = 35; width <= 110; width += 1) {
      const mail = `Dear Ben,\n\n${wrap(SAVED, width).replace(/^/gm, '> ')}\nLove, Ada\nPhone: 555`;
      for (const text of [wrap(SAVED, width), mail.replaceAll('\n', '\r\n')])
        expect(parseWalletText(text)).toMatchObject({ mnemonic, invites, walletNumber: 7 });
    }
  });

  it.each([
    ['a subject that repeats its title', `Subject: ${SAVED.split('\n')[0]}\nFrom: Ada\n\n${SAVED}`],
    ['its lines joined', SAVED.replace(/\n+/g, ' ')],
    ['a signature in place of its comments', `${wrap(SAVED.split('#')[0]!, 60)}Love, Ada\nPhone: 555`],
    ['its words typed in from a card', SAVED.replace(mnemonic, `\n${card(numbered(mnemonic.split(' ')))}`)],
    ['only its fields', SAVED.split('\n\n')[1]!],
    ['the number after the words', `${mnemonic}\nwallet number 7\n${ONE}\n${TWO}`],
    ['the names of the library', JSON.stringify({ mnemonic, invites, app: 'Lantern', walletNumber: 7 })],
    ['its own words in the mail too', `Ben, the words are ${mnemonic}.\n\n${SAVED}`],
  ])('reads a wallet and its number with %s', (_, text) => {
    expect(parseWalletText(text)).toEqual({ mnemonic, invites, walletNumber: 7, app: expect.any(String) });
  });

  it('doubts or refuses a card without numbers in a saved wallet, as in a note', () => {
    expect(() => parseWalletText(SAVED.replace(mnemonic, `\n${card(seedOf(0))}`))).toThrow('down the columns');
    expect(parseWalletText(SAVED.replace(mnemonic, mnemonic.replace(/\w+/g, '1. $&'))).doubt).toContain('numbered');
  });

  it.each([
    ['before it', `My old wallet\n${card(numbered(seedOf(1)))}\n\n${SAVED}`],
    ['after it', `${SAVED}\nMy other wallet: ${seedOf(1).join(' ')}`],
    ['in a comment', `${SAVED}# ${seedOf(1).join(' ')}`],
  ])('reads a saved wallet, and reports a second seed %s', (_, text) => {
    expect(parseWalletText(text)).toMatchObject({ mnemonic, walletNumber: 7, hasOtherSeed: true });
  });

  it.each([
    ['list: number 6', mnemonic.replace('sausage', 'sossage')],
    ['got 11', mnemonic.replace(' yellow', '')],
    ['wrong or out of order', mnemonic.replace('yellow', 'year')],
    ['numbered from 1 to 12', card(mnemonic.split(' ').map((word, at) => `${(at % 6) + 1}. ${word}`))],
    ['other text follows', `${mnemonic}\nOtter47\n${ONE}`],
    ['no seed words', ONE],
    ['line 2 is altered', `${mnemonic}\n${ONE.slice(0, -1)}`],
    ['line 6 is altered', SAVED.replace(ONE, ONE.slice(0, -1))],
    ['line 4 is neither', SAVED.replace('Wallet number', 'Account')],
    ['exactly one line', SAVED + SAVED],
    ['later version', wrap(SAVED.replace('version 1', 'version 2'), 60)],
  ])('says "%s", and quotes no secret', (message, text) => {
    expect(() => parseWalletText(text)).toThrow(message);
    expect(() => parseWalletText(text)).toThrow(/^(?!.*(?:legal|sossage|Otter|fed11))/s);
  });
});

describe('parseInviteText', () => {
  it.each([
    ['a note', `Our Fedimint federations\nThe one at the school: ${ONE} (ask Ben)\nVillage: <${TWO}>.`],
    ['JSON', JSON.stringify(invites.map((code) => ({ federation_id: 'fed11'.padEnd(64, 'a'), invite_code: code })))],
    ['a table', `name;invite\r\nSchool;${ONE.toUpperCase()}\r\nVillage;${TWO}`],
    ['groups of four', `${ONE.replace(/.{4}/g, '$& ')}\n${TWO}`],
    ['a quoted mail', wrap(invites.join('\n'), 40).replace(/^/gm, '>> ')],
  ])('finds both invites in %s', (_, text) => {
    expect(parseInviteText(text)).toEqual(invites);
  });

  it.each([ONE.slice(0, -1), ONE.slice(0, 9), ONE.slice(2), `${TWO.slice(0, -6)}\nSchool: ${ONE}`])(
    'refuses damaged invite %# beside a whole one',
    (damaged) => {
      expect(() => parseInviteText(`${ONE}\n${damaged}`)).toThrow('line 2 is altered');
    },
  );

  it('refuses a text without an invite', () => {
    expect(() => parseInviteText('Ask Ben about Fedimint')).toThrow('no fedimint invite');
  });
});
