// @tier ci
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { Database } from '../../../platform/database/index.js';
import { findRow, updateRows } from '../../../testing/tables.js';
import { eventually } from '../../../testing/test-federation.js';
import { CoordinatorService } from './coordinator.service.js';
import { DealerService } from '../dealing/dealer.service.js';
import { enrolOn } from '../enrolled.fixture.js';
import { Lifetime } from '../lifetime.fixture.js';
import { refresh, newestReshareOn } from '../refresh.fixture.js';
import { ReshareRecordService } from '../state/reshare-record.service.js';

const lifetime = new Lifetime();
beforeAll(async () => {
  await lifetime.found();
  await enrolOn(lifetime.guardians);
});
afterAll(() => lifetime.stop());

describe('a coordinator that receives no dealing from the others for ten minutes', () => {
  it('keeps waiting, and carries the backup over once they deal', async () => {
    const [conductor, ...others] = lifetime.guardians;
    let isSilent = true;
    for (const dealer of others.map((node) => node.get(DealerService))) {
      const deal = dealer.deal.bind(dealer);
      dealer.deal = async (...args) => (isSilent ? undefined : deal(...args));
    }
    const reshareId = await refresh(lifetime.guardians);
    const record = async () => (await conductor!.get(ReshareRecordService).find(reshareId))!;
    await eventually(async () => [...(await record()).batches.values()][0]?.hasHeardOf(1) === true);

    lifetime.clock.shift += 11 * 60_000;
    await conductor!.get(CoordinatorService).lead(await record(), (await record()).agreed!);
    expect((await record()).call).toBeNull();

    isSilent = false;
    for (const node of lifetime.guardians)
      await eventually(async () => (await newestReshareOn(node))?.stage === 'done');
    expect((await record()).course?.leftBehind).toEqual([]);
  });
});

describe('a newcomer whose dealers have a damaged payload', () => {
  it('takes the payload from a guardian that was not selected', async () => {
    const [first, second, third] = lifetime.guardians;
    const payloadOn = async (node: typeof first) => (await findRow(node!.get(Database), 'payloads', {}))!.content;
    const intact = await payloadOn(third);
    for (const node of [first!, second!])
      await node.get(Database).write((tx) => updateRows(tx, 'payloads', { content: intact.toReversed() }, {}));
    third!.get(DealerService).deal = () => Promise.resolve();

    await lifetime.replace([third!]);

    expect(await payloadOn(lifetime.newcomers[0])).toEqual(intact);
  });
});
