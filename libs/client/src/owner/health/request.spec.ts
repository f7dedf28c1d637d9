// @tier ci
import { expect, it } from '@jest/globals';
import { buildFederation, inMemoryNodes, problem, type Fault } from '@wardkeep/testing';
import { deviceOf } from '../../federation/epoch-transition.fixture.js';
import { memoryStore } from '../../core/index.js';
import { checkUp } from '../../check-up/check-up.js';
import { enrolledOwner } from '../enrolled-owner.fixture.js';

it('asks again only about a missing backup, and keeps the first response if an earlier release rejects that', async () => {
  const federation = buildFederation({ guardians: 3 });
  const [holding, empty] = [inMemoryNodes(federation), inMemoryNodes(federation)];
  const store = memoryStore((await enrolledOwner(federation, holding)).enrolled);
  let rejected = 0;
  const strict: Fault = async (sent, next) => {
    if (!JSON.stringify(sent.body ?? '').includes('"missing"')) return next(sent);
    rejected += 1;
    return problem(400, 'REQUEST_INVALID');
  };
  await checkUp(deviceOf(store, holding.transport, strict));
  expect(rejected).toBe(0);
  expect(await checkUp(deviceOf(store, empty.transport, strict))).toMatchObject({
    isHeard: true,
    backups: [{ isLost: true }],
  });
  expect(rejected).toBe(3);
});
