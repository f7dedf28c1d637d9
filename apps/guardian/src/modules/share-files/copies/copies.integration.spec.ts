// @tier full
import { readdir, writeFile } from 'node:fs/promises';
import { Readable } from 'node:stream';
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { encodeBase64url, systemRng } from '@wardkeep/crypto/internal';
import type { CopiesResponse } from '@wardkeep/operator';
import { buildClaim, openShareFile, type RescueSheet } from '@wardkeep/protocol/internal';
import { MEMORY_STORAGE_FORM, type MemoryStorage, signAsOwner } from '@wardkeep/testing';
import { findFreePort } from '@wardkeep/testing/free-ports';
import { restoreNode } from '../../../node/restore-node.js';
import { AuditRepository } from '../../../platform/audit/audit.repository.js';
import { NodeConfig } from '../../../platform/config/node-config.js';
import { Database } from '../../../platform/database/index.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { SettingsRepository } from '../../../platform/settings/settings.repository.js';
import { IDENTITY } from '../../../testing/claimants.fixture.js';
import { setUpCopies } from '../../../testing/copies.fixture.js';
import {
  eventually,
  FederationNode,
  isActing,
  type NodeFederation,
  startTestFederation,
} from '../../../testing/test-federation.js';
import { FederationService } from '../../membership/federation.service.js';
import { startInbox } from '../../monitoring/conditions/conditions.fixture.js';
import { StorageCheckService } from '../../monitoring/conditions/storage-check.service.js';
import { enrolOn } from '../../reshare/enrolled.fixture.js';
import { newestReshareOn, ShiftedClock } from '../../reshare/refresh.fixture.js';
import { StatementService } from '../../statements/statement.service.js';
import { StoredVersionRepository } from '../../backups/storage/stored-version.repository.js';
import { copiesProblem } from './copies-problems.js';
import { CopiesWorker } from './copies.worker.js';
import { CopyInventoryService } from './copy-inventory.service.js';
import { StorageClient } from './storage.client.js';

const HOUR = 3_600_000;
const LOGIN = { name: 'maria', password: 'correct horse battery staple' };
const clock = new ShiftedClock();
let federation: NodeFederation;
let [ada, ben] = [] as unknown as [FederationNode, FederationNode];
let storage: MemoryStorage;
let sheet: RescueSheet;
let recipient: string;
let backups: Awaited<ReturnType<typeof enrolOn>>[];

const status = (node = ada): Promise<CopiesResponse> => node.admin('GET', '/copies');
const newest = async () => (await status()).copies[0]!.name;
const observe = (node = ada) => node.get(StorageCheckService).observe();
const codeOf = async (node: FederationNode, method: string, path: string, body?: object) =>
  (await node.call('console', method, `/admin/v1/copies${path}`, { body })).body.code;

/** Lets time pass, and says whether a new copy counts. */
async function copiesAfter(hours: number): Promise<boolean> {
  const before = await newest();
  clock.shift += hours * HOUR;
  await ada.get(CopiesWorker).work();
  return (await newest()) !== before;
}

async function copyNow(): Promise<void> {
  await ada.admin('POST', '/copies/now');
  await ada.get(CopiesWorker).work();
}

async function say(type: 'deletion' | 'check-in', at: number): Promise<void> {
  const { ownerKey, manifest } = backups[at]!;
  const membership = await ada.get(FederationService).current();
  const nonce = encodeBase64url(systemRng.bytes(32));
  const fields = { backupId: manifest.body.header.backupId, nonce, issuedAt: clock.now() };
  const { text } = signAsOwner(
    { config: membership.current, membership, clock } as never,
    ownerKey,
    type,
    fields as never,
  );
  await ada.get(StatementService).accept({ text }, 'client');
}

function useFederation(): void {
  beforeAll(async () => {
    clock.shift = 0;
    federation = await startTestFederation(3, () => ({ clock }), { openEnrolment: true });
    [ada, ben] = federation.nodes as [FederationNode, FederationNode];
    backups = [await enrolOn(federation.nodes), await enrolOn(federation.nodes)];
    ({ storage, sheet, recipient } = await setUpCopies(ada));
    expect(ada.lines.filter((line) => line.includes('cannot send or check'))).toEqual([]);
  });
  afterAll(() => federation.stop());
}

describe('a node with a rescue sheet and storage', () => {
  useFederation();

  it('keeps credentials and recipient out of its copies and its status, and seals the credentials', async () => {
    const { header, rows } = await openShareFile(Readable.from([storage.files.get(await newest())]), sheet);
    const settings = [];
    for await (const { table, cells } of rows) if (table.name === 'settings') settings.push(cells[0]);
    expect(header.backups).toBe(2);
    expect(settings).toContain('guardian-card');
    expect(settings.join()).not.toContain('copies/');
    const sealed = Buffer.from((await ada.get(SettingsRepository).find('copies/storage'))!, 'base64url');
    const visible = JSON.stringify([await status(), ada.lines, sealed.toString()]);
    expect([MEMORY_STORAGE_FORM.password, recipient].filter((secret) => visible.includes(secret))).toEqual([]);
  });

  it('asks for no download, unlike a node without them', async () => {
    expect(await observe()).toMatchObject({ 'stale-share-file': null, 'copies-failing': null });
    expect((await observe(ben))['stale-share-file']).not.toBeNull();
  });

  it('lists daily, but makes no copy while nothing changes', async () => {
    await copiesAfter(11);
    for (let day = 0; day < 3; day++) expect(await copiesAfter(24)).toBe(false);
    expect(clock.now() - (await status()).copies[0]!.seenAt).toBeLessThan(HOUR);
  });

  it('replaces an unchanged copy after 30 days, in case the storage has damaged it', async () => {
    await copyNow();
    expect([await copiesAfter(29 * 24), await copiesAfter(24), await copiesAfter(24)]).toEqual([false, true, false]);
  });

  it.each([
    ['an account', () => ada.admin('POST', '/operators', { ...LOGIN, role: 'admin' })],
    ['a statement', () => say('check-in', 0)],
  ])('copies %s within twelve hours, but not within one', async (_, change) => {
    await copyNow();
    await change();
    expect([await copiesAfter(1), await copiesAfter(10)]).toEqual([false, true]);
  });

  it('copies deletions within an hour, at most twice an hour', async () => {
    for (const at of [0, 1]) {
      await say('deletion', at);
      expect([await copiesAfter(0.4), await copiesAfter(0.2)]).toEqual([false, true]);
    }
  });

  it('copies a pause within an hour, but not the claim alone', async () => {
    const { current: config } = await ada.get(FederationService).current();
    const identity = { ...IDENTITY, surname: 'Nobody' };
    const { claim, parcels } = await buildClaim({ config, identity, contact: '', now: clock.now() }, systemRng);
    for (const node of federation.nodes)
      await node.call('public', 'POST', '/v1/claims', { body: { claim: claim.text, parcels: [...parcels] } });
    expect(await copiesAfter(0.6)).toBe(false);
    await ada.admin('POST', `/cases/${claim.id}/pause`);
    expect(await copiesAfter(0)).toBe(true);
  });

  it.each(['STORAGE_FULL', 'STORAGE_ALTERED'] as const)(
    'keeps every good copy through %s, and recovers',
    async (code) => {
      const good = storage.copies;
      const upload = storage.upload.bind(storage);
      const spy = jest.spyOn(storage, 'upload').mockImplementation(async (path, name) => {
        await upload(path, name);
        storage.files.get(name)![3000]! ^= 1;
        if (code === 'STORAGE_FULL') throw copiesProblem(code);
      });
      await copyNow();
      expect([await copiesAfter(0), await copiesAfter(1), spy.mock.calls.length]).toEqual([false, false, 2]);
      expect(storage.copies.slice(0, -1)).toEqual(good);
      expect((await observe())['copies-failing']?.detail).toContain(code);
      spy.mockRestore();
      expect(await copiesAfter(1)).toBe(true);
      expect((await status()).copies.map(({ name }) => name).reverse()).toEqual(storage.copies);
      expect((await observe())['copies-failing']).toBeNull();
    },
  );

  it('reports COPY_NOT_WRITTEN rather than fill its own disk, and leaves no file', async () => {
    const { file } = ada.get(NodeConfig);
    const { freeBytesFloor } = file;
    file.freeBytesFloor = Number.MAX_SAFE_INTEGER;
    await copyNow();
    file.freeBytesFloor = freeBytesFloor;
    expect((await status()).problem?.code).toBe('COPY_NOT_WRITTEN');
    expect((await readdir(ada.folder)).filter((name) => name.startsWith('.copy'))).toEqual([]);
  });

  it('reports the exact code of a stored problem that has it in `cause`', async () => {
    const stored = JSON.parse((await ada.get(SettingsRepository).find('copies/state'))!) as object;
    const problem = { code: 'STORAGE_REFUSED', cause: 'STORAGE_GRANT_EXPIRED', at: 1, failures: 1 };
    const text = JSON.stringify({ ...stored, problem });
    await ada.get(Database).write((tx) => SettingsRepository.saveIn(tx, 'copies/state', text));
    expect((await status()).problem).toEqual({ code: 'STORAGE_GRANT_EXPIRED', at: 1 });
  });

  it('stops counting copies that are gone or cut short, and replaces them and the opener', async () => {
    const cut = await newest();
    storage.files.clear();
    storage.files.set(cut, new Uint8Array(9));
    expect(await codeOf(ada, 'POST', '/head')).toBe('STORAGE_ALTERED');
    expect(await copiesAfter(24)).toBe(true);
    expect((await status()).copies).toHaveLength(1);
    expect(storage.files.has('wardkeep_open.py')).toBe(true);
  });

  it('sends a copy whose coverage cannot be measured, and replaces it within twelve hours', async () => {
    jest.spyOn(ada.get(StoredVersionRepository), 'findLastGap').mockRejectedValueOnce(new Error('comparison failed'));
    await copyNow();
    expect((await ada.get(CopyInventoryService).describe()).copies[0]?.mark).toBeNull();
    expect(await copiesAfter(11)).toBe(true);
  });

  it('records a drill only for the current sheet', async () => {
    expect(await codeOf(ada, 'POST', '/drill', { recipient: 'age1pq1other' })).toBe('SHEET_NOT_CURRENT');
    await ada.admin('POST', '/copies/drill', { recipient });
    const { drillDueAt } = await ada.get(CopyInventoryService).describe();
    expect(Math.round((drillDueAt! - clock.now()) / HOUR)).toBe(365 * 24);
  });

  it('rejects an invalid recipient, and half a set-up', async () => {
    expect(await codeOf(ada, 'PUT', '', { recipient: recipient.slice(0, -1) })).toBe('RECIPIENT_INVALID');
    for (const body of [{ recipient }, { storage: MEMORY_STORAGE_FORM }])
      expect(await codeOf(ben, 'PUT', '', body)).toBe('COPIES_NOT_SET_UP');
  });

  it("announces a new sheet, and deletes the old sheet's files but nobody else's", async () => {
    const inbox = await startInbox(ada);
    try {
      const foreign = (await newest()).replace(/\.[0-9a-f]{8}/, '.00000000');
      storage.files.set(foreign, new Uint8Array(1));
      await setUpCopies(ada, storage);
      expect(storage.copies).toEqual([foreign, await newest()]);
      expect(await ada.get(AuditRepository).list(0, -1)).toMatchObject([{ action: 'node.rescue-sheet' }]);
      await eventually(() => inbox.smtp.mails.some((mail) => mail.includes('Your node has a new rescue sheet')));
    } finally {
      await inbox.stop();
    }
  });

  it("needs the node's passphrase for a change, and audits a refusal", async () => {
    const secret = 'kettle orbit velvet candle thunder moss';
    const { change } = await ada.admin('POST', '/key-source', { next: { kind: 'passphrase', passphrase: secret } });
    await ada.admin('POST', '/key-source/verify', { nonce: change.nonce, secret });
    const { token } = (await ada.call('admin', 'POST', '/admin/v1/login', { body: LOGIN })).body;
    const put = (body: object) => ada.call('admin', 'PUT', '/admin/v1/copies', { token, body });
    for (const body of [{ recipient }, { storage: MEMORY_STORAGE_FORM }])
      expect((await put(body)).body.code).toBe('KEY_PROOF_REQUIRED');
    expect(await ada.get(AuditRepository).list(0, -1)).toMatchObject([{ action: 'node.copies-refused' }]);
    expect((await put({ recipient, present: [secret] })).status).toBe(200);
  });

  it('counts nothing once it is turned off, and leaves the files', async () => {
    await ada.get(CopiesWorker).work();
    const before = storage.copies;
    expect(await ada.admin('DELETE', '/copies')).toMatchObject({ sheet: null, storage: null, copies: [] });
    await ada.get(CopiesWorker).work();
    expect(storage.copies).toEqual(before);
  });
});

describe('copies through reshares and a restore', () => {
  useFederation();
  const namesOf = (epoch: number) => storage.copies.filter((name) => name.includes(`.keys${epoch}.`));

  async function reshare(reason: string, from: number): Promise<void> {
    const { reshareId } = await ada.admin('POST', '/reshares', { reason });
    for (const node of federation.nodes.slice(1)) {
      await eventually(async () => (await newestReshareOn(node))?.reshareId === reshareId);
      await node.admin('POST', '/reshares/agree', { reshareId });
    }
    await eventually(
      async () => (await newestReshareOn(ada))?.erased.length === 3 && !ada.get(Keystore).opensEpoch(from),
    );
  }

  it("copies straight after a reshare, and deletes the old epoch's files only on request", async () => {
    const old = storage.copies;
    await reshare('routine', 1);
    await eventually(() => namesOf(2).length > 0);
    await ada.get(CopiesWorker).work();
    expect(await ada.get(CopyInventoryService).listBefore(2)).toEqual(old);
    expect(await ada.get(CopiesWorker).deleteBefore(2)).toBe(old.length);
    expect(storage.copies).toEqual(namesOf(2));
  });

  it('sends nothing after a reshare for theft until the sheet is replaced', async () => {
    await reshare('theft', 2);
    await ada.get(CopiesWorker).work();
    expect(namesOf(3)).toEqual([]);
    expect((await observe())['copies-failing']?.detail).toContain('must be replaced');
    expect(await codeOf(ada, 'PUT', '', { recipient })).toBe('SHEET_MUST_BE_REPLACED');
    ({ sheet } = await setUpCopies(ada, storage));
    expect(namesOf(3)).toContain(await newest());
  });

  it('warns while the password from before the theft works, also once the node has a new one', async () => {
    const warnings = async () => [
      (await status()).exposedLogins.length,
      (await observe())['exposed-storage-key']?.count,
    ];
    let refusal: 'STORAGE_BUSY' | 'STORAGE_REFUSED' | null = null;
    const open = jest.spyOn(ada.get(StorageClient), 'open').mockImplementation((to) => {
      if (refusal !== null && to.kind === 'webdav' && to.password !== 'new') throw copiesProblem(refusal);
      return storage;
    });
    expect(await warnings()).toEqual([1, 1]);
    await ada.admin('PUT', '/copies', { storage: { ...MEMORY_STORAGE_FORM, password: 'new' } });
    for (refusal of [null, 'STORAGE_BUSY'] as const) {
      await copyNow();
      expect(await warnings()).toEqual([1, 1]);
    }
    const stored = await ada.get(SettingsRepository).find('copies/exposed-logins');
    expect(JSON.stringify([stored, await status(), ada.lines])).not.toContain(MEMORY_STORAGE_FORM.password);
    refusal = 'STORAGE_REFUSED';
    await copyNow();
    expect(await warnings()).toEqual([0, undefined]);
    open.mockRestore();
  });

  it("goes on from a restored machine, which keeps the former one's files, while that one stops", async () => {
    const [folder, file, former] = [`${ada.folder}-new`, `${ada.folder}.wkshare`, storage.copies];
    await writeFile(file, storage.files.get(await newest())!);
    const [host, port] = ['127.0.0.1', await findFreePort()];
    const node = { publicUrl: `http://${host}:${port}`, public: { host, port }, admin: { host, port: 0 } };
    await restoreNode({ options: { folder }, file, passphrase: null, sheet, node, replace: null, isCheck: false });
    const replaced = ada;
    await ada.stop();
    ada = new FederationNode(folder, port, { clock });
    await ada.start();
    try {
      await eventually(() => isActing(ada));
      expect((await observe())['copies-failing']?.detail).toContain('no storage');
      ada.get(StorageClient).open = () => storage;
      await ada.admin('PUT', '/copies', { storage: MEMORY_STORAGE_FORM });
      for (let count = 0; count < 4; count++) await copyNow();
      expect(await newest()).toContain('.machine2.');
      expect(storage.copies).toEqual(expect.arrayContaining(former));
      expect(await ada.get(CopiesWorker).deleteBefore(3)).toBeGreaterThan(0);
      expect(storage.copies).toEqual(namesOf(3));

      await replaced.start();
      const open = jest.spyOn(replaced.get(StorageClient), 'open').mockImplementation(() => storage);
      await eventually(() => replaced.get(FederationService).isSuperseded);
      await replaced.get(CopiesWorker).work();
      const visits = open.mock.calls.length;
      await replaced.get(CopiesWorker).requestCopy();
      await replaced.get(CopiesWorker).work();
      expect(open.mock.calls).toHaveLength(visits);
    } finally {
      await ada.stop();
    }
  });
});
