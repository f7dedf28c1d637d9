// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { checkUp, fetchTransport, recover, type GuardianTransport } from '@wardkeep/client/internal';
import type { IdentityInput } from '@wardkeep/protocol/internal';
import { expectRecoverable } from '../support/claims/expect-recoverable.js';
import {
  approveOn,
  claimAs,
  enrolPerson,
  failureOf,
  joinedDevice,
  RawClaimant,
  textOf,
  untilApproved,
  untilReleasable,
  type Person,
  type TestClaim,
} from '../support/claims/index.js';
import {
  acceptAll,
  agreeAll,
  type GuardianNode,
  RunningFederation,
  reshareViewOn,
  startNewcomers,
  untilStage,
  untilFrozen,
  waitFor,
} from '../harness/index.js';

const MINUTE = 60_000;
const DAY = 24 * 60 * MINUTE;

/** Has newcomers approve too, and waits until they count all. */
async function approveOnNewcomers(
  nodes: readonly GuardianNode[],
  claim: TestClaim,
  identity: IdentityInput,
): Promise<void> {
  await approveOn(nodes, claim, identity);
  for (const node of nodes)
    await waitFor('all approvals', async () => (await node.get(`/admin/v1/cases/${claim.claimId}`)).approvals === 4);
}

describe('when the coordinator dies permanently after the freeze', () => {
  let federation: RunningFederation;
  let people: Person[];
  let others: GuardianNode[];
  beforeAll(async () => {
    federation = await RunningFederation.found({ inProcess: true, processes: [1], guardians: 4 });
    people = [await enrolPerson(federation), await enrolPerson(federation)];
    others = [2, 3, 4].map((index) => federation.at(index));
  }, 2 * MINUTE);
  afterAll(() => federation?.close(), MINUTE);

  it(
    'aborts after the timeout, and recovers in the old epoch',
    async () => {
      federation.at(1).crashAfter('reshare-freeze-call self');
      const reshareId = await agreeAll(federation.nodes, { reason: 'routine' });
      await waitFor('its death', () => !federation.at(1).isUp);
      // Nobody may have heard of the call: it is brought back for a moment, and never gets as far as the course.
      federation.at(1).crashAfter('reshare-course self');
      await federation.at(1).start();
      await waitFor('its death', () => !federation.at(1).isUp, MINUTE);
      // The conductor's own freeze may have died with it, so only the others' are awaited.
      for (const node of others) {
        await waitFor(`${node.name} to see the others' freezes`, async () => {
          const { stopped } = await reshareViewOn(node, reshareId);
          return [2, 3, 4].every((index) => stopped.includes(index));
        });
      }
      for (const node of others) node.shiftClock(11 * MINUTE);
      await untilStage(others, reshareId, 'aborted');
      for (const node of others) node.shiftClock(0);
      await expectRecoverable(federation, people[0] as Person, [2, 3, 4]);
    },
    3 * MINUTE,
  );

  it(
    'lets another guardian coordinate the next reshare without the dead one',
    async () => {
      const reshareId = await agreeAll(others, { reason: 'loss', leaving: [1] });
      await untilStage(others, reshareId, 'done');
      await expectRecoverable(federation, people[1] as Person, [2, 3, 4]);
    },
    3 * MINUTE,
  );
});

describe('when a remaining guardian is offline during a reshare', () => {
  let federation: RunningFederation;
  let person: Person;
  let others: GuardianNode[];
  beforeAll(async () => {
    federation = await RunningFederation.found({ inProcess: true, processes: [5], guardians: 5 });
    person = await enrolPerson(federation);
    others = [1, 2, 3, 4].map((index) => federation.at(index));
  }, 2 * MINUTE);
  afterAll(() => federation?.close(), MINUTE);

  /** It dies just after all have stopped, and the others ask their operators. */
  async function untilAsked(): Promise<string> {
    federation.at(5).crashAfter('reshare-freeze self');
    const reshareId = await agreeAll(federation.nodes, { reason: 'routine' });
    await waitFor('its death', () => !federation.at(5).isUp, MINUTE);
    await untilFrozen(others, reshareId, others.length);
    for (const node of others) node.shiftClock(2 * MINUTE);
    for (const node of others) {
      const hasAsked = async () => (await reshareViewOn(node, reshareId)).question !== null;
      await waitFor('the question', hasAsked, MINUTE);
      expect((await reshareViewOn(node, reshareId)).question).toEqual({ missing: [5], leftBehind: 0 });
    }
    return reshareId;
  }

  it(
    'aborts after the timeout when operators do not consent to continue without it',
    async () => {
      const reshareId = await untilAsked();
      for (const node of others) node.shiftClock(11 * MINUTE);
      await untilStage(others, reshareId, 'aborted');
      for (const node of others) node.shiftClock(0);
      federation.at(5).crashAfter(null);
      await federation.at(5).start();
      await untilStage([federation.at(5)], reshareId, 'aborted');
      expect((await checkUp(person.device)).backups).toMatchObject([{ healthy: 5 }]);
    },
    3 * MINUTE,
  );

  it(
    "continues with the operators' consent, and erases no old keys before it is back",
    async () => {
      const reshareId = await untilAsked();
      for (const node of others) await node.post('/admin/v1/reshares/consent', { reshareId });
      await untilStage(others, reshareId, 'moving');
      for (const node of others)
        await waitFor(
          'the others to act',
          async () => (await reshareViewOn(node, reshareId)).active.length === 4,
          MINUTE,
        );
      expect((await reshareViewOn(federation.at(1), reshareId)).erased).toEqual([]);
      for (const node of others) node.shiftClock(8 * DAY);
      for (const node of others)
        await waitFor('the question', async () => (await reshareViewOn(node, reshareId)).question?.missing[0] === 5);
      for (const node of others) node.shiftClock(0);
      await federation.at(5).start();
      await untilStage(federation.nodes, reshareId, 'done');
    },
    4 * MINUTE,
  );

  it(
    'gives the returned guardian working shares',
    async () => {
      expect((await checkUp(person.device)).backups).toMatchObject([{ healthy: 5 }]);
      await federation.stopAll([1, 2]);
      await expectRecoverable(federation, person, [3, 4, 5]);
    },
    2 * MINUTE,
  );
});

describe('when new guardians join during guesses and an enrolment', () => {
  let federation: RunningFederation;
  let newcomers: readonly GuardianNode[];
  let joining: readonly string[];
  let person: Person;
  let late: Promise<Person>;
  let claim: TestClaim;
  let spent = 0;
  beforeAll(async () => {
    federation = await RunningFederation.found({
      inProcess: true,
      guardians: 3,
      policies: { recoveryDelaySeconds: 0 },
    });
    person = await enrolPerson(federation);
    ({ nodes: newcomers, cards: joining } = await startNewcomers(federation.world, ['Dora', 'Emil']));
    claim = await claimAs(federation, person.identity, { approvedBy: [1, 2] });
    await untilApproved(federation, claim, [1, 2, 3], 2);
  }, 2 * MINUTE);
  afterAll(() => federation?.close(), MINUTE);

  /** Guesses as fast as it can, until it is refused for good. */
  async function guessUntilRefused(raw: RawClaimant, indexes: readonly number[]): Promise<string> {
    for (let number = 1; ; number += 1) {
      const { alpha } = RawClaimant.guess(`guess ${String(number)}`);
      const fields = raw.attempt(person.manifestId, number, alpha);
      const tickets: string[] = [];
      let failure = 'ok';
      for (const index of indexes) {
        failure = await failureOf(raw.ticket(index, fields).then((ticket) => tickets.push(ticket)));
        if (failure !== 'ok') break;
      }
      if (failure.endsWith('ATTEMPT_TAKEN')) continue;
      if (failure !== 'ok') return failure;
      const done = await Promise.all(indexes.map((index) => failureOf(raw.evaluate(index, fields, alpha, tickets))));
      if (done.every((each) => each === 'ok')) spent += 1;
      else return done.join();
    }
  }

  it(
    'stops the guesses and completes the reshare while an enrolment waits to commit',
    async () => {
      const request = { reason: 'more-guardians', leaving: [3], joining };
      const reshareId = await agreeAll([federation.at(1), federation.at(2)], request);
      // A device that is about to commit when everybody stops.
      const honest = fetchTransport();
      const transport: GuardianTransport = {
        send: async (call) => {
          if (call.path === '/v1/enrolments/commit')
            await waitFor(
              'the move',
              async () => (await reshareViewOn(federation.at(1), reshareId)).stage === 'done',
              2 * MINUTE,
            );
          return honest.send(call);
        },
      };
      const device = await joinedDevice(federation, {
        transport,
        patience: { timeoutMs: 2 * MINUTE, retries: 1, backoffMs: 100, hedgeAfterMs: MINUTE },
      });
      late = enrolPerson(federation, { device });
      late.catch(() => undefined);
      const raw = await RawClaimant.of(claim.device);
      const guessing = guessUntilRefused(raw, [1, 2]);
      await acceptAll(newcomers, reshareId);
      await untilStage([federation.at(1), federation.at(2), ...newcomers], reshareId, 'done');
      expect(await guessing).toMatch(/PATH_LOCKED|FROZEN|EPOCH_OVER|Unreachable/);
      expect(spent).toBeGreaterThan(0);
    },
    4 * MINUTE,
  );

  it(
    'recovers the backup whose commit overlapped the reshare',
    async () => {
      const { identity, memorable, seed } = await late;
      const made = await claimAs(federation, identity, { approvedBy: [1, 2] });
      await approveOnNewcomers(newcomers, made, identity);
      await untilReleasable(made);
      expect(textOf((await recover(made.device, { memorable })).secrets)).toBe(seed);
    },
    2 * MINUTE,
  );

  it(
    'carries the guess counter over to each new guardian',
    async () => {
      const device = await joinedDevice(federation);
      const again = await claimAs(federation, person.identity, { device, approvedBy: [1, 2] });
      await approveOnNewcomers(newcomers, again, person.identity);
      await untilReleasable(again);
      const raw = await RawClaimant.of(device);
      // Each by itself: a guardian that stayed would refuse in any case.
      for (const index of [4, 5]) expect(await guessUntilRefused(raw, [index])).toMatch(/PATH_LOCKED/);
      expect(spent).toBe(10);
    },
    2 * MINUTE,
  );
});
