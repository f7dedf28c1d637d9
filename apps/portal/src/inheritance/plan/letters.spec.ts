import { describe, expect, it } from '@jest/globals';
import type { FederationView } from '@wardkeep/client/browser';
import { DEFAULT_INHERITANCE, type IdentityInput, type InheritancePolicy, LIMITS } from '@wardkeep/protocol/internal';
import { startOf } from './days.js';
import { countsFrom, letterFacts, lettersOf, stricterUntil } from './letters.js';
import { BEN, EVA, itemOf } from './plans.fixture.js';
import type { InheritancePlan, PlanItem } from './plans.js';

const NOW = Date.UTC(2026, 0);
const DAY = 86_400;
const person = (givenNames: string): IdentityInput => ({ surname: 'Sample', givenNames, dateOfBirth: '1984-02-29' });
const federationOf = (federationId: string, trial = false): FederationView =>
  ({ federationId, policies: { inheritanceWaitingSeconds: 60 * DAY, trial } }) as unknown as FederationView;
const item = (backupId: string, unlock = 'phrase', asked: Partial<InheritancePolicy> = {}): PlanItem =>
  ({
    backup: { backupId, heirs: { unlock } },
    policy: { paths: { inheritance: { ...DEFAULT_INHERITANCE, ...asked } }, plan: null },
  }) as unknown as PlanItem;
const plan = (names: string[], backupIds: string[], federationId = 'valley'): InheritancePlan =>
  ({
    federation: federationOf(federationId),
    people: names.map((name) => ({ identity: person(name) })),
    items: backupIds.map((backupId) => item(backupId)),
  }) as unknown as InheritancePlan;

/** One line for each letter: its beneficiary, its owner and its items. */
const printed = (plans: InheritancePlan[], owners: Record<string, string> = {}): string[] =>
  lettersOf(plans, (backupId) => (owners[backupId] === undefined ? null : person(owners[backupId])), NOW).map(
    ({ beneficiary, owner, items }) =>
      [beneficiary?.givenNames ?? '-', owner?.givenNames ?? '-', ...items.map(({ backup }) => backup.backupId)].join(),
  );

describe('when letters are made', () => {
  it('gives a person in two plans one letter, however the name is spelt', () => {
    expect(printed([plan(['Lars'], ['seed', 'will']), plan(['LARS', 'Eva'], ['house'])], { will: 'Ada' })).toEqual([
      'Lars,Ada,seed,will,house',
      'Eva,-,house',
    ]);
  });

  it('makes one letter for all items that name nobody', () => {
    expect(printed([plan([], ['seed']), plan([], ['will'])])).toEqual(['-,-,seed,will']);
  });

  it('makes another letter for other guardians or another enrolled name, which need another claim', () => {
    const plans = [plan(['Lars'], ['seed', 'will']), plan(['Lars'], ['house'], 'harbour')];
    expect(printed(plans, { seed: 'Ada', will: 'Ada Maria', house: 'Ada' })).toEqual([
      'Lars,Ada,seed',
      'Lars,Ada Maria,will',
      'Lars,Ada,house',
    ]);
  });
});

describe('when a letter covers items with different rules', () => {
  it('lists every document once, the shortest wait and the most people', () => {
    const items = [
      item('seed', 'phrase', { papers: ['appointment'], waitingSeconds: 45 * DAY }),
      item('will', 'quorum', { papers: ['appointment', 'court-order'], together: 2, waitingSeconds: 90 * DAY }),
    ];
    expect(letterFacts(items, federationOf('valley'), NOW)).toEqual({
      bring: ['death', 'identity', 'appointment', 'court-order'],
      waitingSeconds: 45 * DAY,
      together: 2,
      notBefore: '',
      needsPhrase: true,
    });
  });

  it('gives the latest earliest date, unless it has passed', () => {
    const dayOf = (...days: string[]) =>
      letterFacts(
        [item('seed'), ...days.map((day) => item(day, 'phrase', { notBefore: startOf(day) }))],
        federationOf('valley'),
        NOW,
      ).notBefore;
    expect([dayOf('2030-05-01', '2028-01-01'), dayOf('2025-05-01')]).toEqual(['2030-05-01', '']);
  });

  it('gives a new heir the date from which he counts for all, although each item has its own digest for him', () => {
    const items = [7, 9].map((from) => {
      const { backup, policy } = itemOf(String(from), [BEN, EVA]);
      return { backup, policy: { ...policy, pending: { heirs: [{ digest: `${from} Eva`, from }], looserFrom: from } } };
    });
    expect([countsFrom(items, EVA, NOW), countsFrom(items, BEN, NOW), stricterUntil(items)]).toEqual([9, null, 9]);
    expect(stricterUntil([item('seed')])).toBeNull();
  });

  it.each([
    [false, LIMITS.shortestQuorumWaitingSeconds],
    [true, 0],
  ])('states the wait that guardians enforce if trial is %s', (trial, waitingSeconds) => {
    const items = [item('will', 'quorum', { waitingSeconds: 0 })];
    expect(letterFacts(items, federationOf('valley', trial), NOW)).toMatchObject({
      waitingSeconds,
      needsPhrase: false,
    });
  });
});
