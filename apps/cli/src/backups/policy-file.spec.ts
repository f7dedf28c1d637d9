import { describe, expect, it } from '@jest/globals';
import { fakeTerminal } from '../terminal/fake-terminal.fixture.js';
import { formatDuration } from '../terminal/time.js';
import { readPolicyFile } from './policy-file.js';

const BRUNO = { surname: 'Löwe', givenNames: 'Bruno', dateOfBirth: '1980-05-01' };
const read = (said: unknown, terminal = fakeTerminal(typeof said === 'string' ? said : JSON.stringify(said))) =>
  readPolicyFile('-', terminal);

describe('when a policy file is read', () => {
  it('parses durations and dates, and fills in defaults', async () => {
    const heirs = { executors: [BRUNO], waiting: '60 days', silence: '12\u00a0Weeks', notBefore: '2027-06-01' };
    const reach = { contact: '', mail: null, language: 'en' };
    expect(await read({ heirs, recovery: { waiting: '1 hour' } })).toEqual({
      heirs: {
        executors: [{ ...BRUNO, ...reach }],
        namesNobody: false,
        together: 1,
        standIn: true,
        papers: [],
        waiting: 60 * 86_400,
        silence: 84 * 86_400,
        notBefore: Date.UTC(2027, 5, 1),
      },
      recovery: { waiting: 3600, heirs: true },
    });
  });

  it('reads a month as 30 days and a year as 365, and prints them in days', async () => {
    const { heirs } = await read({ heirs: { waiting: '6 months', silence: '1 year' } });
    expect([heirs!.waiting!, heirs!.silence].map(formatDuration)).toEqual(['180 days', '365 days']);
  });

  it('reads an address that was pasted with spaces around it', async () => {
    expect(await read({ owner: { mail: ' anna@example.org ' } })).toEqual({ owner: { mail: 'anna@example.org' } });
  });

  it('shows the normalised names of the executors in an interactive terminal', async () => {
    const terminal = fakeTerminal(JSON.stringify({ heirs: { executors: [BRUNO] } }), []);
    await read('', terminal);
    expect(terminal.said.err).toContain('LOEWE / LOWE, BRUNO, 1980-05-01');
  });

  it.each([
    ['{', 'policy file, line 1: invalid JSON'],
    ['{\n  "facts": "x",\n}', 'policy file, line 2: invalid JSON: remove the comma'],
    [' \n', 'policy file is empty'],
    [[], 'the content must be an object'],
    [{ heir: {} }, 'line 1: unknown key heir'],
    [{ heirs: { waitingDays: 3 } }, 'unknown key heirs.waitingDays'],
    [{ heirs: { unlock: 'key' } }, 'line 1: heirs.unlock must be "phrase" or "quorum"'],
    [{ heirs: { waiting: 30 } }, 'line 1: heirs.waiting must be text such as "30 days"'],
    [{ heirs: { waiting: '30 moons' } }, 'line 1: heirs.waiting must be a duration'],
    [{ heirs: { notBefore: 'June' } }, 'line 1: heirs.notBefore must be a date such as'],
    [{ heirs: { together: 9 } }, 'line 1: heirs.together must be a whole number from 1 to 8'],
    [{ heirs: { papers: ['will'] } }, 'line 1: heirs.papers[0] must be one of appointment'],
    [{ heirs: { executors: [{ surname: 'Löwe' }] } }, 'line 1: heirs.executors[0].givenNames is missing'],
    [
      { heirs: { executors: [BRUNO, { ...BRUNO, dateOfBirth: '1980' }] } },
      'policy file: heirs.executors[1] cannot be read: ',
    ],
    [{ informed: [{ name: 'Eva', mail: 'eva' }] }, 'line 1: informed[0].mail must be an email address'],
    [{ owner: { language: 'English' } }, 'line 1: owner.language must be two lower-case letters'],
    [{ facts: 'x'.repeat(1001) }, 'line 1: facts must be at most 1000 characters'],
  ])('throws FILE_INVALID for %j, and says what is wrong', async (...[said, message]) => {
    const failure = read(said);
    await expect(failure).rejects.toMatchObject({ code: 'FILE_INVALID' });
    await expect(failure).rejects.toThrow(message);
  });
});

describe('when a duration is formatted', () => {
  it.each([
    [86_400, '1 day'],
    [30 * 86_400, '30 days'],
    [90 * 60, '90 minutes'],
    [0, '0 seconds'],
  ])('formats %i s in the largest whole unit', (...[seconds, text]) => {
    expect(formatDuration(seconds)).toBe(text);
  });
});
