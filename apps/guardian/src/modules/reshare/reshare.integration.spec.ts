// @tier ci
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { parseEnvelope, type StatementId } from '@wardkeep/protocol/internal';
import {
  eventually,
  type FederationNode,
  type NodeFederation,
  startTestFederation,
} from '../../testing/test-federation.js';
import { Database } from '../../platform/database/index.js';
import { countWhere, listRows } from '../../testing/tables.js';
import { BackupPartRepository } from '../backups/storage/backup-part.repository.js';
import { FederationService } from '../membership/federation.service.js';
import { BackupFetchService } from './dealing/backup-fetch.service.js';
import { ComplaintService } from './dealing/complaint.service.js';
import { CoordinatorService } from './consensus/coordinator.service.js';
import { enrolOn } from './enrolled.fixture.js';
import { ReshareSignerService } from './state/reshare-signer.service.js';
import { RecipientService } from './dealing/recipient.service.js';
import { type Nodes, refresh, newestReshareOn } from './refresh.fixture.js';
import { ReshareBatchRepository } from './state/reshare-batch.repository.js';
import { nameOf, ReshareContentService } from './state/reshare-content.service.js';
import { ReshareRecordService } from './state/reshare-record.service.js';

/** Everything that a running node has on its disk. */
async function bytesOf(folder: string): Promise<Buffer> {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true });
  const files = entries.filter((entry) => entry.isFile()).map(({ parentPath, name }) => join(parentPath, name));
  return Buffer.concat(await Promise.all(files.map((file) => readFile(file))));
}

describe('when a federation refreshes its keys', () => {
  let federation: NodeFederation;
  let nodes: Nodes;
  let manifestId: string;
  beforeAll(async () => {
    federation = await startTestFederation(3, undefined, { openEnrolment: true });
    nodes = federation.nodes as Nodes;
    manifestId = (await enrolOn(nodes)).manifest.id;
  });
  afterAll(() => federation?.stop());

  const untilDone = async (epoch: number): Promise<void> => {
    for (const node of nodes) {
      await eventually(async () => (await newestReshareOn(node))?.erased.length === 3);
      const { config, acting } = await node.admin('GET', '/federation');
      expect([config.epoch, acting]).toEqual([epoch, true]);
      const db = node.get(Database);
      const held = [epoch - 1, epoch].map((each) => node.get(BackupPartRepository).list(db, manifestId, each));
      expect((await Promise.all(held)).map((parts) => parts.length)).toEqual([0, 1]);
    }
  };

  it('enters the next epoch automatically after agreement, and erases the old keys from disk', async () => {
    await refresh(nodes);
    const keysOf = (node: FederationNode) => listRows(node.get(Database), 'node_keys', {});
    const before = await Promise.all(nodes.map(keysOf));
    await untilDone(2);
    for (const [at, node] of nodes.entries()) {
      const kept = new Set((await keysOf(node)).map(({ kind, epoch }) => `${kind} ${String(epoch)}`));
      expect([...kept].sort()).toEqual(['kem 2', 'sealing 2', 'signing 2', 'storage 2']);
      const disk = await bytesOf(node.folder);
      const found = before[at]!.filter(({ wrapped }) => disk.includes(Buffer.from(wrapped)));
      expect(found.map(({ kind, epoch }) => `${kind} ${String(epoch)}`).sort()).toEqual([...kept].sort());
    }
  });

  it('completes despite a guardian’s false complaints, which the dealers refute', async () => {
    const liar = nodes[2]!;
    const recipient = liar.get(RecipientService);
    const work = recipient.work.bind(recipient);
    recipient.work = async (record, agreed, index) => {
      for (const batch of record.batches.values())
        for (const { id } of batch.dealings.values()) {
          const complaint = { reshareId: record.id, dealingId: id, bad: [...batch.manifestIds] };
          await liar.get(ReshareSignerService).sign('reshare-check', complaint, agreed);
        }
      // Until then, it would honestly accept a dealing that arrives during its work.
      if ([...record.batches.values()].some(({ selected }) => selected !== null)) await work(record, agreed, index);
    };
    const reshareId = await refresh(nodes);
    await untilDone(3);
    const [batch] = (await nodes[0].get(ReshareRecordService).find(reshareId))!.batches.values();
    expect(batch!.complaints.size).toBeGreaterThanOrEqual(2);
    expect(batch!.dealt.liars).toEqual([]);
    expect((await newestReshareOn(nodes[0]))?.misconduct).toEqual([]);
  });

  it('excludes a dealer whose answer does not match its commitment, and keeps the proof', async () => {
    const liar = nodes[1]!;
    const [signer, contents] = [liar.get(ReshareSignerService), liar.get(ReshareContentService)];
    liar.get(ComplaintService).answer = async (record, _, index) => {
      const asked = [...record.batches.values()].flatMap(({ complaints }) => [...complaints.values()]);
      for (const { id: checkId } of asked.filter(({ dealer, answer }) => dealer === index && answer === null))
        await signer.sign('reshare-answer', { reshareId: record.id, checkId, digest: nameOf('{}') }, undefined, (tx) =>
          contents.saveAnswer(tx, record, '{}'),
        );
    };
    await refresh(nodes);
    await untilDone(4);
    const [proof, ...others] = (await newestReshareOn(nodes[0]))!.misconduct;
    expect([proof, others]).toMatchObject([{ index: 2, what: 'answering' }, []]);
    const types = proof!.statements.map((text) => parseEnvelope(text).body.type);
    expect(types).toEqual(['reshare-dealing', 'reshare-answer', 'reshare-check']);
  });

  it('does not call for the freeze before all guardians have computed their new shares', async () => {
    const [first, second, slow] = nodes as [FederationNode, FederationNode, FederationNode];
    const fetcher = slow.get(BackupFetchService);
    const store = fetcher.storeMissing.bind(fetcher);
    let resume = (): void => undefined;
    const held = new Promise<void>((resolve) => (resume = resolve));
    // This step precedes the computation, even if the selection arrives in the middle of a run.
    fetcher.storeMissing = async (...args) => {
      await held;
      return store(...args);
    };
    const reshareId = (await refresh(nodes)) as StatementId;
    await eventually(async () => {
      const made = await second.get(ReshareBatchRepository).list(second.get(Database), reshareId);
      return made.size === 1;
    });
    const find = async () => (await first.get(ReshareRecordService).find(reshareId))!;
    const record = await find();
    await first.get(CoordinatorService).lead(record, record.agreed!);
    expect((await find()).call).toBeNull();
    resume();
    await untilDone(5);
  });

  it('deletes all data of a cancelled reshare, including a batch that was still in progress', async () => {
    const slow = nodes[2]!;
    const db = slow.get(Database);
    const fetcher = slow.get(BackupFetchService);
    const bring = fetcher.storeMissing.bind(fetcher);
    const batches = slow.get(ReshareBatchRepository);
    const insert = batches.insert.bind(batches);
    let [isMaking, isStored] = [false, false];
    fetcher.storeMissing = async (...args) => {
      isMaking = true;
      await eventually(async () => (await slow.get(FederationService).current()).agreed === null);
      return bring(...args);
    };
    batches.insert = async (...args) => {
      await insert(...args);
      isStored = true;
    };
    const reshareId = await refresh(nodes);
    await eventually(() => isMaking);
    for (const node of nodes) await node.admin('POST', '/reshares/call-off', { reshareId });
    await eventually(() => isStored);
    expect((await newestReshareOn(slow))?.stage).toBe('aborted');
    fetcher.storeMissing = bring;
    // The aborted reshare's data is kept until another reshare completes.
    await refresh(nodes);
    await untilDone(7);
    const left = [
      await countWhere(db, 'reshare_batches', { reshare_id: reshareId }),
      await countWhere(db, 'reshare_contents', { reshare_id: reshareId }),
      await countWhere(db, 'epoch_parts', { epoch: 6 }),
      await countWhere(db, 'backup_parts', { epoch: 6 }),
    ];
    expect(left).toEqual([0, 0, 0, 0]);
  });
});
