import { describe, expect, it } from '@jest/globals';
import { afterTry, type ExposedLogin, namesKeyFile, type Verdict } from './exposed-login.js';

const DAY = 86_400_000;

describe('an exposed login', () => {
  const noted: ExposedLogin = { sealed: '', storage: '', notedAt: 0, triedAt: null, workedAt: null, refusedAt: null };

  it.each<[string, Partial<Record<number, Verdict>>]>([
    ['reported', { 0: 'works', 400: 'works' }],
    ['reported', { 0: 'unknown', 29: 'unknown' }],
    ['reported', { 20: 'works', 49: 'unknown' }],
    ['reported', { 0: 'refused', 1: 'works' }],
    ['kept', { 0: 'works', 1: 'refused' }],
    ['kept', { 0: 'refused', 0.5: 'refused' }],
    ['kept', { 0: 'refused', 1: 'works', 2: 'refused' }],
    ['forgotten', { 0: 'refused', 1: 'refused' }],
    ['forgotten', { 20: 'works', 50: 'unknown' }],
  ])('is %s after these days and answers: %j', (expected, tries) => {
    let login: ExposedLogin | null = noted;
    for (const [day, verdict] of Object.entries(tries)) login &&= afterTry(login, verdict!, Number(day) * DAY);
    const state = login?.refusedAt === null ? 'reported' : 'kept';
    expect(login === null ? 'forgotten' : state).toBe(expected);
  });
});

describe('namesKeyFile', () => {
  it.each([
    ['key_file = /etc/key', true],
    ['service_account_file=/etc/account.json', true],
    ['service_account_file =', false],
    ['known_hosts_file = /etc/hosts', false],
  ])('for %s is %s', (line, expected) => expect(namesKeyFile(`[far]\n${line}\ntype = x\n`)).toBe(expected));
});
