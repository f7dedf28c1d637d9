// @tier ci
import { describe, expect, it } from '@jest/globals';
import { utf8 } from '@wardkeep/crypto/internal';
import * as fc from 'fast-check';
import { ProtocolError } from '../errors.js';
import { backupIdField } from '../statements/fields.js';
import { encodeInvite, encodeInviteParts, parseInvite, type TaggedPart } from './invite-code.js';
import { bytes, invite as withToken, required, withCode } from './invites.fixture.js';
import { looksLikeAddress } from './node-address.js';
import { encodePaperCode, parsePaperCode } from './paper-code.js';
import { printableCode } from './printable-code.js';

const PORTAL = 'https://guardian.example/wardkeep';
const SEED = { seed: 41, numRuns: 300 };
const urls = (count: number): string[] => Array.from({ length: count }, (_, at) => `https://guardian-${at}.example`);
const invite = { federationId: bytes(32, 1), epoch: 3, configHash: bytes(32, 2), guardianUrls: urls(3) };
const owner = { surname: 'Sample', givenNames: 'Ada Maria', dateOfBirth: '1984-02-29' };
const beneficiary = { surname: 'Eriksson', givenNames: 'Lars' };
const letter = { invite, kind: 'letter', owner, beneficiary } as const;

const field = (tag: number, value: string | number[]): TaggedPart => ({
  tag,
  value: typeof value === 'string' ? utf8(value) : Uint8Array.from(value),
});
const LETTER = field(8, [1, 2]);
const parseFields = (...parts: TaggedPart[]) => parsePaperCode(encodeInviteParts([...required, ...parts]));

describe('when a paper code is parsed', () => {
  const code = printableCode(letter);

  it.each([
    ['the link on an old paper', `${PORTAL}/#/letter/${code}`],
    ['a copy with o for 0 and 1 for l', code.replaceAll('0', 'o').replaceAll('l', '1')],
    ['a copy with I for l', code.replaceAll('l', 'I')],
    ['Persian digits', code.replace(/\d/g, (digit) => Number(digit).toLocaleString('fa'))],
    ['upper case', code.toUpperCase()],
    ['lines copied from a PDF', `Type this code:\n${code.replace(/.{70}/g, '$&\n')}\nPage 1 of 1`],
    ['a link to a host that resembles a code', `https://wk1qqqqqqqqqqqqqqqqqqqqqqqq.example/#/letter/${code}`],
  ])('reads it from %s, as parseInvite also does', (_, text) => {
    expect(parsePaperCode(text)).toEqual(letter);
    expect(parseInvite(text)).toEqual(invite);
    expect(looksLikeAddress(text)).toBe(false);
  });

  it('has the date in ASCII, which earlier releases read', () => {
    expect(encodePaperCode({ ...letter, owner: { ...owner, dateOfBirth: '۱۹۸۴-۰۲-۲۹' } })).toBe(
      encodePaperCode(letter),
    );
  });

  it('has no kind for a plain invite', () => {
    expect(parsePaperCode(encodeInvite(withToken))).toEqual({ invite: withToken, kind: null });
  });

  it('reads a slip, which alone may have a token, and a kit’s backup ids', () => {
    const slip = { invite: withToken, kind: 'slip', owner, phone: '+254712345678' } as const;
    expect(parsePaperCode(encodePaperCode(slip))).toEqual(slip);
    expect(parseInvite(encodePaperCode(slip))).toEqual(withToken);
    const kit = { invite, kind: 'kit', backupIds: [backupIdField.parse('A'.repeat(22))] } as const;
    expect(parsePaperCode(encodePaperCode(kit))).toEqual(kit);
  });

  it.each([field(15, '0712 345678'), field(16, [1, 2, 3])])('refuses an invalid field $tag', (part) => {
    expect(() => parseFields(field(8, [1, 1]), part)).toThrow(withCode('INVITE_MALFORMED'));
  });

  it.each([[[2, 2, 7]], [[1, 4]]])('keeps only the invite of the unknown version or kind %p', (value) => {
    expect(parseFields(field(8, value), field(9, [0xff]))).toEqual({ invite: expect.anything(), kind: null });
  });

  it.each([
    ['two versions', [LETTER, LETTER]],
    ['no version', [field(8, [])]],
    ['no kind', [field(8, [1])]],
    ['a token', [LETTER, { tag: 5, value: bytes(16, 3) }]],
    ['half an identity', [LETTER, field(9, 'Sample')]],
    ['half a name', [LETTER, field(14, 'Sample')]],
    ['invalid UTF-8', [LETTER, field(13, [0xff]), field(14, 'Sample')]],
    ['a control character', [LETTER, field(13, 'Sample\u001B[2J'), field(14, '')]],
    ['a long name', [LETTER, field(13, 'Sample'.repeat(34)), field(14, '')]],
    ['an unknown language', [LETTER, field(9, 'Sample'), field(10, ''), field(11, '1984-02-29'), field(12, 'xx')]],
  ])('throws INVITE_MALFORMED for %s, and quotes no name', (_, parts) => {
    expect(() => parseFields(...parts)).toThrow(withCode('INVITE_MALFORMED'));
    expect(() => parseFields(...parts)).not.toThrow(/Sample/);
  });

  it('throws INVITE_TRUNCATED if the names are cut off', () => {
    expect(() => parsePaperCode(code.slice(0, -30))).toThrow(withCode('INVITE_TRUNCATED'));
  });

  it('round-trips any valid names', async () => {
    const name = fc
      .string({ unit: 'grapheme', maxLength: 100, size: 'max' })
      .filter((text) => text.length <= 200 && !/[\p{Cc}\u2028-\u202E\u2066-\u2069]/u.test(text));
    await fc.assert(
      fc.property(name, name, (surname, givenNames) => {
        const paper = { ...letter, owner: { ...owner, surname }, beneficiary: { surname, givenNames } };
        expect(parsePaperCode(encodePaperCode(paper))).toEqual(paper);
      }),
      SEED,
    );
  });

  it('gives a value or a coded error for any fields', async () => {
    const value = fc.oneof(fc.uint8Array({ maxLength: 255 }), fc.string().map(utf8));
    const parts = fc.array(fc.record({ tag: fc.integer({ min: 8, max: 16 }), value }), { maxLength: 5 });
    const outcomes = new Set<string>();
    await fc.assert(
      fc.property(fc.boolean(), parts, (isLetter, more) => {
        try {
          outcomes.add(String(parseFields(...(isLetter ? [LETTER] : []), ...more).kind));
        } catch (error) {
          if (!(error instanceof ProtocolError)) throw error;
          outcomes.add(error.code);
        }
      }),
      SEED,
    );
    expect(outcomes).toEqual(new Set(['null', 'letter', 'INVITE_MALFORMED']));
  });

  it('throws for any single altered character', async () => {
    const at = fc.integer({ min: 3, max: code.length - 1 });
    await fc.assert(
      fc.property(at, fc.constantFrom(...'qpzry9x8b1ñ'), (place, character) => {
        fc.pre(code[place] !== character);
        expect(() => parsePaperCode(code.slice(0, place) + character + code.slice(place + 1))).toThrow(ProtocolError);
      }),
      SEED,
    );
  });
});

describe('when a paper code is encoded', () => {
  it('throws INVITE_MALFORMED for an enrolment token', () => {
    expect(() => encodePaperCode({ kind: 'kit', invite: withToken })).toThrow(withCode('INVITE_MALFORMED'));
  });

  it("leaves out a beneficiary's date of birth", () => {
    expect(encodePaperCode({ ...letter, beneficiary: { ...owner, ...beneficiary } })).toBe(encodePaperCode(letter));
  });
});

describe('when a paper code is printed', () => {
  it('is the bare code', () => expect(printableCode(letter)).toBe(encodePaperCode(letter)));

  it.each([
    ['keeps both names and drops URLs', 6, 6, { owner: true, beneficiary: true, urls: 13 }],
    ["drops the beneficiary's name before the third URL", 100, 200, { owner: true, beneficiary: false, urls: 10 }],
    ["keeps the owner's name with one URL", 336, 6, { owner: true, beneficiary: false, urls: 1 }],
    ['drops a name that cannot fit', 400, 6, { owner: false, beneficiary: false, urls: 14 }],
  ])('%s', (_, ownerBytes, beneficiaryBytes, kept) => {
    const scanned = printableCode({
      kind: 'letter',
      invite: { ...invite, guardianUrls: urls(50) },
      owner: { ...owner, surname: 'ø'.repeat(ownerBytes / 2) },
      beneficiary: { ...beneficiary, surname: 'ø'.repeat(beneficiaryBytes / 2) },
    });
    const read = parsePaperCode(scanned);
    expect(scanned.length).toBeLessThanOrEqual(800);
    expect(read.invite.guardianUrls).toEqual(urls(kept.urls));
    expect(['owner' in read, 'beneficiary' in read]).toEqual([kept.owner, kept.beneficiary]);
  });
});
