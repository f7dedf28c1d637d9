// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { checkUp } from '@wardkeep/client/internal';
import { expectRecoverable } from '../support/claims/expect-recoverable.js';
import { enrolPerson, type Person } from '../support/claims/index.js';
import {
  agreeAll,
  type GuardianNode,
  RunningFederation,
  reshareViewOn,
  untilStage,
  waitFor,
} from '../harness/index.js';
import { restoreElsewhere } from '../support/wardkeep.js';

const MINUTE = 60_000;

describe('when a guardian is restored from its share file during the freeze of a reshare', () => {
  let federation: RunningFederation;
  let person: Person;
  let others: readonly GuardianNode[];
  let lost: GuardianNode;
  let restored: string;
  beforeAll(async () => {
    federation = await RunningFederation.found({
      inProcess: true,
      processes: [1, 5],
      guardians: 5,
      policies: { recoveryDelaySeconds: 0 },
    });
    person = await enrolPerson(federation);
    others = federation.nodes.slice(0, 4);
    lost = federation.at(5);
    restored = federation.world.path('restored');
    await restoreElsewhere(lost, restored);
  }, 3 * MINUTE);
  afterAll(() => federation?.close(), MINUTE);

  it(
    'lets the others commit, and stays inactive in the new epoch, for which it has no keys',
    async () => {
      const [conductor] = others as [GuardianNode];
      conductor.crashAfter('reshare-course self');
      lost.crashAfter('reshare-freeze self');
      const reshareId = await agreeAll(federation.nodes, { reason: 'routine' });
      await waitFor('both deaths', () => !conductor.isUp && !lost.isUp, MINUTE);
      lost.crashAfter(null);
      await lost.restoreData(restored);
      await lost.start();
      await waitFor('the others to know it', async () => {
        const { putBack } = await lost.get('/admin/v1/federation');
        return putBack?.acknowledged.length === 3;
      });
      conductor.crashAfter(null);
      await conductor.start();
      for (const node of others) node.shiftClock(2 * MINUTE);
      for (const node of others) {
        await waitFor(
          'the question',
          async () => (await reshareViewOn(node, reshareId)).question?.missing[0] === 5,
          MINUTE,
        );
        await node.post('/admin/v1/reshares/consent', { reshareId });
      }
      await untilStage(others, reshareId, 'moving');
      for (const node of others) node.shiftClock(0);
      const knowsNewEpoch = async () => (await lost.get('/admin/v1/federation')).config.epoch === 2;
      await waitFor('it to hear where the others are', knowsNewEpoch, MINUTE);
      expect(await lost.get('/admin/v1/federation')).toMatchObject({ acting: false, putBack: null });
      await expect(lost.post('/admin/v1/reshares', { reason: 'routine' })).rejects.toMatchObject({
        code: 'FEDERATION_MOVED',
      });
      expect((await checkUp(person.device)).backups).toMatchObject([{ healthy: 4 }]);
    },
    4 * MINUTE,
  );

  it(
    'is removed by the next reshare',
    async () => {
      const reshareId = await agreeAll(others, { reason: 'loss', leaving: [5] });
      await untilStage(others, reshareId, 'done');
      await expectRecoverable(federation, person, [2, 3, 4]);
    },
    4 * MINUTE,
  );
});
