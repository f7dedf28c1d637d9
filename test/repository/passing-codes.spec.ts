import { expect, it } from '@jest/globals';
import { PASSING_CODES } from '@wardkeep/client/internal';
import { readFileSync } from 'node:fs';

const read = (path: string): string => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');

/** Only operators get the others. A claim's attempts are never renewed. */
const NOT_PASSING_FOR_CLIENTS = [
  'ATTEMPTS_TOO_MANY',
  'EVENTS_FULL',
  'LOGIN_LOCKED',
  'MAIL_REFUSED',
  'NTFY_REFUSED',
  'PAUSE_UNCONFIRMED',
  'RESHARES_TOO_MANY',
];

it('lets the client name every reason for which a node says “not now”', () => {
  const rows = read('docs/reference/errors.md').matchAll(/^\| `(\w+)` \| (?:408|429|50[0234]) \|/gm);
  expect([...rows].map(([, code]) => code).sort()).toEqual([...PASSING_CODES, ...NOT_PASSING_FOR_CLIENTS].sort());
});

it('gives the portal a message for each of them', () => {
  const { errors } = JSON.parse(read('libs/client/src/wording/messages/errors.en.json')) as { errors: object };
  expect([...PASSING_CODES].filter((code) => !(code in errors))).toEqual([]);
});
