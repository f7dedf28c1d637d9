// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import {
  changePolicy,
  checkIn,
  checkUp,
  claimStatus,
  fetchTransport,
  openClaim,
  recover,
  type ClientContext,
  type GuardianTransport,
  type RetryPolicy,
  veto,
} from '@wardkeep/client/internal';
import { EMPTY_PLAN } from '@wardkeep/protocol/internal';
import { queryNode } from '../../faults/corrupt-guardian.js';
import { expectRecoverable } from '../support/claims/expect-recoverable.js';
import {
  claimAs,
  enrolPerson,
  joinedDevice,
  textOf,
  untilReleasable,
  type Person,
  type TestClaim,
} from '../support/claims/index.js';
import {
  agreeAll,
  type Answer,
  type GuardianNode,
  RunningFederation,
  startNewcomers,
  freezeAll,
  untilStage,
  waitFor,
} from '../harness/index.js';

const MINUTE = 60_000;
const PATIENCE: RetryPolicy = { timeoutMs: 10_000, retries: 1, backoffMs: 100, hedgeAfterMs: 700 };
/** Guardians are held up by the test, and not gone. */
const LONG_TIMEOUTS: RetryPolicy = { ...PATIENCE, timeoutMs: 2 * MINUTE };

describe('when clients arrive while all guardians are frozen for a reshare', () => {
  let federation: RunningFederation;
  let [known, guessed]: Person[] = [];
  let late: TestClaim;
  /** Steps in which a device was told to wait. */
  const waited = new Map<string, Set<string>>();
  const deviceOf = (
    name: string,
    transport: GuardianTransport = fetchTransport(),
    patience = PATIENCE,
  ): Promise<ClientContext> => {
    const steps = new Set<string>();
    waited.set(name, steps);
    const onProgress: ClientContext['onProgress'] = (event) => {
      if (event.state === 'renewing') steps.add(event.step);
    };
    return joinedDevice(federation, { transport, onProgress, patience });
  };

  /** Has all stop for a reshare that comes to nothing: what was said of it stays in the logs, and whoever joins hears it. */
  async function abortOne(): Promise<void> {
    const [conductor, ...others] = federation.nodes as [GuardianNode, ...GuardianNode[]];
    const reshareId = await freezeAll(federation.nodes, { reason: 'routine' });
    for (const node of others) node.shiftClock(11 * MINUTE);
    await untilStage(others, reshareId, 'aborted');
    for (const node of others) node.shiftClock(0);
    await conductor.start();
    await untilStage([conductor], reshareId, 'aborted');
  }

  beforeAll(async () => {
    federation = await RunningFederation.found({
      inProcess: true,
      processes: [1],
      guardians: 4,
      policies: { recoveryDelaySeconds: 0 },
    });
    [known, guessed] = [await enrolPerson(federation), await enrolPerson(federation)];
    await abortOne();
    late = await claimAs(federation, guessed.identity, { device: await deviceOf('late'), approvedBy: [2, 3, 4] });
    await untilReleasable(late);
  }, 2 * MINUTE);
  afterAll(() => federation?.close(), MINUTE);

  it(
    'makes each client wait automatically and continue in the new epoch',
    async () => {
      const honest = fetchTransport();
      let stopping: Promise<string> | undefined;
      const device = await deviceOf(
        'between',
        {
          send: async (call) => {
            // Guardians stop once they have ticketed, and before any of them evaluates.
            if (call.path === '/v1/attempts/evaluate')
              await (stopping ??= freezeAll(federation.nodes, { reason: 'routine' }));
            return honest.send(call);
          },
        },
        LONG_TIMEOUTS,
      );
      const between = await claimAs(federation, known!.identity, { device, approvedBy: [2, 3, 4] });
      await untilReleasable(between);
      const recovering = recover(device, { memorable: known!.memorable, afterwards: 'nothing' });
      recovering.catch(() => undefined);
      const reshareId = await waitFor('guardians to stop', () => stopping, 2 * MINUTE);

      const enrolling = enrolPerson(federation, { device: await deviceOf('enrolling') });
      const guessing = recover(late.device, { memorable: 'the red boat' });
      for (const work of [enrolling, guessing]) work.catch(() => undefined);
      const claimant = await deviceOf('claiming');
      await openClaim(claimant, { identity: known!.identity });
      expect((await checkUp(known!.device)).backups).toMatchObject([{ healthy: 3, isRecoverable: true }]);
      await federation.at(1).start();

      expect(textOf((await recovering).secrets)).toBe(known!.seed);
      await expect(guessing).rejects.toMatchObject({ code: 'WRONG_MEMORABLE', guessesLeft: 9 });
      expect((await checkUp((await enrolling).device)).backups).toMatchObject([{ healthy: 4 }]);
      expect(Object.fromEntries([...waited].map(([name, steps]) => [name, [...steps]]))).toEqual({
        between: ['evaluate'],
        late: ['ticket'],
        enrolling: ['stage'],
        claiming: [],
      });
      await untilStage(federation.nodes, reshareId, 'done');
    },
    4 * MINUTE,
  );

  it(
    'enrols again when only one partitioned guardian had committed before the freeze',
    async () => {
      const [conductor, alone] = [federation.at(1), federation.at(4)];
      const honest = fetchTransport();
      const isAlone = (url: string): boolean => url.startsWith(alone.url);
      const committedOn = async () =>
        (await queryNode(alone, "SELECT 1 FROM backups WHERE status = 'committed'")).length;
      const haveFrozen = async () => {
        const { reshares } = await conductor.get('/admin/v1/reshares');
        return reshares.some((shown: Answer) => shown.stage !== 'done' && shown.stopped.length === 3);
      };
      let commits = 0;
      let cut: Promise<unknown> | undefined;
      let stop: Promise<unknown> | undefined;
      const transport: GuardianTransport = {
        send: async (call) => {
          if (call.path === '/v1/enrolments/commit') {
            commits += 1;
            await (cut ??= waitFor('the cut', () => conductor.isPartitioned, MINUTE));
            if (!isAlone(call.url)) await (stop ??= waitFor('the others to stop', haveFrozen, MINUTE));
          }
          return honest.send(call);
        },
      };
      // Another phone is lost just then, and its owner never comes back.
      const lost: GuardianTransport = {
        send: async (call) => {
          const answer = await transport.send(call);
          if (call.path === '/v1/enrolments/commit' && !isAlone(call.url)) throw new Error('lost');
          return answer;
        },
      };
      const before = await committedOn();
      const enrolling = enrolPerson(federation, { device: await deviceOf('committing', transport, LONG_TIMEOUTS) });
      const losing = enrolPerson(federation, { device: await deviceOf('losing', lost, LONG_TIMEOUTS) });
      for (const work of [enrolling, losing]) work.catch(() => undefined);
      await waitFor('both devices to have staged', () => commits >= 2 * federation.nodes.length);
      conductor.partitionAfter('reshare-freeze-call self', [alone]);
      const reshareId = await agreeAll(federation.nodes, { reason: 'routine' });
      await waitFor('both commits', async () => (await committedOn()) === before + 2, MINUTE);
      await waitFor('the others to stop', haveFrozen);
      // Nobody waits for it any longer.
      conductor.shiftClock(MINUTE);
      await untilStage([conductor], reshareId, 'preparing');
      conductor.shiftClock(0);
      conductor.partition(null);
      await untilStage(federation.nodes, reshareId, 'done');
      await expect(losing).rejects.toMatchObject({ code: 'TOO_FEW_GUARDIANS' });
      const person = await enrolling;
      expect((await checkUp(person.device)).backups).toMatchObject([{ healthy: 4, isRecoverable: true }]);
      await expectRecoverable(federation, person, [1, 2, 3]);
    },
    4 * MINUTE,
  );

  it(
    'keeps vetoes, policies, check-ins and unlocks from the freeze, also on a new guardian',
    async () => {
      const { backupId, manifestId, device, identity } = await enrolPerson(federation);
      const claim = () => claimAs(federation, identity, { approvedBy: [1, 2, 3] });
      const [delayed, vetoed] = [await claim(), await claim()];
      for (const each of [delayed, vetoed]) await untilReleasable(each);
      const { nodes: newcomers, cards } = await startNewcomers(federation.world, ['Dora']);
      const request = { reason: 'routine', leaving: [4], joining: cards };
      const reshareId = await freezeAll(federation.nodes, request, newcomers);

      await veto(device, { claimId: vetoed.claimId, backupId });
      await changePolicy(device, { backupId, paths: { recovery: { delaySeconds: 3600 } }, plan: EMPTY_PLAN });
      const { at } = await checkIn(device, backupId);
      for (const index of [2, 3, 4])
        await federation.at(index).post(`/admin/v1/cases/${delayed.claimId}/unlock`, { manifestId, limit: 12 });

      await federation.at(1).start();
      const present = [...federation.nodes.slice(0, 3), ...newcomers];
      await untilStage(present, reshareId, 'done');
      expect((await claimStatus(vetoed.device)).backups).toMatchObject([{ status: 'vetoed' }]);
      expect((await claimStatus(delayed.device)).backups).toMatchObject([{ status: 'waiting' }]);
      for (const node of present) {
        const { backups } = await node.get(`/admin/v1/cases/${delayed.claimId}`);
        expect(backups).toMatchObject([{ guesses: { limit: 12 } }]);
        const heard = await queryNode(node, "SELECT text FROM statements WHERE type = 'check-in'");
        expect(heard.map(({ text }) => String(text).includes(String(at)))).toEqual([true]);
      }
    },
    4 * MINUTE,
  );
});
