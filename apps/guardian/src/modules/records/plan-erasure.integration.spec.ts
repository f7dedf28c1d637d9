// @tier full
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { setUpCopies } from '../../testing/copies.fixture.js';
import type { FederationNode } from '../../testing/test-federation.js';
import { PlanService } from '../backups/policies/plan.service.js';
import { PlanErasureService } from '../claims/retention/plan-erasure.service.js';
import { Lifetime } from '../reshare/lifetime.fixture.js';
import { Owner } from '../reshare/owners.fixture.js';
import { exchange } from '../share-files/survival/survival.fixture.js';

const life = new Lifetime();
beforeAll(() => life.found());
afterAll(() => life.stop());

it('erases the plan of a replaced version only with that version, on every guardian, a newcomer included', async () => {
  const owner = await new Owner(life, 'Cleo').enrol();
  const replaced = owner.sealed;
  await owner.enrol();
  await life.pass(100);
  await life.replace([life.first]);
  await life.pass(21);
  const sweep = async (node: FederationNode) => {
    await node.get(PlanErasureService).sweep(life.clock.now());
    return node.get(PlanService).find(replaced.policy.id);
  };
  for (const node of life.guardians) expect(await sweep(node)).not.toBeNull();
  for (const node of life.guardians) await setUpCopies(node);
  await exchange(life.guardians);
  await owner.erase(replaced);
  for (const node of life.guardians) expect(await sweep(node)).toBeNull();
  expect(await owner.plans()).toEqual(['plan 2', 'plan 2', 'plan 2']);
});
