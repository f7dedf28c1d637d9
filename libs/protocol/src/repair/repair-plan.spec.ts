import { describe, expect, it } from '@jest/globals';
import { FederationSize } from '../membership/federation-size.js';
import type { ProposedConfig } from '../membership/config.js';
import type { Membership } from '../membership/membership.js';
import {
  isPlainRefresh,
  observeReplication,
  planRepair,
  type RepairAttempt,
  type RepairFacts,
  type RepairSignal,
  type RepairState,
  repairStateIn,
} from './repair-plan.js';
import type { Replication } from './replication-tally.js';

const HOUR = 3_600_000;
const DAY = 24 * HOUR;
const T = 1000 * DAY;
const HEALTHY: Replication = {
  byHolders: [],
  underReplicated: 0,
  repairable: 0,
  unrepairable: 0,
  lacking: [],
  digest: '',
};
const UNDER_REPLICATED: Replication = { ...HEALTHY, repairable: 1, lacking: [{ index: 3, backups: 1 }], digest: 'gap' };
const READY: RepairSignal = { hasNeed: true, isReady: true, lacking: 0, verified: null };
const OPEN: RepairAttempt = {
  reshareId: 'r',
  deadline: T + DAY,
  isAborted: false,
  calledOffAt: null,
  isSigned: false,
  isAcceptable: true,
};

const found = observeReplication(repairStateIn(null, 'c1', 0), UNDER_REPLICATED, [], T - HOUR);
const notified = observeReplication(found, UNDER_REPLICATED, [], T);
const consenting = (state: RepairState, at = T): RepairState => ({ ...state, need: { ...state.need!, consentAt: at } });
const peersOf = (second: RepairSignal | null, third = second) =>
  new Map([
    [2, second],
    [3, third],
  ]);
const plan = (facts: Partial<RepairFacts>, now = T) =>
  planRepair(
    { state: consenting(notified), isAutomatic: false, self: 1, peers: peersOf(READY), attempts: [], ...facts },
    now,
  );

describe('a shortage of shares', () => {
  it('is notified only after it has lasted an hour', () => {
    expect(observeReplication(found, UNDER_REPLICATED, [], T - 1).need?.notifiedAt).toBeNull();
    expect(observeReplication(notified, UNDER_REPLICATED, [], T + DAY).need?.notifiedAt).toBe(T);
  });

  it('ends when a complete comparison finds none, and not when a guardian is silent', () => {
    expect(observeReplication(consenting(notified), HEALTHY, [3], T).need?.consentAt).toBe(T);
    expect(observeReplication(consenting(notified), HEALTHY, [], T).need).toBeNull();
  });

  it("does not carry the operator's consent over to the next config", () => {
    expect(repairStateIn(consenting(notified), 'c2', T).need).toBeNull();
  });
});

describe('the repair plan', () => {
  it('signs nothing without consent', () => {
    const peers = peersOf({ ...READY, verified: 'r' });
    for (const attempts of [[], [OPEN]])
      expect(plan({ state: notified, peers, attempts }, T + HOUR)).toMatchObject({ stage: 'proposed', action: null });
  });

  it('consents automatically 24 hours after the notice', () => {
    const facts = { state: notified, isAutomatic: true };
    expect(plan(facts, T + DAY - 1)).toMatchObject({ stage: 'proposed', automaticAt: T + DAY, action: null });
    expect(plan(facts, T + DAY).action).toEqual({ type: 'propose' });
    expect(plan({ ...facts, state: found }, T + 9 * DAY).action).toBeNull();
  });

  it('proposes only once every guardian is ready', () => {
    for (const third of [null, { ...READY, isReady: false }])
      expect(plan({ peers: peersOf(READY, third) })).toMatchObject({ stage: 'agreed', waitingFor: [3], action: null });
  });

  it.each([
    [[0, 0, 0], 1],
    [[5, 0, 0], 2],
    [[5, 4, 3], 3],
  ])('has one proposer among guardians that lack %j versions: guardian %d', (counts, leader) => {
    const lacking = counts.map((backups, at) => ({ index: at + 1, backups }));
    const state = consenting(observeReplication(found, { ...UNDER_REPLICATED, lacking }, [], T));
    const proposers = [1, 2, 3].filter((self) => {
      const others = lacking.filter(({ index }) => index !== self);
      const peers = new Map(others.map(({ index, backups }) => [index, { ...READY, lacking: backups }]));
      return plan({ state, self, peers }).action !== null;
    });
    expect(proposers).toEqual([leader]);
  });

  it('agrees only to a single, current, acceptable refresh in which every guardian has found its own keys', () => {
    const verified = { ...READY, verified: 'r' };
    const peers = peersOf(verified);
    expect(plan({ peers, attempts: [OPEN] }).action).toEqual({ type: 'agree', reshareId: 'r' });
    expect(plan({ peers: peersOf(verified, READY), attempts: [OPEN] }).action).toBeNull();
    expect(plan({ peers, attempts: [{ ...OPEN, isAcceptable: false }] })).toMatchObject({
      action: null,
      signal: { verified: null },
    });
    expect(plan({ peers, attempts: [OPEN, { ...OPEN, reshareId: 's' }] }).action).toBeNull();
    expect(plan({ peers, attempts: [OPEN] }, OPEN.deadline).action).toBeNull();
    expect(plan({ peers, attempts: [{ ...OPEN, isSigned: true }] })).toMatchObject({ stage: 'running', action: null });
  });

  it('tries once a day, three times, until the operator agrees again', () => {
    const attempts = [1, 2, 3].map((day) => ({ ...OPEN, deadline: T + day * DAY, isAborted: true, isSigned: true }));
    expect(plan({ attempts: attempts.slice(0, 1) }, T + HOUR).action).toBeNull();
    expect(plan({ attempts: attempts.slice(0, 2) }, T + 2 * DAY).action).toEqual({ type: 'propose' });
    expect(plan({ attempts }, T + 99 * DAY)).toMatchObject({ stage: 'failed', action: null });
    expect(plan({ attempts, state: consenting(notified, T + 99 * DAY) }, T + 99 * DAY).action).toEqual({
      type: 'propose',
    });
  });

  it('stops when the operator aborts the refresh', () => {
    const attempts = [{ ...OPEN, isAborted: true, isSigned: true, calledOffAt: T + HOUR }];
    expect(plan({ attempts }, T + 2 * DAY)).toMatchObject({ stage: 'failed', action: null });
  });

  describe('after a refresh', () => {
    const refreshed = repairStateIn(notified, 'c2', T);
    const seeing = (state: RepairState, replication: Replication): RepairState =>
      observeReplication(observeReplication(state, replication, [], T), replication, [], T + HOUR);

    it('does not repeat an ineffective refresh, unless the operator asks', () => {
      const state = seeing(refreshed, UNDER_REPLICATED);
      expect(plan({ state, isAutomatic: true }, T + 99 * DAY)).toMatchObject({ stage: 'ineffective', action: null });
      expect(plan({ state: consenting(state) }).action).toEqual({ type: 'propose' });
    });

    it('waits a week before it repairs new damage automatically, also of the same backup', () => {
      for (const state of [
        seeing(refreshed, { ...UNDER_REPLICATED, digest: 'other' }),
        seeing(seeing(refreshed, HEALTHY), UNDER_REPLICATED),
      ])
        expect(plan({ state, isAutomatic: true }, T + 2 * DAY)).toMatchObject({
          stage: 'proposed',
          automaticAt: T + 7 * DAY,
        });
    });
  });
});

describe('a plain refresh', () => {
  const terms = { name: 'Test', policies: { recoveryDelaySeconds: 86_400 } };
  const configOf = ({ indexes = [1, 2, 3], size = FederationSize.defaults(3), body = {} }) =>
    ({
      guardians: indexes.map((index) => ({ index })),
      size,
      statement: { body: { ...terms, ...body } },
    }) as unknown as ProposedConfig;
  const membership = { ...terms, current: configOf({}) } as unknown as Membership;

  it('is one that changes only the keys', () => {
    expect(isPlainRefresh(configOf({}), membership)).toBe(true);
  });

  it.each([
    { indexes: [1, 2, 4] },
    { size: FederationSize.of(3, 3, 3) },
    { size: FederationSize.of(3, 2, 3) },
    { body: { name: 'Other' } },
    { body: { policies: { recoveryDelaySeconds: 0 } } },
    { body: { afterTheft: true } },
  ])('excludes a config with %j', (change) => {
    expect(isPlainRefresh(configOf(change), membership)).toBe(false);
  });
});
