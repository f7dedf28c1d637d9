// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { Database } from '../../platform/database/index.js';
import { countWhere } from '../../testing/tables.js';
import { eventually, type NodeFederation, startTestFederation } from '../../testing/test-federation.js';
import { FederationService } from '../membership/federation.service.js';
import { enrolOn } from './enrolled.fixture.js';
import { PartsProgressService } from './consensus/parts-progress.service.js';
import { refresh, ShiftedClock, newestReshareOn } from './refresh.fixture.js';
import { ReshareRecordService } from './state/reshare-record.service.js';

describe('when a backup is enrolled just before the freeze, and a guardian fails at that moment', () => {
  const clock = new ShiftedClock();
  let federation: NodeFederation;
  beforeAll(async () => {
    federation = await startTestFederation(5, () => ({ clock }), { openEnrolment: true });
    await enrolOn(federation.nodes);
  });
  afterAll(() => federation?.stop());

  it('asks operators after a few minutes, and carries the backup over once they consent', async () => {
    const [conductor, ...others] = federation.nodes.slice(0, 4);
    const last = federation.nodes[4]!;
    let late: string | undefined;
    conductor!.get(PartsProgressService).isComplete = async () => {
      late ??= (await enrolOn(federation.nodes)).manifest.id;
      await last.stop();
      return true;
    };
    const reshareId = await refresh(federation.nodes);
    await eventually(async () => (await newestReshareOn(conductor!))!.stopped.length === 4);
    clock.shift += 20_000;
    await eventually(async () => {
      const [, batch] = (await conductor!.get(ReshareRecordService).find(reshareId))!.batches.values();
      return batch?.dealt.select()?.away.join() === '5';
    });
    clock.shift += 3 * 60_000;
    for (const node of [conductor!, ...others]) {
      await eventually(async () => (await newestReshareOn(node))!.question !== null);
      expect((await newestReshareOn(node))!.question).toEqual({ missing: [5], leftBehind: 0 });
      await node.admin('POST', '/reshares/consent', { reshareId });
    }
    for (const node of [conductor!, ...others]) {
      await eventually(async () => (await node.get(FederationService).current()).current.epoch === 2);
      const parts = { manifest_id: late ?? '', epoch: 2 };
      expect(await countWhere(node.get(Database), 'backup_parts', parts)).toBe(1);
    }
  });
});
