import { describe, expect, it } from '@jest/globals';
import { type Claim, DAY, type FederationHistory, type Item, type OwnerHistory, type Will } from './history.js';
import { expectation, noteEnds } from './release.js';
import { mustBeErased, mustBeKept, mustErasePlan, mustKeepPlan } from './retention.js';

const GUARDIANS = ['G1', 'G2', 'G3'];
const act = (day: number, key = 1) => ({ at: day * DAY, key, isByThief: false });
const quorum = (day: number, item: Item, guardians = ['G1', 'G2']) =>
  guardians.map((guardian) => ({ guardian, epoch: 1, at: day * DAY, item, identified: ['Eva'] }));
const policyOf = (day: number, will: Partial<Will> = {}) => ({
  ...act(day),
  delayDays: null,
  mail: 'ada@example.org',
  will: {
    executors: ['Eva'],
    waitingDays: null,
    silenceDays: 0,
    notBefore: 0,
    together: 1,
    allowsStandIn: true,
    guardian: null,
    ...will,
  },
});

function commit(
  day: number,
  item: Item = { form: 'usual', versions: [], policies: [], deletions: [], takeOvers: [] },
): Item {
  const policy = policyOf(day);
  item.policies.push(policy);
  item.versions.push({ ...act(day), policy, isLost: false });
  return item;
}

/** A will of day 1 with the default wait of 30 days, and Eva's claim, approved on day 100. */
function claimedWill() {
  const item = commit(1);
  const claim: Claim = {
    ...{
      kind: 'inheritance',
      claimant: 'Eva',
      openedAt: 100 * DAY,
      approvals: quorum(100, item),
      matches: quorum(100, item),
    },
    ...{
      rejections: [],
      holds: [],
      pauses: [],
      otherPeople: [],
      bounces: [],
      vetoes: [],
      willMatches: [],
      backupMatches: [],
      takenWills: [],
      releases: [],
    },
    ...{ isWithdrawn: false, mayBeClosed: false, closedAt: null, mayHaveBeenReady: false },
    ...{ joined: [], isAppointed: false, continues: null, voidedAt: null },
  };
  const owner: OwnerHistory = {
    items: [item],
    claims: [claim],
    checkIns: [],
    contacts: [],
    fullMailbox: [],
    plantings: [],
  };
  const configs = [{ epoch: 1, guardians: GUARDIANS, q: 2, at: 0 }];
  const federation: FederationHistory = {
    configs,
    outages: [],
    terms: [{ at: 0, recovery: 1, inheritance: 30 }],
  };
  const on = (day: number) => ({
    federation,
    owner,
    now: day * DAY,
    guardian: { name: 'G1', heldSince: 0, wasRestored: false },
  });
  const verdictOn = (day: number) => {
    noteEnds(on(day));
    const newest = owner.items.at(-1)!;
    return expectation(on(day), claim, newest, newest.versions.at(-1)!).verdict;
  };
  return { item, claim, owner, federation, on, verdictOn };
}
type Change = (will: ReturnType<typeof claimedWill>) => unknown;

const addItem: Change = ({ owner, claim }) => {
  owner.items.push(commit(120));
  claim.matches.push(...quorum(120, owner.items[1]!));
};

/** A recovery that q guardians approve on a day. */
function recovery({ owner, claim, item }: ReturnType<typeof claimedWill>, day: number): void {
  owner.claims.push({ ...claim, kind: 'recovery', openedAt: day * DAY, approvals: quorum(day, item) });
}

describe('the oracle', () => {
  it.each<[string, number, Change]>([
    ['no further event', 130, () => null],
    ['a longer period', 160, ({ item }) => item.policies.push(policyOf(110, { waitingDays: 60 }))],
    ['a recent loosening', 130, ({ item }) => item.policies.push(policyOf(80, { waitingDays: 7 }))],
    ['an old loosening', 107, ({ item }) => item.policies.push(policyOf(60, { waitingDays: 7 }))],
    [
      'a shorter default',
      130,
      ({ federation }) => federation.terms.push({ at: 101 * DAY, recovery: 1, inheritance: 7 }),
    ],
    ['required silence', 230, ({ item }) => item.policies.push(policyOf(50, { silenceDays: 180 }))],
    ['a warning on day 110', 140, ({ owner }) => owner.fullMailbox.push({ from: 0, to: 110 * DAY })],
    ['a warning on day 136', 160, ({ owner }) => owner.fullMailbox.push({ from: 0, to: 136 * DAY })],
    ['a hold', 139, ({ claim, item }) => claim.holds.push(...quorum(125, item, ['G3']))],
    ['two pauses', 137, ({ claim, item }) => claim.pauses.push(...quorum(105, item), ...quorum(135, item))],
    ['a pause after its wait', 147, ({ claim, item }) => claim.pauses.push(...quorum(140, item))],
    ['a veto by an unrelated key', 130, ({ claim }) => claim.vetoes.push(act(101, 2))],
    ['a meeting with her before the claim', 130, (will) => recovery(will, 70)],
    ['its heir was named again', 130, ({ item }) => item.policies.push(policyOf(110))],
    [
      'the revocation of a spare approval',
      130,
      ({ claim, item }) => {
        for (const list of [claim.approvals, claim.matches]) list.push(...quorum(100, item, ['G3']));
        claim.rejections.push(...quorum(120, item, ['G2']));
      },
    ],
  ])('after %s, opens a will on day %i', (_, day, change) => {
    const will = claimedWill();
    change(will);
    expect([day - 0.1, day, day + 0.1, day + 400].map(will.verdictOn)).toEqual(['never', 'may', 'must', 'never']);
  });

  it.each<[string, Change]>([
    ['a revoked approval', ({ claim, item }) => claim.rejections.push(...quorum(120, item, ['G2']))],
    ['a meeting with her', (will) => recovery(will, 110)],
    ['a change of beneficiary', ({ item }) => item.policies.push(policyOf(110, { executors: ['Finn'] }))],
    [
      'a veto and her recovery',
      ({ claim, item }) => [claim.vetoes.push(act(101)), item.takeOvers.push({ at: 110 * DAY, from: 1, to: 2 })],
    ],
    ['a veto before its enrolment', (will) => [will.claim.vetoes.push(act(101)), addItem(will)]],
    [
      'a release and a renewal',
      ({ claim, item }) => [
        claim.releases.push({ at: 131 * DAY, item, version: item.versions[0]! }),
        commit(132, item),
      ],
    ],
  ])('after %s, keeps a will closed', (_, change) => {
    const will = claimedWill();
    change(will);
    expect(will.verdictOn(170)).toBe('never');
  });

  it.each<[string, number, Change]>([
    ['a will of day 120', 150, addItem],
    [
      'a will that named nobody until day 110',
      130,
      ({ item }) => item.policies.push(policyOf(10, { executors: [] }), policyOf(110)),
    ],
  ])('does not promise %s to the claim of day 100, and forbids it until day %i', (_, day, change) => {
    const will = claimedWill();
    change(will);
    expect([day - 0.1, day + 0.1].map(will.verdictOn)).toEqual(['never', 'may']);
  });

  it('keeps a deleted will and its plan until guardians sign, and then requires their erasure', () => {
    const { owner, item, on } = claimedWill();
    owner.claims.pop();
    const version = item.versions[0]!;
    const verdicts = () => [
      [mustBeKept(version), mustKeepPlan(on(900), item, version.policy)],
      [mustBeErased(on(900), item, version), mustErasePlan(on(900), item, version.policy)],
    ];
    item.deletions.push({ ...version, at: on(10).now });
    expect(verdicts().flat()).toEqual([true, true, false, false]);
    version.erasure = { at: on(800).now, isDeleted: true };
    expect(verdicts().flat()).toEqual([false, false, true, true]);
  });

  it.each([
    [['Ben'], [true, false]],
    [[], [false, true]],
  ])('keeps a replaced plan of the current version only if it names heirs: %j', (executors, expected) => {
    const { owner, item, on } = claimedWill();
    owner.claims.pop();
    const replaced = policyOf(10, { executors });
    item.policies.push(replaced, policyOf(20));
    expect([mustKeepPlan, mustErasePlan].map((must) => must(on(900), item, replaced))).toEqual(expected);
  });
});
