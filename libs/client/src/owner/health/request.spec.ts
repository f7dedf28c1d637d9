// @tier ci
import { expect, it } from '@jest/globals';
import { buildFederation, inMemoryNodes, refusal, type Fault } from '@wardkeep/testing';
import { deviceOf } from '../../federation/epoch-transition.fixture.js';
import { memoryStore } from '../../core/index.js';
import { checkUp } from '../../check-up/check-up.js';
import { enrolledOwner } from '../enrolled-owner.fixture.js';

it('asks again only about a missing backup, and does not call it lost if guardians refuse that', async () => {
  const federation = buildFederation({ guardians: 3 });
  const [holding, empty] = [inMemoryNodes(federation), inMemoryNodes(federation)];
  const store = memoryStore((await enrolledOwner(federation, holding)).enrolled);
  let rejected = 0;
  const refusing: Fault = async (sent, next) => {
    if (!JSON.stringify(sent.body ?? '').includes('"missing"')) return next(sent);
    rejected += 1;
    return refusal(federation, sent, 409, 'NOT_SEALED');
  };
  await checkUp(deviceOf(store, holding.transport, refusing));
  expect(rejected).toBe(0);
  const refused = await checkUp(deviceOf(store, empty.transport, refusing));
  expect([refused.isHeard, refused.backups[0]?.isLost, rejected]).toEqual([false, undefined, 3]);
  expect(await checkUp(deviceOf(store, empty.transport))).toMatchObject({ isHeard: true, backups: [{ isLost: true }] });
});
