import { describe, expect, it } from '@jest/globals';
import { FederationSize, parseGuardianIndex } from '@wardkeep/protocol/internal';
import { doubtIn } from './doubt.js';
import { outlookOf } from './outlook.js';

const size = FederationSize.of(5, 3, 3);
const byGuardian = <T>(values: readonly T[]) => new Map(values.map((value, at) => [parseGuardianIndex(at + 1), value]));
const DOUBTS = { '-': undefined, c: 'contact-only', a: 'after-loss' } as const;

/** One letter for each guardian that lists the version. */
function doubtOf(letters: string, unlock = 'name', takeOvers: readonly object[] = []) {
  const views = byGuardian(letters.split('').map((letter) => ({ doubt: DOUBTS[letter as keyof typeof DOUBTS] })));
  const manifest = { body: { header: { backupId: 'id', paths: { recovery: { unlock } } } } };
  return doubtIn({ takeOvers } as never, { manifest, views } as never, size).doubt;
}

describe('the doubt about a version, with t = 3', () => {
  it.each([
    ['---', undefined],
    ['---ca', undefined],
    ['--c', 'contact-only'],
    ['--caa', 'after-loss'],
  ])('is for %s: %s', (letters, doubt) => {
    expect(doubtOf(letters)).toBe(doubt);
  });

  it('cannot be raised against a version with a sentence', () => {
    expect(doubtOf('ccc', 'memorable')).toBeUndefined();
  });

  it('outlasts the reports once the backup is taken over with it', () => {
    expect(doubtOf('-----', 'name', [{ backupId: 'id', doubt: 'several-keys' }])).toBe('several-keys');
  });
});

describe('a claim that lists nothing', () => {
  const report = { status: 'approved', heirs: null, backups: [], isListed: true } as const;
  const responses = (...flags: boolean[]) =>
    byGuardian(flags.map((hasUnmatched) => ({ backups: [], hasUnmatched }))) as never;

  it('says that backups await a match, also during the delay', () => {
    const unmatched = { ...report, hasUnmatched: true, isListed: false } as const;
    expect(outlookOf(unmatched, responses(true, true, true), size)).toBe('unmatched');
  });

  it('says "not found" only if silent guardians could not confirm an unmatched backup', () => {
    expect(outlookOf(report, responses(true, false, false), size)).toBe('unknown');
    expect(outlookOf(report, responses(true, false, false, false), size)).toBe('not-found');
  });
});
