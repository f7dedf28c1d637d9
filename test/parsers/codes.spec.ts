// @tier ci
import { describe, expect, it } from '@jest/globals';
import { decodeBech32m, encodeBech32m, utf8 } from '@wardkeep/crypto/internal';
import {
  encodeClaimCode,
  encodeInvite,
  encodePaperKit,
  findClaimCode,
  normalizeIdentity,
  openKit,
  parseInvite,
  parsePaperKit,
  readKitCode,
  readKitLines,
  splitKit,
  type KitRead,
} from '@wardkeep/protocol/internal';
import { mutatedBytes, outcomesOf, seededRng, mutatedText } from '@wardkeep/testing';
import * as fc from 'fast-check';

const INVITE = {
  federationId: new Uint8Array(32).fill(1),
  epoch: 3,
  configHash: new Uint8Array(32).fill(2),
  guardianUrls: ['https://a.example', 'https://b.example:8443/keep'],
  expiresAt: 1_800_000_000,
  federationName: 'Família Ødegård',
};
const CODE = encodeInvite(INVITE);

describe('the invite parser', () => {
  it('gives the original invite or a coded error for damaged text', async () => {
    const outcomes = await outcomesOf(mutatedText(CODE, `See https://a.example/#${CODE}.`), (text) => {
      expect(parseInvite(text)).toEqual(INVITE);
      return 'read';
    });
    expect(outcomes).toEqual(expect.arrayContaining(['INVITE_ALTERED', 'INVITE_PREFIX', 'INVITE_TRUNCATED', 'read']));
  });

  it('gives a valid invite or a coded error for damaged fields under a correct checksum', async () => {
    const outcomes = await outcomesOf(mutatedBytes(decodeBech32m('wk', CODE)), (bytes) => {
      const invite = parseInvite(encodeBech32m('wk', bytes));
      expect(parseInvite(encodeInvite(invite))).toEqual(invite);
      return 'read';
    });
    expect(outcomes).toEqual(expect.arrayContaining(['INVITE_MALFORMED', 'INVITE_URL_INVALID', 'read']));
  });

  it('does not search a very long text', () => {
    expect(() => parseInvite(`${CODE}${' '.repeat(1_000_000)}`)).toThrowCode('INVITE_MALFORMED');
  });
});

describe('the claim code parser', () => {
  const id = `${'B'.repeat(42)}A`;
  const code = encodeClaimCode(id);

  it('gives the original claim or nothing', async () => {
    const outcomes = await outcomesOf(mutatedText(code, `claim: ${code}!`), (text) => findClaimCode(text) ?? 'none');
    expect(outcomes).toEqual([id, 'none']);
  });

  it('does not search a very long text', () => {
    expect(findClaimCode(`${code}${' '.repeat(1_000_000)}`)).toBeNull();
  });
});

describe('the kit parsers', () => {
  const kit = encodePaperKit({
    federation: 'Harbour',
    invite: CODE.slice(0, 40),
    guardians: [{ name: 'Änna', contact: '555' }],
    note: 'the boat',
  });
  const split = async () => splitKit(kit, 2, 3, seededRng('kit'));
  const opened = async (read: KitRead | null): Promise<string> => {
    if (read === null) return 'nothing';
    expect((await openKit(read)).kit).toEqual(kit);
    return 'opened';
  };

  it('give a kit or a coded error for any content', async () => {
    const outcomes = await outcomesOf(mutatedBytes(kit, utf8('['.repeat(500))), (bytes) => typeof parsePaperKit(bytes));
    expect(outcomes).toEqual(['KIT_NOT_A_SHEET', 'object']);
  });

  it('give the original kit or a coded error for a damaged scan', async () => {
    const [first = '', second = ''] = (await split()).map(({ codes }) => codes[0]);
    const before = readKitCode(null, first);
    const outcomes = await outcomesOf(mutatedText(second), (code) => opened(readKitCode(before, code)), 300);
    expect(outcomes).toEqual(['KIT_NOT_A_SHEET', 'opened']);
  });

  it('give the original kit, a line to correct or a coded error for mistyped sheets', async () => {
    const [first = '', second = ''] = (await split()).map(({ lines }) => lines.join('\n'));
    const parse = async (typed: string): Promise<string> => {
      const { read, wrongLine } = readKitLines(null, typed);
      return wrongLine === null ? opened(readKitLines(read, first).read) : 'wrong line';
    };
    const outcomes = await outcomesOf(mutatedText(second), parse, 300);
    expect(outcomes).toEqual(expect.arrayContaining(['opened', 'wrong line']));
  });
});

describe('the parser of machine-readable names', () => {
  const LINES = [
    'P<UTOVAN<DER<BERG<<ANNA<MARIA<<<<<<<<<<<<<<<',
    'P<UTOVAN<DER<BERG<<ANNA<MARIA',
    'VAN<DER<BERG<<ANNA<MARIA<<<<<<',
    'P<UTOVAN<DER<BERG<<ANNA<MARIA<<<<<<<<<<<<<<<\nL898902C36UTO7408122F1204159ZE184226B<<<<<10',
  ];
  const personOf = (surname: string): string =>
    normalizeIdentity({ surname, givenNames: '', dateOfBirth: '1974-08-12' }, Date.UTC(2030, 0)).canonical;
  const PERSON = personOf('Anna Maria van der Berg');

  it('gives an identity or a coded error for any text', async () => {
    const outcomes = await outcomesOf(mutatedText(...LINES), (text) => (personOf(text) === PERSON ? 'same' : 'other'));
    expect(outcomes).toEqual(expect.arrayContaining(['IDENTITY_MALFORMED', 'MRZ_MALFORMED', 'other', 'same']));
  });

  it('never gives another person when a space is added or replaces a filler', async () => {
    const spaced = fc
      .tuple(fc.constantFrom(...LINES), fc.noBias(fc.nat(43)), fc.constantFrom(' ', '\u00a0', '\t'), fc.boolean())
      .map(([line, at, space, replaces]) => {
        return `${line.slice(0, at)}${space}${line.slice(replaces && line[at] === '<' ? at + 1 : at)}`;
      });
    const outcomes = await outcomesOf(spaced, (text) => {
      expect(personOf(text)).toBe(PERSON);
      return 'same';
    });
    expect(outcomes).toEqual(expect.arrayContaining(['MRZ_MALFORMED', 'same']));
  });
});
