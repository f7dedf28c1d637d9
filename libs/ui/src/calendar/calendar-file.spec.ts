import { describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { calendarFile } from './calendar-file.js';

const ENTRY = { title: 'Two minutes', startsAt: Date.UTC(2026, 10, 24, 13, 5), minutes: 2, description: 'Say it' };

const unfolded = (change: Partial<Parameters<typeof calendarFile>[0]>): string[] =>
  calendarFile({ ...ENTRY, ...change })
    .replaceAll('\r\n ', '')
    .split('\r\n');

describe('when a calendar file is written', () => {
  it('repeats at the given interval', () => {
    expect(unfolded({ everyDays: 45 })).toEqual(
      expect.arrayContaining(['DTSTART:20261124T130500Z', 'DURATION:PT2M', 'RRULE:FREQ=DAILY;INTERVAL=45']),
    );
  });

  it('is a single event otherwise', () => {
    expect(calendarFile(ENTRY)).not.toMatch(/RRULE|LOCATION/);
  });

  it('has an alarm inside the event', () => {
    expect(calendarFile(ENTRY)).toContain(
      'BEGIN:VALARM\r\nACTION:DISPLAY\r\nDESCRIPTION:Two minutes\r\nTRIGGER:-PT15M\r\nEND:VALARM\r\nEND:VEVENT\r\n',
    );
  });

  it('folds by octets, between characters', () => {
    const title = 'Reunión 会議 👪 '.repeat(20);
    const lines = calendarFile({ ...ENTRY, title }).split('\r\n');
    expect(Math.max(...lines.map((line) => Buffer.byteLength(line)))).toBe(75);
    expect(lines.map((line) => Buffer.from(line).toString())).toEqual(lines);
    expect(unfolded({ title })).toContain(`SUMMARY:${title}`);
  });

  it('escapes separators and line breaks, and drops control characters', () => {
    expect(unfolded({ description: 'a,b;c\\n\r\nd\re\u2028f\u0000\u001B\u007F\tg\uD800' })).toContain(
      'DESCRIPTION:a\\,b\\;c\\\\n\\nd\\ne\\nf\tg\uFFFD',
    );
  });

  it.each([
    ['https://video_room.example.org/a', 'https://video_room.example.org/a'],
    ['https://reunión.example/sala ñ?a=1,2;3', 'https://xn--reunin-fxa.example/sala%20%C3%B1?a=1,2;3'],
  ])('writes the link %s as a URI', (link, uri) => {
    expect(unfolded({ link })).toContain(`URL:${uri}`);
  });

  it('keeps a link that is not a URL as the location', () => {
    expect(unfolded({ link: 'Room 4, upstairs' }).filter((line) => /^(URL|LOCATION)/.test(line))).toEqual([
      'LOCATION:Room 4\\, upstairs',
    ]);
  });

  it('lets no text add a property or lengthen a line', async () => {
    const unit = fc.oneof(fc.string({ unit: 'binary' }), fc.constantFrom('\r', '\n', '\r\n ', '\\', 'END:VEVENT'));
    const texts = fc.array(unit, { maxLength: 30 }).map((units) => units.join(''));
    const names = (text: string): string[] =>
      unfolded({ title: text, description: text, link: `https://a.example/${text}` }).map(
        (line) => line.split(':')[0] ?? '',
      );
    await fc.assert(
      fc.property(texts, (text) => {
        expect(names(text)).toEqual(names('plain'));
        const lines = calendarFile({ ...ENTRY, title: text }).split('\r\n');
        expect(lines.filter((line) => Buffer.byteLength(line) > 75 || /(?!\t)\p{Cc}/u.test(line))).toEqual([]);
      }),
      { seed: 5545, numRuns: 40 },
    );
  });

  it.each([{ startsAt: Number.NaN }, { startsAt: Date.UTC(10_000, 0) }, { minutes: 0 }, { everyDays: 1.5 }])(
    'throws for %p',
    (change) => expect(() => calendarFile({ ...ENTRY, ...change })).toThrow(RangeError),
  );
});
