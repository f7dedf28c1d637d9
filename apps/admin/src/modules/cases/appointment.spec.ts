import { describe, expect, it } from '@jest/globals';
import { verificationWords } from '@wardkeep/protocol/internal';
import { appointmentFile } from './appointment-file.js';
import { findVideoLink } from './appointment.js';

const CLAIM = `${'Ab3_'.repeat(10)}Ab0`;
const APPOINTMENT = {
  claimId: CLAIM,
  title: 'Meeting with Valley; mint, 1',
  startsAt: Date.UTC(2026, 10, 24, 13, 5),
  link: 'https://meet.example/room?a=1,2',
  note: 'Bring your passport,\r\nEND:VEVENT and time',
};

describe('when an appointment becomes a calendar file', () => {
  const file = appointmentFile(APPOINTMENT);
  const lines = file.replace(/\r\n[\t ]/g, '').split('\r\n');

  it('contains the start time, the location and a short claim id', () => {
    expect(lines).toEqual(
      expect.arrayContaining([
        'DTSTART:20261124T130500Z',
        'SUMMARY:Meeting with Valley\\; mint\\, 1 (Ab3_Ab3_)',
        'LOCATION:https://meet.example/room?a=1\\,2',
      ]),
    );
  });

  it('escapes typed text, so that it cannot end the event or add properties', () => {
    expect(lines.filter((line) => line === 'END:VEVENT')).toHaveLength(1);
    expect(lines).toContain(
      'DESCRIPTION:Bring your passport\\,\\nEND:VEVENT and time\\n\\nhttps://meet.example/room?a=1\\,2',
    );
  });

  it('contains neither the verification words nor the full claim id', () => {
    expect(lines.join(' ')).not.toContain(CLAIM);
    expect(verificationWords(CLAIM).filter((word) => new RegExp(`\\b${word}\\b`, 'i').test(file))).toEqual([]);
  });

  it('has no location without a video link', () => {
    expect(appointmentFile({ ...APPOINTMENT, link: null })).not.toMatch(/LOCATION|URL|https/);
  });

  it.each([
    'https://call_room.example.net/x',
    'https://localhost:8443/x',
    'https://[2001:db8::1]/x',
    'https://reunión.example/sala ñ',
  ])('saves any link that the form accepts, such as %s', (typed) => {
    const link = findVideoLink(typed)!;
    expect(appointmentFile({ ...APPOINTMENT, link }).replace(/\r\n[\t ]/g, '')).toContain(`LOCATION:${link}`);
  });

  it('throws for an invalid start time', () => {
    expect(() => appointmentFile({ ...APPOINTMENT, startsAt: Number.NaN })).toThrow('Invalid time value');
  });
});

describe('when a video link is typed', () => {
  it.each([
    [' https://meet.example/room ', 'https://meet.example/room'],
    ['http://meet.example/room', null],
    ['javascript:alert(1)', null],
    ['https://bank.example@meet.example/', null],
    ['meet.example/room', null],
    ['', null],
  ])('parses %j as %j', (typed, link) => {
    expect(findVideoLink(typed)).toBe(link);
  });
});
