import { describe, expect, it } from '@jest/globals';
import { type ListAnswers, type MemberList, readMemberList } from './read-list.js';
import { decodeList, LIST_PEOPLE_LIMIT, LIST_SIZE_LIMIT } from './table.js';

const NOW = Date.UTC(2027, 0, 9);
const KENYA = { country: 'KE' };

function read(text: string, answers: ListAnswers = KENYA): MemberList {
  const list = readMemberList(text, answers, NOW);
  if ('fault' in list) throw new Error(list.fault);
  return list;
}

const peopleOf = ({ people }: MemberList): string[] =>
  people.map(({ identity: { givenNames, surname, dateOfBirth }, phone }) =>
    [`${givenNames} ${surname}`.trim(), dateOfBirth, phone ?? 'none'].join(' '),
  );
const birthsOf = ({ people }: MemberList): string[] => people.map(({ identity }) => identity.dateOfBirth);
const faultsOf = ({ faults }: MemberList): string[] => faults.map(({ line, cause }) => `${line} ${cause}`);
const withDates = (...dates: string[]): string =>
  ['Name\tBorn', ...dates.map((date, at) => `Amina ${'ABCDE'[at]}a\t${date}`)].join('\n');
const withPhone = (phone: string): string => `Name\tBorn\tPhone\nAmina Okello\t1988-03-14\t${phone}`;

describe('the layout of a list', () => {
  it.each([
    ['copied cells', 'Amina Okello\t14/03/1988\t0712345678\r\nJosé Muñoz\t01/02/1975\t\r\n'],
    ['typed lines', 'Amina Okello, 14 March 1988, 0712 345 678\nJosé Muñoz, 1 Feb 1975'],
    ['commas in names and dates', 'Okello, Amina;March 14, 1988;712345678\rMuñoz, José;February 1, 1975;-'],
    ['quotes', '"Okello, Amina","March 14, 1988","+254712345678"\n"Muñoz, José","Feb 1, 1975",""'],
    ['a sep line', '\uFEFFsep=;\nName;DOB;Tel.\nAmina Okello;14.03.1988;0712345678\nJosé Muñoz;1.2.1975;'],
    ['no header and another order', '1,0712345678,1988-03-14,Amina Okello\n2,,1975-02-01,José Muñoz'],
    [
      'a title, empty rows and a repeated header',
      'Valley bank,,\nPrinted,09/01/2027,\n,,\nName,Birth date,Mobile no.\nAmina Okello,1988-03-14,0712345678\n\nName,Birth date,Mobile no.\nJosé Muñoz,1975-02-01,n/a\n,,',
    ],
    [
      'a Spanish header in another order',
      'N.º;Teléfono móvil;Apellidos;Nombre;Lugar de nacimiento;Fecha de nacimiento\n1;0712345678;Okello;Amina;Kisumu;14/03/1988\n2;;Muñoz;José;Lugo;01/02/1975',
    ],
    [
      "other people's columns, and a note of two lines",
      'Next of kin name,Next of kin phone,Date joined,Member\'s name,D.O.B. (dd/mm/yyyy),Phone number,Notes\nBen Okello,0722000111,2020-01-05,Amina Okello,14/03/1988,0712345678,"paid,\nlate"\nEva Muñoz,0722000112,2021-01-05,José Muñoz,01/02/1975,,',
    ],
    [
      'the name both whole and in parts',
      'Full name,First name,Last name,DOB,Phone\nAmina Okello,Amina,Okello,1988-03-14,0712345678\nJosé Muñoz,José,Muñoz,1975-02-01,',
    ],
  ])('can have %s', (_, text) => {
    const list = read(text);
    expect(peopleOf(list)).toEqual(['Amina Okello 1988-03-14 +254712345678', 'José Muñoz 1975-02-01 none']);
    expect(list).toMatchObject({ isSettled: true, faults: [] });
  });

  it('can have two columns of given names, and two of surnames', () => {
    const text =
      'Primer nombre,Segundo nombre,Apellido paterno,Apellido materno,Nacimiento\nAna,Luz,Paz,Gil,1990-01-02';
    expect(read(text).people[0]?.identity).toMatchObject({ givenNames: 'Ana Luz', surname: 'Paz Gil' });
  });

  it.each([
    ['a second column of text', 'Amina,Okello,1988-03-14', ['names', 'surname', 'birth']],
    ['a second column of dates', 'Amina Okello,1988-03-14,2020-01-05', ['names', 'birth', null]],
    [
      'a second column of long numbers',
      'Amina Okello,1988-03-14,23456789,0712345678',
      ['names', 'birth', 'phone', null],
    ],
    ['an unknown heading over dates', 'Name,Joined\nAmina Okello,2020-01-05', ['names', 'birth']],
    ['only a part of the name', 'First name,Ukoo,DOB\nAmina,Okello,1988-03-14', ['names', null, 'birth']],
    ['no dates', 'Name,Phone\nAmina Okello,0712345678', ['names', 'phone']],
  ])('is a question if it has %s', (_, text, roles) => {
    expect(read(text)).toMatchObject({ needsColumns: true, isSettled: false, people: [], layout: { roles } });
  });

  it('is what the guardian says', () => {
    const list = read('Amina Okello,Kisumu,2020-01-05,1988-03-14', { roles: ['names', null, null, 'birth'] });
    expect(peopleOf(list)).toEqual(['Amina Okello 1988-03-14 none']);
  });
});

describe('a date of birth', () => {
  it.each([
    ...['1988-03-14', '1988/3/14', '19880314', '14/3/1988', '3/14/1988', '14-03-88', '14 03 1988', '१४/०३/१९८८'],
    ...['14-Mar-88', '14th of March 1988', 'Mar. 14, 1988', 'Monday, March 14, 1988', '14MAR1988', '1988-Mar-14'],
    ...['14 de marzo de 1988', 'lunes, 14 de marzo de 1988', '1988-03-14 00:00:00', '3/14/1988 12:00:00 AM'],
    ...['1988-03-14T00:00:00.000Z', "'14/03/1988"],
  ])('can be written as %s', (date) => expect(birthsOf(read(withDates(date)))).toEqual(['1988-03-14']));

  it('can lack its day and month, as on some papers', () => {
    expect(birthsOf(read(withDates('1950-XX-XX', 'xx/xx/1951')))).toEqual(['1950-XX-XX', '1951-XX-XX']);
  });

  it('is asked about once if day and month can be swapped', () => {
    const text = withDates('03/03/1990', '01/02/1990', '04/05/1991');
    expect(read(text)).toMatchObject({ isSettled: false, questions: [{ kind: 'order', line: 3, cell: '01/02/1990' }] });
    expect(birthsOf(read(text, { order: 'day-first' }))).toEqual(['1990-03-03', '1990-02-01', '1991-05-04']);
    expect(birthsOf(read(text, { order: 'month-first' }))).toEqual(['1990-03-03', '1990-01-02', '1991-04-05']);
  });

  it('takes its order from a later date of the list, unless another contradicts that', () => {
    expect(birthsOf(read(withDates('01/02/1990', '03/14/1988')))).toEqual(['1990-01-02', '1988-03-14']);
    expect(read(withDates('01/02/1990', '03/14/1988', '14/03/1988')).questions).toMatchObject([{ kind: 'order' }]);
  });

  it('is asked about if its year can be in two centuries', () => {
    const text = withDates('14/03/25', '14/03/09', '14/03/28', '14/03/00');
    expect(read(text).questions).toMatchObject([
      { kind: 'year', line: 2, years: ['1925', '2025'] },
      { kind: 'year', line: 3, years: ['1909', '2009'] },
    ]);
    const list = read(text, { years: { '25': '1925', '09': '2009' } });
    expect(birthsOf(list)).toEqual(['1925-03-14', '2009-03-14', '1928-03-14', '2000-03-14']);
  });

  it.each([
    ['', 'date-missing'],
    ['1950', 'date-year-only'],
    ['32216', 'date-number'],
    ['31/02/1988', 'date-invalid'],
    ['13/13/1988', 'date-invalid'],
    ['March 1988', 'date-invalid'],
    ['########', 'date-invalid'],
    ['1988-03-13T21:00:00Z', 'date-invalid'],
    ['14/03/2088', 'date-future'],
  ])('cannot be “%s”', (cell, cause) => expect(read(withDates(cell)).faults).toMatchObject([{ line: 2, cause, cell }]));
});

describe('a phone number', () => {
  it.each([
    ...['+254 712 345678', '0712-345-678', '712345678', '254712345678', '00254712345678', '(+254) 712345678'],
    ...[
      "'0712345678",
      '="0712345678"',
      '712345678.0',
      '254,712,345,678',
      '2.54712345678E+11',
      '\u202A0712345678\u202C',
    ],
  ])('can be written as %s', (cell) =>
    expect(read(withPhone(cell)).people).toMatchObject([{ phone: '+254712345678' }]),
  );

  it('can be of another country, even without its plus', () => {
    expect(read(withPhone('256772123456')).people).toMatchObject([{ phone: '+256772123456' }]);
  });

  it('needs a country only if it has no country code', () => {
    expect(read(withPhone('0712345678'), {})).toMatchObject({ isSettled: false, questions: [{ kind: 'country' }] });
    expect(read(withPhone('+254712345678'), {})).toMatchObject({ isSettled: true, questions: [] });
  });

  it.each([
    ['2.54712E+11', 'phone-rounded'],
    ['2,54712E+11', 'phone-rounded'],
    ['0712345678 / 0722000111', 'phone-several'],
    ['07123', 'phone-invalid'],
    ['ask her son', 'phone-invalid'],
  ])('cannot be “%s”', (cell, cause) => expect(read(withPhone(cell)).faults).toMatchObject([{ line: 2, cause, cell }]));
});

describe('a bad row', () => {
  it('is named by its line, and costs no other', () => {
    const list = read(
      [
        'Members,,',
        'Name,Born,Notes',
        'Amina Okello,1988-03-14,"two\nlines"',
        '',
        'OKELLO amina,14 March 1988,',
        ',1990-01-01,',
        'Jos? Mu?oz,1975-02-01,',
        'Eva Gil [no. 32],1975-02-01,',
        'Paz, Ana,1990-01-02,paid',
        'Ben Otieno,1980-01-01,',
      ].join('\n'),
    );
    expect(faultsOf(list)).toEqual([
      '6 duplicate',
      '7 name-missing',
      '8 name-damaged',
      '9 name-invalid',
      '10 extra-cells',
    ]);
    expect(list.faults[0]).toMatchObject({ firstLine: 3 });
    expect(list.people.map(({ line }) => line)).toEqual([3, 11]);
  });

  it.each([
    ['is never closed', '"Amina Okello,1988-03-14\nBen Otieno,1980-01-01\n"Paz, Ana",1990-01-02'],
    [
      'means “as above”',
      'Name\tNote\tBorn\nAmina Okello\t"\t1988-03-14\nBen Otieno\t"\t1980-01-01\nAna Paz\t\t1990-01-02',
    ],
  ])('swallows no other by a quotation mark that %s', (_, text) => {
    expect(birthsOf(read(text))).toEqual(['1988-03-14', '1980-01-01', '1990-01-02']);
  });

  it('is not someone who shares a phone, nor a namesake with her own number', () => {
    const list = read(
      'Amina Okello,1988-01-01,0712345678\nBen Okello,1988-01-01,0712345678\nAmina Okello,1988-01-01,0722000111',
    );
    expect(list.people.map(({ hasNamesake }) => hasNamesake)).toEqual([undefined, undefined, true]);
  });
});

describe('a whole list', () => {
  const rows = (count: number): string =>
    Array.from({ length: count }, (_, at) => `Amina Okello,${new Date(at * 86_400_000).toISOString()}`).join('\n');

  it('can have as many people as the limit says', () => {
    expect(read(`Members\nName,Born\n${rows(LIST_PEOPLE_LIMIT)}`).people).toHaveLength(LIST_PEOPLE_LIMIT);
  });

  it.each([
    ['empty', ' \n,,\n'],
    ['empty', 'Name,Born'],
    ['too-long', rows(LIST_PEOPLE_LIMIT + 1)],
    ['too-long', '"a\n'.repeat(300_000)],
    ['too-wide', 'a,'.repeat(500_000)],
    ['too-large', 'a'.repeat(LIST_SIZE_LIMIT + 1)],
    ['document', '<html><table></table></html>'],
  ])('is refused as %s', (fault, text) => expect(readMemberList(text, {}, NOW)).toEqual({ fault }));

  it('can be a file in UTF-16, as Excel saves “Unicode text”', () => {
    expect(decodeList(Buffer.from('\uFEFFMuñoz\t1975-02-01', 'utf16le'))).toEqual({ text: 'Muñoz\t1975-02-01' });
  });

  it.each([
    ['workbook', Buffer.from('PK\u0003\u0004[Content_Types].xml')],
    ['workbook', Buffer.from('d0cf11e0a1b11ae1', 'hex')],
    ['encoding', Buffer.from('Muñoz,1975-02-01', 'latin1')],
    ['too-large', Buffer.alloc(LIST_SIZE_LIMIT + 1, 'a')],
  ])('is refused as a file: %s', (fault, bytes) => expect(decodeList(bytes)).toEqual({ fault }));
});
