import { describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { DEFAULT_INHERITANCE } from '../../backups/build-policy.js';
import { FIRST } from '../../membership/members.fixture.js';
import type { InheritancePolicy } from '../../statements/backups.js';
import { DAY, NOTARY, inheritancePolicyOf, SPOUSE } from '../heirs/heirs.fixture.js';
import type { KnownPolicy } from './applicable-policies.js';
import { heirsTerms, heirsTermsThroughRecovery, looserForHeirs, policiesForHeirs } from './heirs-terms.js';

const { membership } = FIRST;
const DAYS = 86_400;
const rules = { membership, unlock: 'phrase' } as const;
const termsOnDay = (policies: Parameters<typeof heirsTerms>[0], openedOnDay: number) =>
  heirsTerms(policies, rules, openedOnDay * DAY);
const changed = (before: Partial<InheritancePolicy>, after: Partial<InheritancePolicy>) => [
  inheritancePolicyOf(1, 0, before),
  inheritancePolicyOf(2, 100, after),
];

describe('heirsTerms', () => {
  it("defaults to the federation's waiting period, with no named executor", () => {
    expect(termsOnDay([], 0)).toMatchObject({ waitingSeconds: 30 * DAYS, asksNamed: false, named: [], together: 1 });
  });

  it.each<
    [string, Partial<InheritancePolicy>, Partial<InheritancePolicy>, (terms: ReturnType<typeof termsOnDay>) => unknown]
  >([
    [
      'the waiting period',
      { waitingSeconds: 60 * DAYS },
      { waitingSeconds: 10 * DAYS },
      (terms) => terms.waitingSeconds,
    ],
    ['approvals', { approvals: 5 }, { approvals: 3 }, (terms) => terms.approvals],
    ['the number of joint executors', { together: 2 }, { together: 1 }, (terms) => terms.together],
    ['the notBefore date', { notBefore: 9 }, { notBefore: null }, (terms) => terms.notBefore],
    ['the inactivity period', { silenceSeconds: 90 * DAYS }, { silenceSeconds: 0 }, (terms) => terms.silenceSeconds],
    ['the required documents', { papers: ['appointment'] }, { papers: [] }, (terms) => terms.papers.length],
    ['the stand-in rule', { standIn: false }, { standIn: true }, (terms) => terms.standIn],
  ])('loosens %s after 30 days, to the millisecond, and tightens it at once', (_, strict, loose, read) => {
    const [strictly, loosely] = [
      termsOnDay([inheritancePolicyOf(1, 0, strict)], 0),
      termsOnDay([inheritancePolicyOf(1, 0, loose)], 0),
    ].map(read);
    expect(strictly).not.toEqual(loosely);
    const loosened = (at: number) => read(heirsTerms(changed(strict, loose), rules, at));
    expect(loosened(130 * DAY - 1)).toEqual(strictly);
    expect(loosened(130 * DAY)).toEqual(loosely);
    expect(read(termsOnDay(changed(loose, strict), 100))).toEqual(strictly);
    // For a claim that was opened before the change.
    expect(read(termsOnDay(changed(loose, strict), 50))).toEqual(strictly);
    expect(read(termsOnDay(changed(strict, loose), 50))).toEqual(strictly);
  });

  it('names nobody from the moment that the last heir is removed, and the next one only after 30 days', () => {
    const [named, nobody] = [{ executors: [{ digest: NOTARY }] }, { executors: [], namesNobody: true as const }];
    for (const day of [50, 100, 130])
      expect(termsOnDay(changed(named, nobody), day)).toMatchObject({ asksNamed: true, named: [] });
    for (const next of [named, { executors: [] }])
      expect(termsOnDay(changed(nobody, next), 129)).toMatchObject({ asksNamed: true, named: [] });
    expect(termsOnDay(changed(nobody, named), 130).named).toHaveLength(1);
    expect(termsOnDay(changed(nobody, { executors: [] }), 130).asksNamed).toBe(false);
  });

  it('names only executors common to all policies, until a change has waited 30 days', () => {
    const swapped = changed({ executors: [{ digest: NOTARY }] }, { executors: [{ digest: SPOUSE }] });
    expect(termsOnDay(swapped, 110)).toMatchObject({ asksNamed: true, named: [] });
    expect(termsOnDay(swapped, 130).named).toEqual([{ digest: SPOUSE, guardianIndex: null }]);
    const added = changed({ executors: [{ digest: NOTARY }] }, { executors: [{ digest: NOTARY }, { digest: SPOUSE }] });
    expect(termsOnDay(added, 110).named.map(({ digest }) => digest)).toEqual([NOTARY]);
    // With all executors removed, anyone with the phrase may claim after 30 days.
    const opened = changed({ executors: [{ digest: NOTARY }] }, { executors: [] });
    expect(termsOnDay(opened, 110)).toMatchObject({ asksNamed: true });
    expect(termsOnDay(opened, 130)).toMatchObject({ asksNamed: false });
  });

  it('lets a suspect policy exclude one of two heirs', () => {
    const hers = inheritancePolicyOf(1, 0, { executors: [{ digest: NOTARY }, { digest: SPOUSE }] });
    const suspect = { ...inheritancePolicyOf(2, 100, {}), isSuspect: true, replacesEarlier: false };
    expect(termsOnDay([hers, suspect], 200).named).toEqual([{ digest: NOTARY, guardianIndex: null }]);
  });

  it('treats an executor as a guardian if any policy in force says so', () => {
    const [now, before] = [{ executors: [{ digest: NOTARY, guardianIndex: 2 }] }, { executors: [{ digest: NOTARY }] }];
    for (const policies of [changed(before, now), changed(now, before)])
      expect(termsOnDay(policies, 110).named).toEqual([{ digest: NOTARY, guardianIndex: 2 }]);
  });

  it('keeps a replaced plan in force for 30 days, so that its contacts are notified too', () => {
    const policies = [inheritancePolicyOf(1, 0, {}, 'old'), inheritancePolicyOf(2, 100, {}, 'new')];
    expect(policiesForHeirs(policies, 110 * DAY)).toHaveLength(2);
    expect(policiesForHeirs(policies, 130 * DAY)).toHaveLength(1);
    expect(policiesForHeirs([inheritancePolicyOf(1, 0, {}), inheritancePolicyOf(2, 100, {})], 110 * DAY)).toHaveLength(
      1,
    );
    // The same for a backup without an inheritance path.
    const alone = policies.map((each) => {
      const body = { ...(each.body as object), paths: {} };
      return { ...each, body: body as unknown as KnownPolicy['body'] };
    });
    expect(policiesForHeirs(alone, 110 * DAY)).toHaveLength(2);
    expect(policiesForHeirs(alone, 130 * DAY)).toHaveLength(1);
  });

  it('enforces a wait of at least 30 days on a path without a phrase, except in a trial', () => {
    const soon = [inheritancePolicyOf(1, 0, { waitingSeconds: 7 * DAYS })];
    expect(heirsTerms(soon, { membership, unlock: 'quorum' }, 0).waitingSeconds).toBe(30 * DAYS);
    expect(termsOnDay(soon, 0).waitingSeconds).toBe(7 * DAYS);
    const current = { ...membership.current, policies: { ...membership.policies, trial: true as const } };
    const trial = { membership: { policies: current.policies, current }, unlock: 'quorum' } as const;
    expect(heirsTerms([inheritancePolicyOf(1, 0, { waitingSeconds: 5 })], trial, 0).waitingSeconds).toBe(5);
  });

  it('never gives a shorter wait than the latest policy received after the claim opened', async () => {
    const one = fc.record({ day: fc.integer({ min: 0, max: 90 }), waiting: fc.integer({ min: 7, max: 60 }) });
    let checked = 0;
    await fc.assert(
      fc.property(
        fc.array(one, { minLength: 1, maxLength: 8 }),
        fc.integer({ min: 0, max: 120 }),
        (changes, opened) => {
          const policies = changes.map(({ day, waiting }, at) =>
            inheritancePolicyOf(at + 1, day, { waitingSeconds: waiting * DAYS }),
          );
          const stricterLater = changes.filter(({ day }, at) => day > opened && at === changes.length - 1);
          const { waitingSeconds } = termsOnDay(policies, opened);
          for (const { waiting } of stricterLater) expect(waitingSeconds).toBeGreaterThanOrEqual(waiting * DAYS);
          checked += stricterLater.length;
        },
      ),
    );
    expect(checked).toBeGreaterThan(0);
  });
});

describe('heirsTermsThroughRecovery', () => {
  const recovery = (heirs?: false) => [
    { body: { number: 1, paths: { recovery: { approvals: 4, heirs } } } as never, receivedAt: 0 },
  ];

  it("uses the recovery policy's approvals and the federation's waiting period", () => {
    const terms = heirsTermsThroughRecovery(recovery(), { membership }, 0);
    expect(terms).toMatchObject({ isThroughRecovery: true, approvals: 4, waitingSeconds: 30 * DAYS });
  });

  it('returns null when the owner has excluded heirs', () => {
    expect(heirsTermsThroughRecovery(recovery(false), { membership }, 0)).toBeNull();
  });
});

describe('looserForHeirs', () => {
  const strict: InheritancePolicy = {
    ...DEFAULT_INHERITANCE,
    waitingSeconds: 60 * DAYS,
    approvals: 4,
    executors: [{ digest: NOTARY }],
    together: 2,
    standIn: false,
    papers: ['appointment'],
    notBefore: 9,
    silenceSeconds: 90 * DAYS,
  };

  it.each<Partial<InheritancePolicy>>([
    { waitingSeconds: 30 * DAYS },
    { approvals: 3 },
    { executors: [{ digest: NOTARY }, { digest: SPOUSE }] },
    { together: 1 },
    { standIn: true },
    { papers: [] },
    { notBefore: null },
    { silenceSeconds: 0 },
  ])('lists a loosened field, and not a tightened one: %j', (loose) => {
    expect(looserForHeirs({ ...strict, ...loose }, strict)).toEqual(Object.keys(loose));
    expect(looserForHeirs(strict, { ...strict, ...loose })).toEqual([]);
  });
});
