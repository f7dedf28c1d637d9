// @tier full
import { createHash } from 'node:crypto';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { afterAll, afterEach, beforeAll, beforeEach, expect, it } from '@jest/globals';
import { ageRecipientOf, encodeBase64url, encryptAgeTo, systemRng } from '@wardkeep/crypto/internal';
import { createRescueSheet, type RescueSheet, unwrapShareFileKey } from '@wardkeep/protocol/internal';
import { listShareFiles } from '../modules/share-files/upload/restore-choices.js';
import { loadConfig } from '../platform/config/node-config.js';
import { countRows, Database } from '../platform/database/index.js';
import { SettingsRepository } from '../platform/settings/settings.repository.js';
import { describeOnBothEngines } from '../testing/databases.js';
import { type FederationNode, type NodeFederation, startTestNodes } from '../testing/test-federation.js';
import { startUpload } from '../testing/upload-share-file.js';
import { backUpNode } from './back-up-node.js';

const password = 'correct horse battery';

describeOnBothEngines('when a copy is restored with its rescue sheet', (databases) => {
  let [old, machine]: NodeFederation[] = [];
  let node: FederationNode;
  let sheet: RescueSheet;
  let [plain, recipient, code] = ['', '', ''];

  beforeAll(async () => {
    old = await startTestNodes(1);
    const lost = old.nodes[0]!;
    for (const name of ['ann', 'bob', 'cid', 'gone'])
      await lost.admin('POST', '/operators', { name, role: 'admin', password });
    await lost.admin('POST', '/operators/gone/disable', {});
    const { fingerprint } = await lost.admin('GET', '/copies');
    sheet = createRescueSheet({ fingerprint, guardian: null, storage: null, now: 0 }, systemRng);
    recipient = await ageRecipientOf(sheet.identity);
    const { file } = await backUpNode(await loadConfig(lost.place), `${lost.folder}.wkshare`, null);
    plain = await readFile(file, 'utf8');
  });
  beforeEach(async () => {
    const location = await databases.createEmpty();
    machine = await startTestNodes(1, () => (location.provider === 'postgresql' ? { databaseUrl: location.url } : {}));
    node = machine.nodes[0]!;
    ({ code } = await node.admin('POST', '/setup/code'));
  });
  afterEach(() => machine?.stop());
  afterAll(() => old?.stop());

  const encrypt = (text: string) => buffer(encryptAgeTo(Readable.from([Buffer.from(text)]), recipient));
  async function restore(text: string) {
    const file = await encrypt(text);
    const fileKey = encodeBase64url((await unwrapShareFileKey(file, sheet.identity)).reveal());
    const started = await startUpload(node, code, file, null, { fileKey, recipient, fingerprint: sheet.fingerprint });
    await started.put(0);
    const { body } = await started.outcome();
    expect(node.lines.join('')).not.toContain(fileKey);
    return body;
  }
  /** The file with further rows, and a last line that fits them. */
  function withRows(...added: [table: string, row: Record<string, string | number>][]): string {
    const lines = plain.trimEnd().split('\n');
    const rows = JSON.parse(lines.pop()!).rows + added.length;
    for (const [table, row] of added) {
      const columns = Object.fromEntries(
        Object.keys(row).map((name) => [name, name === 'public_key' ? 'blob' : 'text']),
      );
      lines.push(JSON.stringify({ table, columns }), JSON.stringify(Object.values(row)));
    }
    const text = `${lines.join('\n')}\n`;
    return `${text}${JSON.stringify({ rows, digest: createHash('sha256').update(text).digest('base64url') })}\n`;
  }
  const setup = async () => (await node.call('admin', 'GET', '/admin/v1/setup')).body;
  const post = (path: string, body: object) => node.call('admin', 'POST', `/admin/v1${path}`, { body });
  const logsIn = async (name: string, typed = password) =>
    (await post('/login', { name, password: typed })).status === 200;
  const confirm = async (...enable: string[]) =>
    (await node.call('console', 'POST', '/admin/v1/restore-review', { body: { enable } })).status;

  it('lets in only the holder of the setup code, and then the accounts that she confirms', async () => {
    const passkey = { id: 'a', operator_name: 'ann', label: 'phone', public_key: 'AAAA', counter: 0, created_at: 0 };
    expect(await restore(withRows(['passkeys', passkey]))).toMatchObject({ result: { damaged: 0 } });
    expect(await setup()).toMatchObject({ needsOperator: true, isRestored: true, canRestore: false });
    expect(await logsIn('ann')).toBe(false);
    const account = { name: 'ann', password: 'a password for the new machine' };
    expect((await post('/setup', { ...account, code: 'AAAA-AAAA-AAAA-AAAA' })).body.code).toBe('SETUP_REFUSED');
    expect((await post('/setup', { ...account, code })).body).toEqual({ name: 'ann', role: 'admin' });
    expect((await post('/setup', { ...account, code })).body.code).toBe('SETUP_DONE');
    expect([await logsIn('ann', account.password), await logsIn('ann')]).toEqual([true, false]);
    expect(await node.admin('GET', '/operators/ann/passkeys')).toEqual({ passkeys: [] });

    expect(await confirm('bob', 'gone')).toBe(404);
    expect((await node.admin('GET', '/restore-review')).review.accounts).toMatchObject([
      { name: 'bob' },
      { name: 'cid' },
    ]);
    expect([await confirm('bob'), await confirm('cid')]).toEqual([204, 404]);
    expect([await logsIn('bob'), await logsIn('cid')]).toEqual([true, false]);
    expect(await node.admin('GET', '/restore-review')).toEqual({ review: null });
  });

  it('takes no recipient, storage, schedule, setup code or table from it that could give the key away', async () => {
    const dropped = ['copies/storage', 'share-schedule', 'setup-code/bob'] as const;
    const rows = [...dropped, 'copies/sheet'].map((key): Parameters<typeof withRows>[0] => [
      'settings',
      { key, value: '{}' },
    ]);
    const challenge = { id: 'a', purpose: 'used', challenge: '', expires_at: 2 ** 50 };
    expect(await restore(withRows(...rows, ['passkey_challenges', challenge]))).toMatchObject({
      result: { damaged: 0 },
    });
    const settings = node.get(SettingsRepository);
    expect(await settings.findEach(dropped)).toEqual([null, null, null]);
    expect(await settings.find('copies/sheet')).toContain(recipient);
    expect(await node.get(Database).scalar(countRows('passkey_challenges'))).toBe(0);
    expect((await node.admin('GET', '/restore-review')).review.hadSchedule).toBe(true);
  });

  it("changes nothing if it has another root key, or names the engine's own tables", async () => {
    const { card } = await node.admin('GET', '/card');
    expect((await restore(plain.replace(/(?<="rootKey":")[^"]+/, 'A'.repeat(43)))).code).toBe('SHARE_FILE_FORGED');
    expect((await restore(withRows(['sqlite_sequence', { name: 'a', seq: 1 }]))).code).toBe('SHARE_FILE_ALTERED');
    expect(await setup()).toMatchObject({ canRestore: true });
    expect((await node.admin('GET', '/card')).card).toBe(card);
  });

  it('offers the header of a copy on the machine, and no byte of another file', async () => {
    const folder = join(node.folder, 'found');
    await mkdir(folder);
    await writeFile(join(folder, 'copy.wkshare'), await encrypt(plain));
    await writeFile(join(folder, 'plain.wkshare'), plain);
    const offered = (await listShareFiles(folder)).filter((file) => 'ageHeader' in file);
    expect(offered).toMatchObject([{ name: 'copy.wkshare' }]);
    expect(await unwrapShareFileKey(Buffer.from(offered[0]!.ageHeader!, 'base64url'), sheet.identity)).toHaveLength(16);
  });
});
