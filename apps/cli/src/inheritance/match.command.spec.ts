import { describe, expect, it } from '@jest/globals';
import type { CaseView } from '@wardkeep/operator';
import { fakeTerminal } from '../terminal/fake-terminal.fixture.js';
import { heirsCaseLines } from './case.view.js';
import { matchOf, readDeath } from './match.command.js';

const personOf = (display: string) => ({ display, contact: '' });
/** Bruno claims and Clara has joined; the owner named Bruno and, in one of two backups, Dora. */
const view = {
  claimId: 'claim',
  backups: [
    { backupId: 'will', heirs: { named: [{ digest: 'n1', identity: personOf('BRUNO'), sameAs: 'claim' }] } },
    {
      backupId: 'wallet',
      heirs: {
        named: [
          { digest: 'n2', identity: personOf('BRUNO'), sameAs: 'claim' },
          { digest: 'n3', identity: personOf('DORA'), sameAs: null },
        ],
      },
    },
    { backupId: 'phrase', heirs: { named: [] } },
  ],
  evidence: [
    { digest: 'far', isHere: false },
    { digest: 'paper', isHere: true },
  ],
  heirs: {
    mayMatch: true,
    names: [{ digest: 'd', identity: personOf('ADA'), confirmedBy: [1, 2], isSearched: true }],
    claimant: personOf('BRUNO'),
    joins: [{ joinId: 'join', words: ['one', 'two'], identity: personOf('CLARA') }],
    holds: [],
    rivals: [],
  },
} as unknown as CaseView;
const baseOptions = { none: false, seen: ['identity'], person: [] };
const bruno = { personId: 'claim', executorDigest: 'n2' };

describe('when an operator matches heirs to executors', () => {
  it('lists heirs by letter and named executors by number', () => {
    const lines = heirsCaseLines(view).join('\n');
    expect(lines).toMatch(/a {2}BRUNO, claims.*\n.*b {2}CLARA, joined; verification words: one two/);
    expect(lines).toMatch(/1 {2}BRUNO.*\n.*2 {2}DORA/);
  });

  it('matches an heir to the executor of the same name by default, in each backup', () => {
    expect(matchOf(view, { ...baseOptions, backup: ['will', 'wallet'], seen: ['death=1', 'identity'] })).toEqual({
      seen: [
        { kind: 'death', digest: 'paper' },
        { kind: 'identity', digest: null },
      ],
      backups: [
        { backupId: 'will', persons: [{ personId: 'claim', executorDigest: 'n1' }] },
        { backupId: 'wallet', persons: [bruno] },
      ],
    });
  });

  it.each([
    ['b=2', 'n3'],
    ['b=stand-in', null],
  ])('applies --person %s', (...[typed, executorDigest]) => {
    const { backups } = matchOf(view, { ...baseOptions, backup: ['wallet'], person: [typed] });
    expect(backups[0]?.persons).toEqual([bruno, { personId: 'join', executorDigest }]);
  });

  it('leaves out a backup that names no participant, and matches the others', () => {
    const { backups } = matchOf(view, { ...baseOptions, backup: ['will', 'wallet'], person: ['a=2'] });
    expect(backups.map(({ backupId }) => backupId)).toEqual(['wallet']);
  });

  it('matches the claimant if the owner named no executor, and no backup with --none', () => {
    const { backups } = matchOf(view, { ...baseOptions, backup: ['phrase'] });
    expect(backups).toEqual([{ backupId: 'phrase', persons: [{ personId: 'claim', executorDigest: null }] }]);
    expect(matchOf(view, { ...baseOptions, none: true }).backups).toEqual([]);
  });

  it.each([
    ['AMBIGUOUS', {}],
    ['USAGE', { backup: ['other'] }],
    ['USAGE', { backup: ['will'], seen: ['passport'] }],
    ['USAGE', { backup: ['will'], seen: ['death=2'] }],
    ['USAGE', { backup: ['will'], person: ['c=1'] }],
    ['USAGE', { backup: ['will'], person: ['b=3'] }],
    ['USAGE', { backup: ['will'], person: ['a=2'] }],
  ])('throws %s for %j', (...[code, more]) => {
    expect(() => matchOf(view, { ...baseOptions, ...more })).toThrow(expect.objectContaining({ code }));
  });
});

describe('when an operator states how a death was verified', () => {
  it('throws USAGE for incomplete options, and returns undefined without any', async () => {
    await expect(readDeath({ deathCheck: 'register' }, fakeTerminal())).rejects.toMatchObject({ code: 'USAGE' });
    await expect(readDeath({}, fakeTerminal())).resolves.toBeUndefined();
  });
});
