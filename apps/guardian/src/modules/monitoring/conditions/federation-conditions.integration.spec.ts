// @tier ci
import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { ReshareView } from '@wardkeep/operator';
import { backUpNode } from '../../../node/back-up-node.js';
import { restoreNode } from '../../../node/restore-node.js';
import { loadConfig } from '../../../platform/config/node-config.js';
import { Database } from '../../../platform/database/index.js';
import { eventually, FederationNode, isActing } from '../../../testing/test-federation.js';
import { type NodeFederation, startFederationWithHome } from '../../../testing/test-federation.js';
import { flipBit, scrub } from '../../repair/health.fixture.js';
import { PendingRecordService } from '../../backups/storage/pending-record.service.js';
import { type Enrolled, enrolOn } from '../../reshare/enrolled.fixture.js';
import type { Owner } from '../../reshare/owners.fixture.js';
import { ShiftedClock, newestReshareOn } from '../../reshare/refresh.fixture.js';
import { noteDownload, noteOf } from '../../share-files/share-file-note.js';
import { ShareScheduleWorker } from '../../share-files/share-schedule.worker.js';
import { conditionsOf, type Inbox, pass, raisedOn, startInbox } from './conditions.fixture.js';
import { ConditionsService } from './conditions.service.js';

const DAY = 24 * 60;
const NOTHING = { subjects: [], events: [] };
const clock = new ShiftedClock();
let federation: NodeFederation;
let [first, second, third] = [] as unknown as [FederationNode, FederationNode, FederationNode];
let inbox: Inbox;
let backup: Enrolled;
let files = 0;

/** Writes a share file, which a running node can record as downloaded. */
async function backUp(node: FederationNode, { isDownloaded = true } = {}): Promise<string> {
  const { file, header } = await backUpNode(
    await loadConfig(node.place),
    join(node.folder, `../file-${String(files++)}`),
    null,
  );
  // The command does not use the nodes' shifted clock.
  const note = { ...noteOf(header, null), at: clock.now() };
  if (isDownloaded) await node.get(Database).write((tx) => noteDownload(tx, note));
  return file;
}
const foundOn = async (node: FederationNode, id: string) => {
  const { raised, pending } = await conditionsOf(node);
  return [...raised, ...pending].find((each) => each.id === id);
};

beforeAll(async () => {
  federation = await startFederationWithHome(3, () => ({ clock }), { openEnrolment: true });
  [first, second, third] = federation.nodes as [FederationNode, FederationNode, FederationNode];
  inbox = await startInbox(first);
  backup = await enrolOn(federation.nodes);
  await backUp(first);
});
afterAll(async () => {
  await third.stop();
  await federation.stop();
  await inbox.stop();
});

describe('when peers fail', () => {
  it('raises nothing while all are up, or for a restart', async () => {
    await pass(clock, 15, first);
    expect(await conditionsOf(first)).toMatchObject({ raised: [], pending: [] });
    await third.stop();
    await pass(clock, 5, first);
    expect((await conditionsOf(first)).pending.map(({ id }) => id)).toEqual([
      'quorum-at-risk',
      'enrolment-stopped',
      'peer-down',
    ]);
    await third.start();
    await pass(clock, 15, first);
    expect(await inbox.take()).toEqual(NOTHING);
  });

  it('tells the operator once that one is dead and one sealed, and stays ready', async () => {
    await third.stop();
    await second.admin('POST', '/seal', {});
    await pass(clock, 10, first);
    expect((await foundOn(first, 'peer-down'))?.detail).toMatch(
      /Guardian 2 \(SEALED; contact: guardian2@example.org\), Guardian 3 \(\w+;/,
    );
    expect(await inbox.take()).toEqual({
      subjects: ['Critical: Too few guardians are available for a recovery (Guardian 1)'],
      events: [
        'condition.raised enrolment-stopped',
        'condition.raised peer-down',
        'condition.raised quorum-at-risk',
        'condition.raised quorum-lost',
      ],
    });
    expect((await first.call('public', 'GET', '/health/ready')).status).toBe(200);
  });

  it('neither repeats nor clears the alert after a restart', async () => {
    await first.stop();
    await first.start();
    await first.get(ConditionsService).update();
    await pass(clock, 30, first);
    expect(await raisedOn(first)).toEqual(['quorum-lost', 'quorum-at-risk', 'enrolment-stopped', 'peer-down']);
    expect(await inbox.take()).toEqual(NOTHING);
  });

  it('clears when one is unsealed and the other restored from its share file', async () => {
    await second.admin('POST', '/unseal', {});
    const [file, host, folder] = [await backUp(third, { isDownloaded: false }), '127.0.0.1', `${third.folder}-new`];
    const listeners = { public: { host, port: third.port }, admin: { host, port: 0 } };
    const node = { publicUrl: `http://${host}:${String(third.port)}`, ...listeners };
    await restoreNode({ options: { folder }, file, passphrase: null, node, replace: null, isCheck: false });
    third = new FederationNode(folder, third.port, { clock });
    await third.start();
    for (const each of [first, second, third]) await eventually(() => isActing(each));
    await pass(clock, 4, first);
    expect((await conditionsOf(first)).raised.map(({ isClearing }) => isClearing)).toEqual([true, true, true, true]);
    await pass(clock, 60, first, third);
    expect(await inbox.take()).toEqual({
      subjects: ['Cleared: Too few guardians are available for a recovery (Guardian 1)'],
      events: [
        'condition.cleared enrolment-stopped',
        'condition.cleared peer-down',
        'condition.cleared quorum-at-risk',
        'condition.cleared quorum-lost',
      ],
    });
    // Until it has compared its backups with its peers', a repair may yet outdate a new file.
    expect(await raisedOn(third)).toEqual([]);
    await third.admin('POST', '/backup-health/scrub');
    await eventually(async () => (await third.admin('GET', '/backup-health')).replication !== null);
    await pass(clock, 60, third);
    // The file that it came from lacks its new instance key.
    expect(await raisedOn(third)).toEqual(['stale-share-file']);
  });
});

describe('when stored data needs attention', () => {
  it('finds an incomplete record', async () => {
    const [records, database] = [first.get(PendingRecordService), first.get(Database)];
    const subject = { kind: 'backup', id: backup.manifest.body.header.backupId } as const;
    const state = { isLocked: true, cause: '', tried: { reporters: [2, 3], at: clock.now() } };
    await database.write((tx) => records.save(tx, subject, state));
    expect(await foundOn(first, 'incomplete-records')).toMatchObject({ count: 1 });
    await database.write((tx) => records.settle(tx, { subject, ...state }, null));
    expect(await foundOn(first, 'incomplete-records')).toBeUndefined();
  });

  it('raises a damaged share, and names no backup', async () => {
    await flipBit(first, { sealed: backup } as unknown as Owner, 'shares');
    await scrub(first);
    await pass(clock, 60, first);
    const { raised } = await conditionsOf(first);
    expect(raised).toMatchObject([
      { id: 'damaged-backups', count: 1 },
      { id: 'under-replicated-backups', count: 1, guardians: [1] },
    ]);
    expect(JSON.stringify(raised)).not.toMatch(/[\w-]{43}/);
  });

  it('raises a reshare that is still waiting halfway to its deadline', async () => {
    await first.admin('POST', '/reshares', { reason: 'routine' });
    await pass(clock, DAY / 2 - 60, first);
    expect(await foundOn(first, 'stalled-reshare')).toBeUndefined();
    await pass(clock, 60, first);
    await pass(clock, 30, first);
    expect(await raisedOn(first)).toContain('stalled-reshare');
    expect(await foundOn(first, 'stalled-reshare')).toMatchObject({ guardians: [2, 3] });
  });

  it('clears all three with the reshare, which outdates the share file', async () => {
    const { reshareId } = (await newestReshareOn(first)) as ReshareView;
    for (const node of [second, third]) {
      await eventually(async () => (await newestReshareOn(node))?.reshareId === reshareId);
      await node.admin('POST', '/reshares/agree', { reshareId });
    }
    for (const node of [first, second, third])
      await eventually(async () => (await newestReshareOn(node))?.erased.length === 3);
    expect(await foundOn(first, 'under-replicated-backups')).toMatchObject({ isClearing: true });
    await eventually(async () => (await foundOn(first, 'damaged-backups'))?.isClearing === true);
    await scrub(first);
    await pass(clock, 60, first);
    expect((await conditionsOf(first)).raised).toMatchObject([
      { id: 'stale-share-file', detail: 'Your copy of the share file predates a reshare.' },
    ]);
  });

  it('asks for a new copy despite a scheduled file', async () => {
    const folder = join(first.folder, '../same-disk');
    await mkdir(folder);
    const schedule = { folder, everyHours: 24, keep: 1, passphrase: 'a long passphrase' };
    for (const node of [first, second, third]) await node.admin('PUT', '/share-file/schedule', { schedule });
    for (const node of [first, third])
      expect((await foundOn(node, 'stale-share-file'))?.detail).toContain('predates a reshare');
    expect((await foundOn(second, 'stale-share-file'))?.detail).toContain('knows of no share file');
    await backUp(first);
    expect(await raisedOn(first)).toEqual([]);
  });

  it('accepts an old share file that lacks no backup, and reports a schedule that fails', async () => {
    const folder = join(first.folder, '../scheduled');
    await mkdir(folder);
    const schedule = { folder, everyHours: 24 * 40, keep: 1, passphrase: 'a long passphrase' };
    await first.admin('PUT', '/share-file/schedule', { schedule });
    await rm(folder, { recursive: true });
    await first.get(ShareScheduleWorker).work();
    expect(await foundOn(first, 'stale-share-file')).toBeUndefined();
    await pass(clock, 41 * DAY, first);
    await first.get(ShareScheduleWorker).work();
    expect((await foundOn(first, 'stale-share-file'))?.detail).toBe(
      'The last scheduled share file could not be written.',
    );
    await first.admin('PUT', '/share-file/schedule', { schedule: null });
    expect(await foundOn(first, 'stale-share-file')).toBeUndefined();
  });

  it('reports an old share file that lacks a backup', async () => {
    await first.get(Database).write((tx) => tx.execute('UPDATE backups SET committed_at = ?', [clock.now()]));
    expect((await foundOn(first, 'stale-share-file'))?.detail).toContain('lacks newer backups');
  });
});
