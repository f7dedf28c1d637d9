// @tier ci
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, it } from '@jest/globals';
import { encryptShareFile } from '@wardkeep/protocol/internal';
import { loadConfig } from '../platform/config/node-config.js';
import { describeOnBothEngines } from '../testing/databases.js';
import {
  eventually,
  FederationNode,
  isActing,
  type NodeFederation,
  startTestFederation,
  startTestNodes,
} from '../testing/test-federation.js';
import { RESTORE, startUpload } from '../testing/upload-share-file.js';
import { backUpNode } from './back-up-node.js';

const PASSPHRASE = 'nine herons over the old mill';
const password = 'correct horse battery';

describeOnBothEngines('when a share file is uploaded', (databases) => {
  let federation: NodeFederation;
  let plain: Buffer;
  let encrypted: Buffer;
  let machine: NodeFederation | undefined;
  let node: FederationNode;
  let code: string;
  let databaseUrl: string | undefined;

  beforeAll(async () => {
    federation = await startTestFederation(3);
    const first = federation.nodes[0]!;
    await first.admin('POST', '/operators', { name: 'ann', role: 'admin', password });
    const { file } = await backUpNode(await loadConfig(first.place), `${first.folder}.wkshare`, null);
    plain = await readFile(file);
    const chunks: Uint8Array[] = [];
    const whole = (async function* () {
      yield plain;
    })();
    for await (const chunk of encryptShareFile(whole, PASSPHRASE, 10)) chunks.push(chunk);
    encrypted = Buffer.concat(chunks);
    await first.stop();
  });
  afterEach(() => machine?.stop());
  afterAll(() => federation.stop());

  async function startFresh(): Promise<void> {
    const location = await databases.createEmpty();
    databaseUrl = location.provider === 'postgresql' ? location.url : undefined;
    machine = await startTestNodes(1, () => (databaseUrl === undefined ? {} : { databaseUrl }));
    node = machine.nodes[0]!;
    ({ code } = await node.admin('POST', '/setup/code'));
  }
  const setup = async () => (await node.call('admin', 'GET', '/admin/v1/setup')).body;
  const upload = async (file: Buffer, passphrase: string | null) => {
    const started = await startUpload(node, code, file, passphrase);
    await started.put(0);
    return (await started.outcome()).body;
  };
  /** Sends all but the last byte, so that the restore waits with its transaction open. */
  const interrupt = async () => {
    const started = await startUpload(node, code, plain, null);
    await started.put(0, plain.length - 1);
    await eventually(async () => (await setup()).code === 'RESTORE_RUNNING');
    return started;
  };

  it('stays fresh after every failure, then becomes the guardian and is acknowledged', async () => {
    await startFresh();
    const rootKey = await readFile(join(node.folder, 'root.key'));
    const { card } = await node.admin('GET', '/card');
    const altered = Buffer.from(plain.toString().replace('"ann"', '"eve"'));
    for (const [file, passphrase, expected] of [
      [encrypted, 'another passphrase', 'PASSPHRASE_WRONG'],
      [encrypted, null, 'PASSPHRASE_MISSING'],
      [Buffer.from('%PDF-1.7'), null, 'SHARE_FILE_UNKNOWN'],
      [Buffer.alloc(0), null, 'SHARE_FILE_TRUNCATED'],
      [plain.subarray(0, -200), null, 'SHARE_FILE_TRUNCATED'],
      [altered, null, 'SHARE_FILE_ALTERED'],
    ] as const) {
      expect(await upload(file, passphrase)).toMatchObject({ status: 422, code: expected });
      expect(await setup()).toMatchObject({ needsOperator: true, canRestore: true });
    }
    expect(await readFile(join(node.folder, 'root.key'))).toEqual(rootKey);
    expect(await readdir(node.folder)).not.toContain('root.key.next');
    expect((await node.admin('GET', '/card')).card).toBe(card);

    const started = await startUpload(node, code, encrypted, PASSPHRASE);
    for (const offset of [0, 0]) expect((await started.put(offset, 1000)).status).toBe(200);
    await started.put(1000);
    const { result } = (await started.outcome()).body;
    expect(result).toMatchObject({ header: { guardian: 'Guardian 1', place: { index: 1 } }, damaged: 0 });
    expect(await setup()).toMatchObject({ needsOperator: false, canRestore: false });
    const login = await node.call('admin', 'POST', '/admin/v1/login', { body: { name: 'ann', password } });
    expect(login.status).toBe(200);
    await eventually(() => isActing(node));
    for (const secret of [PASSPHRASE, code, started.token]) expect(node.lines.join('')).not.toContain(secret);
    await node.stop();
    await node.start();
    await eventually(() => isActing(node));
    const again = await backUpNode(await loadConfig(node.place), `${node.folder}.wkshare`, null);
    expect(again.header.place).toMatchObject({ index: 1, generation: 2 });
  });

  it('checks the token before it reads a body', async () => {
    await startFresh();
    const started = await startUpload(node, code, plain, null);
    const codeOf = async (method: string, token?: string) =>
      (await node.call('admin', method, RESTORE, { raw: 'not JSON', ...(token && { token }) })).body.code;
    for (const token of [undefined, 'AAAA-AAAA-AAAA-AAAA', started.token])
      expect(await codeOf('POST', token)).toBe('SETUP_REFUSED');
    for (const method of ['PUT', 'GET', 'DELETE'])
      for (const token of [undefined, code]) expect(await codeOf(method, token)).toBe('RESTORE_NOT_FOUND');
    await expect(startUpload(node, code, plain, null)).rejects.toThrow('RESTORE_RUNNING');
  });

  it('throws RESTORE_NOT_FRESH for a guardian without operators, and if an operator is created meanwhile', async () => {
    const guardian = federation.nodes[1]!;
    const valid = (await guardian.admin('POST', '/setup/code')).code;
    await expect(startUpload(guardian, valid, plain, null)).rejects.toThrow('RESTORE_NOT_FRESH');
    await startFresh();
    const started = await startUpload(node, code, plain, null);
    await node.admin('POST', '/operators', { name: 'bob', role: 'admin', password });
    await started.put(0);
    expect((await started.outcome()).body.code).toBe('RESTORE_NOT_FRESH');
    expect((await node.admin('GET', '/operators')).operators).toMatchObject([{ name: 'bob' }]);
  });

  it('rolls back when the node stops or the upload is cancelled, and stays unsealed', async () => {
    await startFresh();
    await interrupt();
    expect((await node.call('public', 'GET', '/health/live')).status).toBe(200);
    expect((await node.call('public', 'GET', '/health/ready')).status).toBe(503);
    await node.stop();
    await node.start();
    const { change } = await node.admin('POST', '/key-source', {
      present: [],
      next: { kind: 'passphrase', passphrase: PASSPHRASE },
    });
    await node.admin('POST', '/key-source/verify', { nonce: change.nonce, secret: PASSPHRASE });
    const started = await interrupt();
    await started.cancel();
    expect((await started.put(plain.length - 1)).body.code).toBe('RESTORE_CANCELLED');
    expect(await setup()).toMatchObject({ canRestore: true });
    expect((await node.admin('GET', '/key-source')).kind).toBe('passphrase');
  });

  it('ends an upload when the console replaces its setup code, before and during the import', async () => {
    await startFresh();
    for (const begin of [() => startUpload(node, code, plain, null), interrupt]) {
      const started = await begin();
      await node.call('admin', 'POST', '/admin/v1/setup/code');
      expect((await node.call('admin', 'GET', RESTORE, { token: started.token })).body.result).toBeNull();
      ({ code } = await node.admin('POST', '/setup/code'));
      expect((await started.put(0)).body).toMatchObject({
        code: 'RESTORE_CANCELLED',
        detail: expect.stringContaining('replaced'),
      });
      expect(await setup()).toMatchObject({ canRestore: true });
    }
  });

  if (databases.provider === 'postgresql')
    it('throws ALREADY_RUNNING while another process uses the database', async () => {
      await startFresh();
      const other = await databases.open({ provider: 'postgresql', url: databaseUrl! });
      await other.write((tx) => tx.execute('SELECT 1'));
      expect((await upload(plain, null)).code).toBe('ALREADY_RUNNING');
      expect(await setup()).toMatchObject({ canRestore: true });
    });
});
