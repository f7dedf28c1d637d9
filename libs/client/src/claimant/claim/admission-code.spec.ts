import { expect, it } from '@jest/globals';
import { findAdmissionCode } from './admission-code.js';

const CODE = '-k3Zq_w9RtY0aLm-';

it.each([
  `${CODE}\r\nValid for one use, until 2027-01-15 18:00 UTC.\r\n`,
  JSON.stringify({ ok: true, code: CODE, expiresAt: 1_800_000_000_000 }),
  `Use --admission-code with “${CODE}”.`,
])('finds the admission code in %j', (text) => {
  expect(findAdmissionCode(text)).toBe(CODE);
});

it('passes on other text', () => {
  expect(findAdmissionCode(' short\n')).toBe('short');
});
