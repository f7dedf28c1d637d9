import { describe, expect, it } from '@jest/globals';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '#scripts/processes.mjs';
import { type Backup, type Claim, DAY, type Policy, type Version } from './history.js';
import { expectation } from './release.js';
import { isSurelyOpen, mustBeKept, mustBeRepaired } from './retention.js';

const day = (number: number): number => number * DAY;

const policy = (at: number, executor: string, notBefore = 0): Policy => ({
  at: day(at),
  key: 1,
  delayDays: 1,
  mail: '',
  will: { executors: [executor], waitingDays: 30, silenceDays: 0, notBefore: day(notBefore) },
});

/** A will for Eva, locked until day 1000. Its owner dies on day 100, and on day 110 a thief names himself. */
function stolenWill(claimant: string, isOverridden: boolean): (today: number) => string {
  const own = policy(0, 'Eva', 1000);
  const version: Version = {
    at: 0,
    key: 1,
    policy: own,
    wrongGuesses: { recovery: 0, inheritance: 0 },
    isErased: false,
  };
  const votes = ['G1', 'G2'].map((guardian) => ({ guardian, epoch: 1, at: day(200) }));
  const overrides = isOverridden ? [{ at: day(200), key: 1, since: day(100), guardians: ['G1', 'G2'] }] : [];
  const claim: Claim = {
    ...{ kind: 'inheritance', claimant, openedAt: day(200), approvals: votes, matches: votes, overrides },
    ...{ rejections: [], holds: [], vetoes: [], isWithdrawn: false, mayBeClosed: false },
  };
  const policies = [own, policy(110, 'Thief')];
  const backup: Backup = {
    key: { at: 0, key: 1 },
    versions: [version],
    policies,
    deletions: [],
    checkIns: [],
    bounces: [],
    claims: [claim],
  };
  const federation = { n: 3, q: 2, configs: [{ epoch: 1, guardians: ['G1', 'G2', 'G3'], at: 0 }], outages: [] };
  return (today) => expectation({ federation, backup, now: day(today) }, claim, version).verdict;
}

describe('when a thief changes a will after the death', () => {
  it('releases to the thief after the single or doubled wait, for 90 days', () => {
    expect([229, 231, 261, 349, 351].map(stolenWill('Thief', false))).toEqual([
      'never',
      'may',
      'must',
      'must',
      'never',
    ]);
  });

  it('gives the executor nothing without an override', () => {
    expect([261, 1001].map(stolenWill('Eva', false))).toEqual(['never', 'never']);
  });

  it("restores the owner's lock and executor by an override", () => {
    expect([291, 999, 1001, 1091].map(stolenWill('Eva', true))).toEqual(['never', 'never', 'must', 'never']);
    expect([291, 1001].map(stolenWill('Thief', true))).toEqual(['never', 'never']);
  });
});

describe('when a guardian lacks a share of a version that has to be kept', () => {
  const versionOf = (at: number): Version => ({
    ...{ at: day(at), key: 1, policy: policy(at, 'Eva'), isErased: false },
    wrongGuesses: { recovery: 0, inheritance: 0 },
  });
  const version = versionOf(0);
  const deletions = [{ at: day(10), key: 1 }];

  it.each<[string, Partial<Backup>, boolean]>([
    ['current', {}, true],
    ['replaced', { versions: [version, versionOf(10)] }, false],
    ['deleted', { deletions }, false],
    ['recovered after a deletion', { deletions, key: { at: day(11), key: 2 } }, true],
  ])('decides whether a %s version has to be repaired', (_, changes, expected) => {
    const history = {
      versions: [version],
      policies: [version.policy],
      deletions: [],
      checkIns: [],
      bounces: [],
      claims: [],
    };
    const backup: Backup = { key: { at: 0, key: 1 }, ...history, ...changes };
    const situation = { federation: { n: 3, q: 2, configs: [], outages: [] }, backup, now: day(12) };
    expect([mustBeKept(situation, version), mustBeRepaired(situation, version)]).toEqual([true, expected]);
  });
});

describe('when a backup with a delay of 20 days is deleted on day 100', () => {
  const isOpenAfter = (openedOn: number) => (days: number) => {
    const own: Policy = { at: 0, key: 1, delayDays: 20, mail: '', will: null };
    const wrongGuesses = { recovery: 0, inheritance: 0 };
    const approvals = ['G1', 'G2'].map((guardian) => ({ guardian, epoch: 1, at: day(openedOn) }));
    const claim: Claim = {
      ...{ kind: 'recovery', claimant: 'Ada', openedAt: day(openedOn), approvals, matches: [], overrides: [] },
      ...{ rejections: [], holds: [], vetoes: [], isWithdrawn: false, mayBeClosed: false },
    };
    const backup: Backup = {
      ...{ key: { at: 0, key: 1 }, versions: [{ at: 0, key: 1, policy: own, wrongGuesses, isErased: false }] },
      ...{ policies: [own], deletions: [{ at: day(100), key: 1 }], checkIns: [], bounces: [], claims: [claim] },
    };
    const federation = { n: 3, q: 2, configs: [{ epoch: 1, guardians: ['G1', 'G2', 'G3'], at: 0 }], outages: [] };
    return isSurelyOpen({ federation, backup, now: day(openedOn + days) }, claim);
  };

  it('counts that delay for a claim that prevents the erasure', () => {
    expect([49, 51].map(isOpenAfter(106))).toEqual([true, false]);
  });

  it("counts the federation's delay for a later claim", () => {
    expect([30, 32].map(isOpenAfter(108))).toEqual([true, false]);
  });
});

describe('the sources of the oracle', () => {
  it('import nothing from outside their folder', () => {
    const folder = join(ROOT, 'test/simulation/oracle');
    const sources = readdirSync(folder).filter((name) => !name.endsWith('.spec.ts'));
    const imported = sources.flatMap(
      (name) => readFileSync(join(folder, name), 'utf8').match(/(?<=(?:from |import ?\(?)')[^']+/g) ?? [],
    );
    expect(imported).toContain('./history.js');
    expect(imported.filter((path) => !/^\.\/[\w-]+\.js$/.test(path))).toEqual([]);
  });
});
