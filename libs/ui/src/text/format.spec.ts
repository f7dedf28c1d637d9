import { describe, expect, it } from '@jest/globals';
import { writeDuration, writeRelative } from './format.js';

const [SECOND, MINUTE, HOUR, DAY] = [1000, 60_000, 3_600_000, 86_400_000];

describe('when a duration is formatted', () => {
  it.each([
    [0, '0 seconds'],
    [0.01 * HOUR, '36 seconds'],
    [HOUR - SECOND, '59 minutes, 59 seconds'],
    [HOUR, '1 hour'],
    [1.5 * HOUR, '1 hour, 30 minutes'],
    [36 * HOUR, '1 day, 12 hours'],
    [30 * DAY, '30 days'],
  ])('writes %d ms as %s', (ms, text) => expect(writeDuration(ms, 'en')).toBe(text));

  it('formats in Spanish', () => expect(writeDuration(36 * HOUR, 'es')).toBe('1 día y 12 horas'));
});

describe('when a relative time is formatted', () => {
  it.each([
    [0, 'now'],
    [-400, 'now'],
    [-59_600, '1 minute ago'],
    [-40 * MINUTE, '40 minutes ago'],
    [-(HOUR - SECOND), '1 hour ago'],
    [-30 * HOUR, '1 day ago'],
    [2 * DAY, 'in 2 days'],
  ])('writes %d ms as %s', (ms, text) => expect(writeRelative(ms, 'en')).toBe(text));
});
