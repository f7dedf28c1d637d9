import { readFileSync } from 'node:fs';
import { describe, expect, it } from '@jest/globals';
import { decodeHex, encodeBech32m, encodeHex } from '@wardkeep/crypto/internal';
import * as fc from 'fast-check';
import { encodeInvite, encodeInviteParts, encodeUint, parseInvite } from './invite-code.js';
import { INVITE_LIMITS, type Invite } from './invite.js';
import { bytes, invite, required, withCode } from './invites.fixture.js';

interface FrozenInvite {
  note: string;
  federationId: string;
  epoch: number;
  configHash: string;
  guardianUrls: string[];
  enrolmentToken?: string;
  expiresAt?: number;
  federationName?: string;
  code: string;
}

const frozen = JSON.parse(
  readFileSync(new URL('../../../../test/vectors/wardkeep/invite.json', import.meta.url), 'utf8'),
) as { vectors: FrozenInvite[] };

const code = encodeInvite(invite);

function inviteOf(vector: FrozenInvite): Invite {
  const { enrolmentToken, expiresAt, federationName } = vector;
  return {
    federationId: decodeHex(vector.federationId),
    epoch: vector.epoch,
    configHash: decodeHex(vector.configHash),
    guardianUrls: vector.guardianUrls,
    ...(enrolmentToken === undefined ? {} : { enrolmentToken: decodeHex(enrolmentToken) }),
    ...(expiresAt === undefined ? {} : { expiresAt }),
    ...(federationName === undefined ? {} : { federationName }),
  };
}

describe('when an invite code is intact', () => {
  it.each(frozen.vectors)('matches the frozen vector: $note', (vector) => {
    expect(encodeInvite(inviteOf(vector))).toBe(vector.code);
    expect(parseInvite(vector.code)).toEqual(inviteOf(vector));
  });

  it('begins with wk1 and round-trips', () => {
    expect(code.startsWith('wk1')).toBe(true);
    expect(parseInvite(code)).toEqual(invite);
  });

  it('omits optional fields that the invite does not have', () => {
    const { federationId, epoch, configHash, guardianUrls } = invite;
    const least = { federationId, epoch, configHash, guardianUrls };
    expect(Object.keys(parseInvite(encodeInvite(least)))).toEqual(Object.keys(least));
  });

  it.each([
    ['in upper case, as in a QR code', code.toUpperCase()],
    ['with white space around it', ` \n${code}\t`],
    ['broken over lines by a mail program', `${code.slice(0, 70)}\r\n  ${code.slice(70)}`],
    ['with the first letter auto-capitalised', `W${code.slice(1)}`],
    ['with zero-width marks', `\u200B${code.slice(0, 9)}\u200C\u2060${code.slice(9)}\uFEFF`],
    ['with direction marks', `\u200E\u2068${code}\u2069\u200F`],
    ['with soft hyphens where it was broken', `${code.slice(0, 40)}\u00AD${code.slice(40)}`],
    ['in straight quotes', `"${code}"`],
    ['in single quotes', `'${code}'`],
    ['in curly quotes', `“${code}”`],
    ['in the quotes of other languages', `„${code}“`],
    ['in guillemets', `« ${code} »`],
    ['in angle brackets', `<${code}>`],
    ['in backticks of a chat', `\`\`\`\n${code}\n\`\`\``],
    ['in Markdown asterisks', `*${code}*`],
    ['at the end of a sentence', `${code}.`],
    ['before a comma', `${code},`],
    ['with an auto-inserted full stop and space', `${code}. `],
    ['quoted in an email reply', `> ${code.slice(0, 70)}\n> ${code.slice(70)}`],
    ['quoted twice', `>> ${code.slice(0, 70)}\r\n>> ${code.slice(70)}\r\n`],
    ['broken by hyphens', `${code.slice(0, 60)}-\n${code.slice(60)}`],
    ['with a quoted-printable soft line break', `${code.slice(0, 75)}=\r\n${code.slice(75)}`],
    ['in full width', code.replace(/./g, (character) => String.fromCharCode(character.charCodeAt(0) + 0xfee0))],
    ['in a link', `https://g1.example/#${code}`],
    ['in a sentence', `Hi Ada! This is your invite: ${code.slice(0, 50)}\n${code.slice(50)}. See you, Ben`],
    ["with the rest of an owner's kit", `Bruno +1 555 0100 https://b.example\nYour code\n${code}\nDigest\nabab1212`],
    ['in a page that was saved', `<p class="mono">${code.toUpperCase()}</p><p>Nothing here is secret</p>`],
    ['with no-break spaces', `\u00A0${code.slice(0, 20)}\u202F${code.slice(20)}\u3000`],
  ])('is read %s', (_, text) => {
    expect(parseInvite(text)).toEqual(invite);
  });

  it('may contain unknown fields, in any position and repeated', () => {
    const unknown = { tag: 200, value: bytes(255, 9) };
    const empty = { tag: 8, value: bytes(0, 0) };
    const parts = [unknown, ...required.toReversed(), empty, unknown];
    expect(parseInvite(encodeInviteParts(parts)).epoch).toBe(3);
  });

  it('holds fifty guardians with urls of ordinary length', () => {
    const guardianUrls = Array.from(
      { length: 50 },
      (_, at) => `https://guardian-${at}.federation.example.org/wardkeep`,
    );
    expect(parseInvite(encodeInvite({ ...invite, guardianUrls })).guardianUrls).toEqual(guardianUrls);
  });
});

describe('when a code is damaged', () => {
  it('throws INVITE_TRUNCATED for every proper prefix', () => {
    for (let length = 3; length < code.length; length += 1) {
      expect(() => parseInvite(code.slice(0, length))).toThrow(withCode('INVITE_TRUNCATED'));
    }
  });

  it('throws INVITE_ALTERED for every single character changed', () => {
    for (let at = 10; at < code.length; at += 1) {
      const other = code[at] === 'q' ? 'p' : 'q';
      const altered = `${code.slice(0, at)}${other}${code.slice(at + 1)}`;
      expect(() => parseInvite(altered)).toThrow(withCode('INVITE_ALTERED'));
    }
  });

  it('throws a coded error when the characters of the length are changed', () => {
    for (let at = 3; at < 10; at += 1) {
      const other = code[at] === 'q' ? 'p' : 'q';
      const altered = `${code.slice(0, at)}${other}${code.slice(at + 1)}`;
      expect(() => parseInvite(altered)).toThrow(
        expect.objectContaining({ code: expect.stringMatching(/^INVITE_(ALTERED|TRUNCATED)$/) }),
      );
    }
  });

  it.each([
    ['a character outside the alphabet', `${code.slice(0, 40)}b${code.slice(41)}`],
    ['another separator', `${code.slice(0, 40)}1${code.slice(41)}`],
    ['a character too many', `${code}q`],
    ['two characters exchanged', code.slice(0, -2) + [...code.slice(-2)].reverse().join('')],
  ])('throws INVITE_ALTERED for %s', (_, text) => {
    expect(text).not.toBe(code);
    expect(() => parseInvite(text)).toThrow(withCode('INVITE_ALTERED'));
  });

  it.each(['', ' ', 'wk', 'bc1qw508d6', code.slice(1), encodeBech32m('wx', bytes(40, 1))])(
    'throws INVITE_PREFIX for %j',
    (text) => {
      expect(() => parseInvite(text)).toThrow(withCode('INVITE_PREFIX'));
    },
  );
});

describe('when something else is pasted', () => {
  const phrase = 'legal winner thank year wave sausage worth useful legal winner thank yellow';

  it.each([
    ['INVITE_IS_ADDRESS', 'https://g1.example/'],
    ['INVITE_IS_ADDRESS', 'G3.example:8443'],
    ['INVITE_IS_CARD', ' wardkeep-card:["{}","{}"]'],
    ['INVITE_IS_DEVICE', 'wardkeep-state:1:AAAA:BBBB'],
    ['INVITE_IS_DEVICE', 'wardkeep-state-plain:1:AAAA'],
    ['INVITE_IS_WORDS', phrase],
    ['INVITE_IS_WORDS', '1. legal 2. winner 3. thank 4. year 5. wave 6. sausage'],
  ])('throws %s', (expected, text) => {
    expect(() => parseInvite(text)).toThrow(withCode(expected));
  });

  it('does not quote the input, which may be secret, in the error message', () => {
    expect(() => parseInvite(phrase)).toThrow(
      expect.objectContaining({ message: expect.not.stringContaining('legal') }),
    );
  });

  it('reports truncation or alteration of a code embedded in a message', () => {
    expect(() => parseInvite(`See: ${code.slice(0, 60)}`)).toThrow(withCode('INVITE_TRUNCATED'));
    expect(() => parseInvite(`See: ${code.slice(0, 60)}b${code.slice(61)} bye`)).toThrow(withCode('INVITE_ALTERED'));
  });
});

const anyBytes = (length: number) => fc.uint8Array({ minLength: length, maxLength: length });
const anyInvite: fc.Arbitrary<Invite> = fc
  .record(
    {
      federationId: anyBytes(32),
      epoch: fc.integer({ min: 1, max: INVITE_LIMITS.highestEpoch }),
      configHash: anyBytes(32),
      guardianUrls: fc.uniqueArray(fc.webUrl({ validSchemes: ['https'], size: 'small' }), {
        minLength: 1,
        maxLength: 10,
      }),
      enrolmentToken: anyBytes(16),
      expiresAt: fc.maxSafeNat(),
      federationName: fc.stringMatching(/^[A-Za-zÀ-ÖØ-öø-ÿ]{1,40}$/),
    },
    { requiredKeys: ['federationId', 'epoch', 'configHash', 'guardianUrls'] },
  )
  .filter((drawn) => drawn.guardianUrls.every((url) => url.length <= INVITE_LIMITS.urlBytes));

describe('properties of invite codes', () => {
  it('round-trip every invite, in lower and upper case', async () => {
    await fc.assert(
      fc.property(anyInvite, (drawn) => {
        const text = encodeInvite(drawn);
        expect(parseInvite(text)).toEqual(drawn);
        expect(parseInvite(text.toUpperCase())).toEqual(drawn);
        expect(encodeInvite(parseInvite(text))).toBe(text);
      }),
    );
  });

  it('detect up to four altered characters', async () => {
    const wrong = fc.array(fc.tuple(fc.nat(), fc.nat({ max: 30 })), { minLength: 1, maxLength: 4 });
    await fc.assert(
      fc.property(anyInvite, wrong, (drawn, changes) => {
        const text = Array.from(encodeInvite(drawn));
        const alphabet = 'qpzry9x8gf2tvdw0s3jn54khce6mua7l';
        const before = text.join('');
        for (const [where, step] of changes) {
          const at = 3 + (where % (text.length - 3));
          text[at] = alphabet[(alphabet.indexOf(text[at] ?? 'q') + 1 + step) % 32] ?? 'q';
        }
        fc.pre(text.join('') !== before);
        expect(() => parseInvite(text.join(''))).toThrow(
          expect.objectContaining({ code: expect.stringMatching(/^INVITE_(ALTERED|TRUNCATED)$/) }),
        );
      }),
    );
  });

  it('parse any text to an invite or an INVITE_ error', async () => {
    const text = fc.oneof(
      fc.string({ unit: 'binary' }),
      fc.uint8Array({ maxLength: 200 }).map((raw) => encodeBech32m('wk', raw)),
    );
    await fc.assert(
      fc.property(text, (drawn) => {
        try {
          parseInvite(drawn);
        } catch (error) {
          expect((error as { code?: string }).code).toMatch(/^INVITE_/);
        }
      }),
      { numRuns: 1000 },
    );
  });

  it('encode integers as big-endian', () => {
    expect(encodeHex(encodeUint(0x0102_0304_0506, 8))).toBe('0000010203040506');
  });
});
