// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { checkUp, join } from '@wardkeep/client/internal';
import { enrolPerson, type Person } from '../support/claims/index.js';
import {
  acceptAll,
  agreeAll,
  type GuardianNode,
  RunningFederation,
  startNewcomers,
  untilStage,
  waitFor,
} from '../harness/index.js';

const MINUTE = 60_000;

describe('when all founders have been replaced, one of them while offline', () => {
  let federation: RunningFederation;
  let founders: readonly GuardianNode[];
  let successors: readonly GuardianNode[];
  let person: Person;
  beforeAll(async () => {
    federation = await RunningFederation.found({ inProcess: true, processes: [3], guardians: 3 });
    founders = federation.nodes;
    const [first, second, third] = founders as [GuardianNode, GuardianNode, GuardianNode];
    person = await enrolPerson(federation);
    const { nodes, cards } = await startNewcomers(federation.world, ['Dora', 'Emil', 'Flora']);
    successors = nodes;
    const [dora, emil, flora] = nodes as [GuardianNode, GuardianNode, GuardianNode];
    await third.kill9();
    const one = await agreeAll([first, second], { reason: 'loss', leaving: [3], joining: cards.slice(0, 1) });
    await acceptAll([dora], one);
    await untilStage([first, second, dora], one, 'done');
    const two = await agreeAll([dora, first, second], { reason: 'loss', leaving: [1, 2], joining: cards.slice(1) });
    await acceptAll([emil, flora], two);
    await untilStage(successors, two, 'done');
  }, 4 * MINUTE);
  afterAll(() => federation?.close(), MINUTE);

  it(
    'keeps the isolated founder inactive, while its clients still reach the current epoch',
    async () => {
      const third = founders[2] as GuardianNode;
      third.partition([third]);
      await third.start();
      expect(await third.get('/admin/v1/federation')).toMatchObject({ acting: false, config: { epoch: 1 } });
      // It tells where the other founders answer, and they where the federation is.
      expect((await join(federation.device(), federation.plainInvite([3]))).config.epoch).toBe(3);
      expect((await third.get('/admin/v1/federation')).acting).toBe(false);
      third.partition(null);
    },
    2 * MINUTE,
  );

  it(
    'lets that founder catch up two epochs once it reaches others, and keeps it inactive',
    async () => {
      const third = founders[2] as GuardianNode;
      const { acting } = await waitFor(
        'the third founder to know',
        async () => {
          const status = await third.get('/admin/v1/federation');
          return status.config.epoch === 3 && status;
        },
        MINUTE,
      );
      expect(acting).toBe(false);
    },
    2 * MINUTE,
  );

  it(
    'lets an owner who knows only the founders find the new guardians through the last one',
    async () => {
      await Promise.all(founders.slice(0, 2).map((node) => node.stop()));
      expect((await checkUp(person.device)).backups).toMatchObject([{ healthy: 3, isRecoverable: true }]);
    },
    MINUTE,
  );
});
