import { describe, expect, it } from '@jest/globals';
import { isCertificateExpiring } from './conditions.js';

const DAY = 86_400_000;

describe('isCertificateExpiring', () => {
  it.each([
    [90, 29, false],
    [90, 14, false],
    [90, 13, true],
    [6, 2, false],
    [6, 0.9, true],
    [365, -1, true],
  ])('for a lifetime of %d days with %d left is %s', (lifetime, left, expected) => {
    expect(isCertificateExpiring({ from: 0, to: lifetime * DAY }, (lifetime - left) * DAY)).toBe(expected);
  });
});
