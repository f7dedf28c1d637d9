// @tier ci
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { checkUp } from '@wardkeep/client/internal';
import { setTimeout as sleep } from 'node:timers/promises';
import { expectRecoverable } from '../support/claims/expect-recoverable.js';
import { enrolPerson, type Person } from '../support/claims/index.js';
import {
  CONNECTION_LOST,
  ignoreCodes,
  NODE_DOWN,
  RunningFederation,
  reshareViewOn,
  RESHARE_STEPS,
  RESHARES_TO_REACH_A_STEP,
  waitFor,
  type Answer,
  type GuardianNode,
} from '../harness/index.js';

const ALL = [1, 2, 3];
/** Who proposes, and so conducts. */
const COORDINATOR = 1;

/** What only the conductor writes, in order. */
const COORDINATOR_STEPS = [
  'reshare-proposal self',
  'reshare-batch self',
  'reshare-selection self',
  'reshare-freeze-call self',
  'reshare-course self',
];
const GUARDIAN_STEPS = ['reshare-agreement self', ...RESHARE_STEPS];
/** What the others say: each node dies once it has heard it. */
const RECEIVED_STEPS = ['reshare-batch peer/1', 'reshare-course peer/1', 'reshare-vote peer/1', 'reshare-held peer/1'];

interface Killing {
  readonly after: string;
  readonly who: readonly number[];
}

const each = (steps: readonly string[], ...who: readonly (readonly number[])[]): Killing[] =>
  steps.flatMap((after) => who.map((indexes) => ({ after, who: indexes })));
const ALL_KILLS = [
  ...each(COORDINATOR_STEPS, [COORDINATOR]),
  ...each(RECEIVED_STEPS, [2], [2, 3]),
  ...each(GUARDIAN_STEPS, [COORDINATOR], [2], ALL),
];
const SAMPLED_KILLS = [
  ...each(['reshare-freeze self', 'membership-mark sealed'], ALL),
  ...each(['reshare-vote self'], [2]),
];
const KILLINGS = process.env.WARDKEEP_KILLS === 'all' ? ALL_KILLS : SAMPLED_KILLS;

describe('when guardians are killed in a reshare', () => {
  let federation: RunningFederation;
  let people: Person[];
  beforeAll(async () => {
    federation = await RunningFederation.found({ guardians: ALL.length, policies: { recoveryDelaySeconds: 0 } });
    people = [await enrolPerson(federation), await enrolPerson(federation)];
  });
  afterAll(() => federation?.close());

  /** Starts whoever is down, until all that was asked for is so. */
  async function restartNodesUntil<T>(work: Promise<T>): Promise<{ result: T; deaths: number }> {
    let isOver = false;
    let deaths = 0;
    const watch = (async () => {
      while (!isOver) {
        for (const node of federation.nodes) {
          if (node.isUp) continue;
          deaths += 1;
          await node.start();
        }
        await sleep(50);
      }
    })();
    try {
      return { result: await work, deaths };
    } finally {
      isOver = true;
      await watch;
    }
  }

  async function refresh(): Promise<string> {
    const conductor = federation.at(COORDINATOR);
    const { epoch } = (await conductor.get('/admin/v1/federation')).config;
    // A node dies after it has written a step, so a request whose response is lost has still had its effect.
    await conductor.post('/admin/v1/reshares', { reason: 'routine' }).catch(ignoreCodes(...CONNECTION_LOST));
    const { reshareId } = await waitFor('a proposal', async () =>
      (await conductor.get('/admin/v1/reshares').catch(ignoreCodes(...NODE_DOWN)))?.reshares.find(
        (shown: Answer) => shown.successor.epoch > epoch,
      ),
    );
    const find = (node: GuardianNode): Promise<Answer> =>
      reshareViewOn(node, reshareId).catch(ignoreCodes(...NODE_DOWN));
    for (const node of federation.nodes) {
      const { isAgreed, stage } = await waitFor(`${node.name} to hear of the proposal`, () => find(node));
      if (!isAgreed && stage === 'proposed')
        await node.post('/admin/v1/reshares/agree', { reshareId }).catch(ignoreCodes(...CONNECTION_LOST));
    }
    for (const node of federation.nodes)
      await waitFor(
        `${node.name} to be done`,
        async () => {
          const shown = await find(node);
          return shown?.stage === 'done' && shown.erased.length === ALL.length;
        },
        90_000,
      );
    return reshareId;
  }

  async function expectIntactAfter(reshareId: string): Promise<void> {
    await Promise.all(federation.nodes.map((node) => node.untilReady()));
    const configs = await Promise.all(federation.nodes.map((node) => node.get('/admin/v1/federation')));
    expect(new Set(configs.map(({ config }) => config.configId)).size).toBe(1);
    // Nobody has signed anything twice, nor voted below a promise.
    for (const node of federation.nodes) expect(await reshareViewOn(node, reshareId)).toMatchObject({ misconduct: [] });
    for (const { device } of people)
      expect((await checkUp(device)).backups).toMatchObject([{ healthy: ALL.length, isRecoverable: true }]);
  }

  it.each(KILLINGS)(
    'completes when guardians $who are killed after $after',
    async ({ after, who }) => {
      for (const index of who) federation.at(index).crashAfter(after);
      let killed = 0;
      // A guardian that skips the step dies in a later reshare. Every reshare has to complete and pass the checks.
      for (let run = 0; run < RESHARES_TO_REACH_A_STEP && killed < who.length; run += 1) {
        const { result: reshareId, deaths } = await restartNodesUntil(refresh());
        killed += deaths;
        await expectIntactAfter(reshareId);
      }
      for (const index of ALL) federation.at(index).crashAfter(null);
      expect(killed).toBe(who.length);
    },
    180_000,
  );

  it('recovers every backup afterwards', async () => {
    for (const person of people) await expectRecoverable(federation, person, [2, 3]);
  });
});
