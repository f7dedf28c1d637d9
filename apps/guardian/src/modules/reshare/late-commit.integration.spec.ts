// @tier ci
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { parseEnvelope, parseEnvelopeOf } from '@wardkeep/protocol/internal';
import { Database } from '../../platform/database/index.js';
import { findRow, listRows, updateRows } from '../../testing/tables.js';
import { eventually, type FederationNode } from '../../testing/test-federation.js';
import { DroppedVersionService } from '../backups/retention/dropped-version.service.js';
import { RecordWorker } from '../records/record.worker.js';
import { StatementStoreService } from '../statements/statement-store.service.js';
import { StatementRepository } from '../statements/statement.repository.js';
import { RecordHandoverService } from './dealing/record-handover.service.js';
import { type Enrolled, enrolOn } from './enrolled.fixture.js';
import { Lifetime } from './lifetime.fixture.js';

describe('when a reshare to two newcomers has not carried a renewal', () => {
  const life = new Lifetime();
  let late: Record<'old' | 'renewal', Enrolled>;
  let timely: typeof late;
  let frozen: typeof late;

  async function stageRenewal(): Promise<typeof late> {
    const old = await enrolOn(life.guardians);
    return { old, renewal: await enrolOn(life.guardians, { after: old, isCommitted: false }) };
  }

  /** Puts a commit into a node's log, without its version. */
  function logCommit(node: FederationNode, { commit }: Enrolled): Promise<unknown> {
    const entry = { statement: parseEnvelopeOf(commit, 'commit'), shared: true, origin: 'client' as const };
    return node.get(Database).write((tx) => node.get(StatementStoreService).record(tx, [entry]));
  }

  /** Relayed statements get their log index after a delay, which a fast reshare does not outlast. */
  function pauseLogAtFreezeCall(node: FederationNode): () => void {
    const statements = node.get(StatementRepository);
    const listUnnumbered = statements.listUnnumbered.bind(statements);
    const spy = jest.spyOn(statements, 'listUnnumbered').mockImplementation(async (...args) => {
      const rows = await listUnnumbered(...args);
      const call = rows.findIndex(({ text }) => parseEnvelope(text).body.type === 'reshare-freeze-call');
      return call === -1 ? rows : rows.slice(0, call);
    });
    return () => spy.mockRestore();
  }

  const count = async (node: FederationNode, type: string, { manifest }: Enrolled): Promise<number> =>
    (await listRows(node.get(Database), 'statements', { type, manifest_id: manifest.id })).length;
  const rowOf = (node: FederationNode, { manifest }: Enrolled) =>
    findRow(node.get(Database), 'backups', { manifest_id: manifest.id });

  beforeAll(async () => {
    await life.found();
    [late, timely, frozen] = [await stageRenewal(), await stageRenewal(), await stageRenewal()];
    for (const node of life.guardians) {
      await timely.renewal.commitOn(node);
      const lost = { manifest_id: timely.renewal.manifest.id };
      await node.get(Database).write((tx) => updateRows(tx, 'backups', { status: 'quarantined' }, lost));
    }
    let logged: Promise<unknown> | undefined;
    const spreadDuringFreeze = (node: FederationNode) => {
      const handover = node.get(RecordHandoverService);
      const fetchFinal = handover.fetchFinal.bind(handover);
      const resumeLog = pauseLogAtFreezeCall(node);
      jest.spyOn(handover, 'fetchFinal').mockImplementation(async (record) => {
        await (logged ??= Promise.all(life.guardians.map((old) => logCommit(old, frozen.renewal))));
        const isComplete = await fetchFinal(record);
        if (isComplete) resumeLog();
        return isComplete;
      });
    };
    await life.replace(undefined, { before: (newcomers) => newcomers.forEach(spreadDuringFreeze) });
  }, 120_000);
  afterAll(() => life.stop());

  it('disregards a commit that one guardian brings afterwards, and keeps the old version', async () => {
    await logCommit(life.first, late.renewal);
    for (const node of life.newcomers) await node.get(RecordWorker).catchUp();
    for (const node of life.guardians) {
      await eventually(async () => (await count(node, 'version-dropped', late.renewal)) >= 2);
      expect(await count(node, 'commit', late.renewal)).toBe(0);
      expect(await rowOf(node, late.old)).toMatchObject({ status: 'committed', delete_at: null });
    }
  });

  it('disregards a commit that first spread during the freeze, within a day', async () => {
    await life.pass(1);
    for (const node of life.newcomers) await node.get(RecordWorker).catchUp();
    for (const node of life.guardians) {
      await eventually(async () => (await count(node, 'version-dropped', frozen.renewal)) >= 2);
      expect(await count(node, 'commit', frozen.renewal)).toBe(0);
      expect(await rowOf(node, frozen.old)).toMatchObject({ status: 'committed', delete_at: null });
    }
  });

  it('upholds a commit that came in time, but does not erase the last whole version', async () => {
    await life.pass(121);
    for (const node of life.guardians) {
      await node.get(DroppedVersionService).report(timely.old.manifest.body.header.backupId);
      expect(await count(node, 'version-dropped', timely.renewal)).toBe(0);
      expect(await count(node, 'commit', timely.renewal)).toBe(1);
      expect(await rowOf(node, timely.old)).toMatchObject({ status: 'committed' });
    }
  });
});
