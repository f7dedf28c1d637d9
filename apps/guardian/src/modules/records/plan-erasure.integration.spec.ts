// @tier full
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { eventually } from '../../testing/test-federation.js';
import { PlanService } from '../backups/policies/plan.service.js';
import { RetirementWorker } from '../backups/retention/retirement.worker.js';
import { Lifetime } from '../reshare/lifetime.fixture.js';
import { Owner } from '../reshare/owners.fixture.js';

const life = new Lifetime();
beforeAll(() => life.found());
afterAll(() => life.stop());

it('erases the plan of a replaced version on every guardian, a newcomer included', async () => {
  const owner = await new Owner(life, 'Cleo').enrol();
  const { id } = owner.sealed.policy;
  await owner.enrol();
  await life.pass(100);
  await life.replace([life.first]);
  for (const node of life.guardians) expect(await node.get(PlanService).find(id)).not.toBeNull();
  await life.pass(21);
  for (const node of life.guardians) {
    node.get(RetirementWorker).allow(life.clock.now());
    await eventually(async () => (await node.get(PlanService).find(id)) === null);
  }
  expect(await owner.plans()).toEqual(['plan 2', 'plan 2', 'plan 2']);
});
