// @tier ci
import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { encodeBase64url, systemRng } from '@wardkeep/crypto/internal';
import { signStatement } from '@wardkeep/protocol/internal';
import { backUpNode } from '../../../node/back-up-node.js';
import { loadConfig } from '../../../platform/config/node-config.js';
import { type FederationNode, type NodeFederation, startTestFederation } from '../../../testing/test-federation.js';
import { type Enrolled, enrolOn } from '../../reshare/enrolled.fixture.js';
import { ShiftedClock } from '../../reshare/refresh.fixture.js';
import { ShareFileWriterService } from '../../share-files/share-file-writer.service.js';
import { ShareScheduleWorker } from '../../share-files/share-schedule.worker.js';
import { StatementService } from '../../statements/statement.service.js';
import { StorageCheckService } from './storage-check.service.js';

const DAY = 24 * 3_600_000;
const LOGIN = { name: 'maria', password: 'correct horse battery staple' };
const clock = new ShiftedClock();
let federation: NodeFederation;
let backup: Enrolled;
let [ada, ben] = [] as unknown as [FederationNode, FederationNode];

const warningOf = async (node: FederationNode) => (await node.get(StorageCheckService).observe())['stale-share-file'];

async function download(downloadId?: string): Promise<void> {
  const { token } = (await ada.call('admin', 'POST', '/admin/v1/login', { body: LOGIN })).body;
  await ada.call('admin', 'POST', '/admin/v1/step-up', { token, body: { password: LOGIN.password } });
  const response = await ada.call('admin', 'POST', '/admin/v1/share-file', {
    token,
    body: { passphrase: null, downloadId },
  });
  expect(response.status).toBe(200);
}

beforeAll(async () => {
  federation = await startTestFederation(3, () => ({ clock }), { openEnrolment: true });
  [ada, ben] = federation.nodes as [FederationNode, FederationNode];
  await ada.admin('POST', '/operators', { ...LOGIN, role: 'admin' });
  // As in the wizard: one download before anyone has enrolled, and daily files on the node's disk.
  await download();
  const folder = join(ada.folder, 'daily');
  await mkdir(folder);
  const schedule = { folder, everyHours: 24, keep: 7, passphrase: LOGIN.password };
  await ada.admin('PUT', '/share-file/schedule', { schedule });
  backup = await enrolOn(federation.nodes);
});
afterAll(() => federation.stop());

describe('when the operator has never downloaded a share file', () => {
  it('warns despite a file that was sent to the console', async () => {
    await ben.admin('POST', '/share-file', { passphrase: null });
    expect((await warningOf(ben))?.detail).toContain('knows of no share file');
  });

  it('warns despite a file of the backup command, also once that file is gone', async () => {
    const { file } = await backUpNode(await loadConfig(ben.place), join(ben.folder, 'by-hand'), null);
    expect((await warningOf(ben))?.detail).toContain('knows of no share file');
    await rm(file);
    expect((await warningOf(ben))?.detail).toContain('knows of no share file');
    expect((await ben.admin('GET', '/share-file')).kept).toBeNull();
  });
});

describe('when the only download predates every backup', () => {
  it('does not warn for 30 days', async () => {
    clock.shift = 29 * DAY;
    expect(await warningOf(ada)).toBeNull();
  });

  it.each([31, 365])('warns on day %i with the date of the download, despite the daily file', async (day) => {
    clock.shift = day * DAY;
    await ada.get(ShareScheduleWorker).work();
    const { kept, last, since } = await ada.admin('GET', '/share-file');
    expect([since, kept.since, Math.floor((last.at - kept.at) / DAY)]).toEqual([0, 1, day]);
    expect(await warningOf(ada)).toMatchObject({ at: kept.at, detail: expect.stringContaining('lacks newer backups') });
  });

  it('still warns after an interrupted download', async () => {
    const writer = ada.get(ShareFileWriterService);
    const file = await writer.make(null);
    async function* cutOff(): AsyncGenerator<Uint8Array> {
      for await (const piece of file.bytes) {
        yield piece;
        throw new Error('read failed');
      }
    }
    jest.spyOn(writer, 'make').mockResolvedValueOnce({ ...file, bytes: cutOff() });
    await expect(download()).rejects.toMatchObject({ code: 'ECONNRESET' });
    expect((await warningOf(ada))?.detail).toContain('lacks newer backups');
  });

  it('stops warning after a new download, for as long as nothing changes', async () => {
    await download();
    clock.shift += 365 * DAY;
    expect(await warningOf(ada)).toBeNull();
  });

  it('warns again once an owner has asked for a deletion, without any new backup', async () => {
    const { version, federationId, epoch, signer, backupId } = backup.policy.body;
    const nonce = encodeBase64url(systemRng.bytes(32));
    const body = {
      type: 'deletion',
      version,
      federationId,
      epoch,
      signer,
      backupId,
      nonce,
      issuedAt: clock.now(),
    } as const;
    await ada.get(StatementService).accept({ text: signStatement(body, backup.ownerKey).text }, 'client');
    expect((await warningOf(ada))?.detail).toContain('lacks later changes');
  });

  it('counts a browser’s download only once the operator has confirmed that very file', async () => {
    const confirm = (downloadId: string) =>
      ada.call('console', 'PUT', '/admin/v1/share-file/kept', { body: { downloadId } });
    const refusal = { status: 409, body: { code: 'DOWNLOAD_SUPERSEDED' } };
    expect(await confirm('first')).toMatchObject(refusal);
    await download('first');
    await download('second');
    expect(await confirm('first')).toMatchObject(refusal);
    expect((await warningOf(ada))?.detail).toContain('lacks later changes');
    expect([(await confirm('second')).status, (await confirm('second')).status]).toEqual([204, 204]);
    expect(await warningOf(ada)).toBeNull();
  });
});
