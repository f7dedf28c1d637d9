// @tier full
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { Database } from '../../platform/database/index.js';
import { eventually } from '../../testing/test-federation.js';
import { PlanService } from '../backups/policies/plan.service.js';
import { RetirementService } from '../backups/retention/retirement.service.js';
import { RetirementWorker } from '../backups/retention/retirement.worker.js';
import { Lifetime } from '../reshare/lifetime.fixture.js';
import { Owner } from '../reshare/owners.fixture.js';
import { RecordWorker } from './record.worker.js';

const life = new Lifetime();
beforeAll(() => life.found());
afterAll(() => life.stop());

it('follows an erasure on day 8 by t guardians but not by fewer, and then reshares without a question', async () => {
  const [byOne, byTwo] = [new Owner(life, 'Ada'), new Owner(life, 'Ben')];
  for (const owner of [byOne, byTwo]) await (await owner.enrol()).delete();
  await eventually(() => life.first.get(RecordWorker).catchUp());
  for (const [at, owner] of [byOne, byTwo].entries())
    for (const node of life.guardians.slice(2 - at)) {
      const row = (await owner.rowOn(node))!;
      await node.get(Database).write((tx) => node.get(RetirementService).erase(tx, row, life.clock.now()));
    }
  await life.pass(8);
  life.first.get(RetirementWorker).allow(life.clock.now());
  await eventually(
    async () => (await life.first.get(RecordWorker).catchUp()) && (await byTwo.statuses())[0] === 'deleted',
  );
  expect(await byOne.statuses()).toEqual(['committed', 'committed', 'deleted']);
  await life.replace([life.first]);
  expect(await byOne.statuses()).toEqual(['committed', 'deleted', 'committed']);
});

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
