import { describe, expect, it } from '@jest/globals';
import type { MemberView } from '@wardkeep/operator';
import { readFileSync } from 'node:fs';
import Papa from 'papaparse';
import { readMemberList } from './list/read-list.js';
import { decodeList } from './list/table.js';
import { encodeMemberExport } from './member-export.js';

const NOW = Date.UTC(2027, 0, 9);

function messagesIn(language: string): (key: string) => string {
  const file = new URL(`../../messages/members.${language}.json`, import.meta.url);
  const messages: unknown = JSON.parse(readFileSync(file, 'utf8'));
  return (key) => String(key.split('.').reduce((tree, part) => (tree as Record<string, unknown>)[part], messages));
}

const member = (givenNames: string, surname: string, phone: string | null, dateOfBirth = '1988-03-04'): MemberView => ({
  memberId: 'id',
  identity: { givenNames, surname, dateOfBirth },
  phone,
  addedAt: NOW,
  slip: { status: 'used', expiresAt: NOW },
  isProtected: true,
  hasHeir: false,
  canBeWarned: phone !== null,
});

const MEMBERS = [
  member('Amina', 'Okello', '+254712345678'),
  member('María José', 'Muñoz, de la Peña', '+34612345678', '1950-XX-XX'),
  member('Grace Achieng', '', null),
  member('Okello, Ben', '', null),
  member('सीता', 'शर्मा', '+9779841234567'),
  member('محمد', 'علي', null),
  member('@SUM', '-Ng', null),
  member('John "Jack"', "'t Hart; O'Neil", null),
];

describe('encodeMemberExport', () => {
  const text = encodeMemberExport(MEMBERS, messagesIn('en'), 'en-KE');

  it('begins with a byte order mark and a header, and says who is protected', () => {
    expect(text.split('\r\n').slice(0, 2)).toEqual([
      '\uFEFF"Given names","Surname","Date of birth","Phone","Slip","Protected","Has an heir","Can be warned"',
      `"Amina","Okello","1988-03-04","'+254 712 345678","Used","Yes","No","Yes"`,
    ]);
  });

  it('has no cell that a spreadsheet would take for a formula or a number', () => {
    const formulas = ['=1+1', '+1', '\t=1', '=A1\n+2'].map((name) => member(name, name, null));
    const cells = Papa.parse<string[]>(
      encodeMemberExport([...MEMBERS, ...formulas], messagesIn('en'), 'en'),
    ).data.flat();
    expect(cells).toContain("'=1+1");
    expect(cells.filter((cell) => /^[=+@\t\r-]|^[\d ]+$/.test(cell))).toEqual([]);
  });

  it('has semicolons where a comma marks decimals', () => {
    expect(encodeMemberExport([], messagesIn('es'), 'es-ES')).toContain('"Nombres";"Apellidos"');
    expect(encodeMemberExport([], messagesIn('es'), 'es-MX')).toContain('"Nombres","Apellidos"');
  });

  it.each(['en-GB', 'es-ES', 'es-MX'])('can be uploaded again in %s, without a question', (locale) => {
    const file = decodeList(
      new TextEncoder().encode(encodeMemberExport(MEMBERS, messagesIn(locale.slice(0, 2)), locale)),
    );
    expect('text' in file && readMemberList(file.text, {}, NOW)).toMatchObject({
      questions: [],
      faults: [],
      people: MEMBERS.map(({ identity, phone }) => ({
        identity: identity.givenNames === 'Okello, Ben' ? { surname: 'Okello', givenNames: 'Ben' } : identity,
        phone,
      })),
    });
  });
});
