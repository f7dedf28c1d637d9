// @tier full
import { afterAll, expect, it } from '@jest/globals';
import { eventually, type NodeFederation, startTestFederation } from '../../testing/test-federation.js';
import { RecipientService } from './dealing/recipient.service.js';
import { enrolOn } from './enrolled.fixture.js';
import { newestReshareOn, type Nodes, refresh } from './refresh.fixture.js';
import { ReshareRecordService } from './state/reshare-record.service.js';
import { ReshareSignerService } from './state/reshare-signer.service.js';

let federation: NodeFederation;
afterAll(() => federation?.stop());

it('gives way after t checks, and checks the other dealings if no selection arrives', async () => {
  federation = await startTestFederation(3, undefined, { openEnrolment: true });
  const nodes = federation.nodes as Nodes;
  await enrolOn(nodes);
  await enrolOn(nodes);

  const checksAfterRuns = new Set<number>();
  const recipient = nodes[2]!.get(RecipientService);
  const work = recipient.work.bind(recipient);
  recipient.work = async (record, agreed, index) => {
    const [batch] = record.batches.values();
    if (batch?.dealings.size !== 3) return;
    await work(record, agreed, index);
    const [updated] = (await nodes[2]!.get(ReshareRecordService).get(record.id)).batches.values();
    checksAfterRuns.add([...updated!.checked.values()].filter((by) => by.has(index as never)).length);
  };
  const coordinator = nodes[0].get(ReshareSignerService);
  const sign = coordinator.sign.bind(coordinator);
  coordinator.sign = async (type, ...rest) =>
    (type !== 'reshare-selection' || checksAfterRuns.has(3)) && sign(type, ...rest);

  await refresh(nodes);
  await eventually(async () => (await newestReshareOn(nodes[0]))?.erased.length === 3);
  expect([...checksAfterRuns]).toEqual([2, 3]);
});
