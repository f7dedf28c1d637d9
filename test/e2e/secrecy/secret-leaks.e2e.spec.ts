// @tier ci
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import '@wardkeep/testing';
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { promisify } from 'node:util';
import { openNode } from '../../faults/corrupt-guardian.js';
import { encodingsOf, findSecrets, listFiles, readFolder, readProcess, type Place } from '../../faults/secret-scan.js';
import { replicatedInvite } from '../support/claims/index.js';
import { callConsole, waitFor, type RunningFederation } from '../harness/index.js';
import { identity, runLifecycle, memorable, provokeErrors, seed, type Lifecycle } from './index.js';
import { WARDKEEP } from '../support/wardkeep.js';

/** Where a secret belongs: a device keeps its own keys, a node its own root key. */
const isAllowedLocation = ({ name }: { readonly name: string }, place: Place): boolean => {
  const owner = /(phone|laptop|root key (\d))$/.exec(name);
  if (owner?.[2] !== undefined) return place.name.endsWith('/root.key');
  if (owner !== null) return place.name.includes(`/${String(owner[1])}/`);
  // The token goes to every guardian when the first backup is staged, and stays with the device that was given it.
  if (name.startsWith('invite')) return /\/phone\/|^request POST \/v1\/enrolments\/stage/.test(place.name);
  // A device keeps the name on the slip that it was given.
  if (name === 'identity' && place.name.includes('/phone/')) return true;
  // A claimant's device shows what guardians were sent.
  return ['lookup id', 'identity', 'contact'].includes(name) && place.name.includes('/laptop/');
};

describe("when nodes log at debug level through a backup's whole lifecycle", () => {
  let life: Lifecycle;
  let federation: RunningFederation;
  let problems: Place[];
  let shown: Place[];

  const folders = (): string[] => [
    ...federation.nodes.map(({ folder }) => folder),
    ...['phone', 'laptop'].map((name) => federation.world.path(name)),
  ];
  const readFiles = async (): Promise<Place[]> =>
    (await Promise.all([...folders(), federation.world.logs].map((folder) => readFolder(folder)))).flat();

  beforeAll(async () => {
    life = await runLifecycle();
    ({ federation } = life);
    problems = await provokeErrors(life);
    shown = (
      await Promise.all(federation.nodes.map((node, at) => readProcess(`guardian ${String(at + 1)}`, node.pid)))
    ).flat();
  }, 240_000);
  afterAll(() => federation?.close());

  it('has captured enough errors, traffic and secrets for the search to be meaningful', () => {
    const codes = new Set(problems.map(({ bytes }) => /"code":"(\w+)"/.exec(bytes.toString())?.[1]));
    expect([...codes]).toEqual(
      expect.arrayContaining([
        'BODY_INVALID',
        'BODY_TOO_LARGE',
        'CONTENT_TYPE_UNSUPPORTED',
        'FORBIDDEN',
        'IDENTITY_MISMATCH',
        'INTERNAL',
        'JSON_MALFORMED',
        'LOGIN_REFUSED',
        'NOT_FOUND',
        'SCRIPT_NOT_SUPPORTED',
        'UNAUTHENTICATED',
      ]),
    );
    const logs = federation.world.readLogs();
    expect(logs).toContain('"level":"debug"');
    expect(logs).toContain('request failed');
    expect(life.traffic.length).toBeGreaterThan(60);
    expect(life.secrets.length).toBeGreaterThan(50);
  });

  it('leaks no secret into logs, files, responses, URLs, arguments or environments', async () => {
    const places = [...(await readFiles()), ...life.traffic, ...problems, ...shown];
    expect(places.some(({ name }) => name.endsWith('guardian.db-wal'))).toBe(true);
    expect(findSecrets(places, life.secrets, isAllowedLocation)).toEqual([]);
  });

  it('keeps the root key of each guardian in its own folder', async () => {
    const rootKeys = life.secrets.filter(({ name }) => name.startsWith('root key'));
    const found = findSecrets(await readFiles(), rootKeys).map(({ secret, place }) => `${secret} ${place}`);
    expect(found).toEqual(federation.nodes.map(({ folder }, at) => `root key ${String(at + 1)} ${folder}/root.key`));
  });

  it('leaks no secret into files when every node is killed, restarted and stopped', async () => {
    await federation.killAll([1, 2, 3]);
    expect(findSecrets(await readFiles(), life.secrets, isAllowedLocation)).toEqual([]);
    await federation.startAll([1, 2, 3]);
    await Promise.all(federation.nodes.map((node) => node.stop()));
    expect(findSecrets(await readFiles(), life.secrets, isAllowedLocation)).toEqual([]);
    await federation.startAll([1, 2, 3]);
  });

  it('finds keys in the files where they belong (control for the search)', async () => {
    const found = findSecrets(await readFiles(), life.secrets);
    const names = new Set(found.map(({ secret }) => secret));
    for (const name of ['root key 1', 'owner key of phone', 'session key of laptop', 'blind of laptop', 'lookup id']) {
      expect(names).toContain(name);
    }
    expect(
      found.every(({ secret, place }) => isAllowedLocation({ name: secret }, { name: place, bytes: Buffer.alloc(0) })),
    ).toBe(true);
  });

  it('finds a secret planted in a log, a database or its journal, in every encoding', async () => {
    const copy = federation.world.path('planted');
    await federation.at(2).stop();
    await cp(federation.at(2).folder, copy, { recursive: true });
    await federation.startAll([2]);
    const { database } = await openNode(copy);
    const { value } = life.secrets.find(({ name }) => name === 'shard of guardian 2 after') ?? { value: '' };
    const hex = Buffer.from(value).toString('hex');
    await database.write(async (unit) => {
      await unit.execute('INSERT INTO settings (key, value) VALUES (?, ?)', ['planted', hex]);
    });
    const inJournal = findSecrets(await readFolder(copy), life.secrets, isAllowedLocation);
    expect(inJournal).toContainEqual({
      secret: 'shard of guardian 2 after',
      form: 'hex',
      place: `${copy}/guardian.db-wal`,
    });
    await database.close();
    appendFileSync(`${copy}/node.log`, `{"level":"debug","identity":"${Buffer.from(seed).toString('base64')}"}`);
    const found = findSecrets(await readFolder(copy), life.secrets, isAllowedLocation).map(
      ({ secret, form }) => `${secret}: ${form}`,
    );
    expect(found).toEqual(expect.arrayContaining(['seed: base64url at 0', 'shard of guardian 2 after: hex']));

    for (const secret of life.secrets) {
      for (const [form, bytes] of encodingsOf(secret.value)) {
        const noise = Buffer.from('noise');
        const planted = { name: 'planted', bytes: Buffer.concat([noise, bytes, noise]) };
        const finds = findSecrets([planted], [secret]);
        expect(finds.length === 0 ? `${secret.name} is not found as ${form}` : '').toBe('');
      }
    }
  });

  it('keeps files and sockets at 0600 and folders at 0700', async () => {
    const files = (await Promise.all(folders().map((folder) => listFiles(folder)))).flat();
    const wanted = { file: '600', folder: '700', socket: '600', other: 'none' };
    expect(files.filter(({ kind, mode }) => mode !== wanted[kind])).toEqual([]);
    const count = (kind: string): number => files.filter((file) => file.kind === kind).length;
    expect([count('socket'), count('folder') >= folders().length, count('file') > 12]).toEqual([3, true, true]);
  });

  it("leaks no secret into the CLI's arguments, environment or output, and stores only the owner's name", async () => {
    const folder = federation.world.path('cli');
    mkdirSync(folder, { mode: 0o700 });
    const file = (name: string, content: string): string => {
      writeFileSync(`${folder}/${name}`, content, { mode: 0o600 });
      return `${folder}/${name}`;
    };
    const { code } = await replicatedInvite(federation, { uses: 2 });
    const state = ['--state', `${folder}/state`];
    await promisify(execFile)(process.execPath, [WARDKEEP, 'join', code, ...state]);
    // The identity comes from standard input, so that the command cannot end before it has been inspected.
    const args = ['--identity-file', '-', '--secret-file', file('seed', seed)];
    const more = ['--memorable-file', file('memorable', memorable), ...state, '--json'];
    const child = spawn(process.execPath, [WARDKEEP, 'enrol', ...args, ...more], { stdio: 'pipe' });
    let said = '';
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk: Buffer) => (said += chunk.toString()));
    const ended = once(child, 'close');
    // For a moment after its start a process shows nothing.
    const seen = await waitFor('its arguments', async () => {
      const places = await readProcess('wardkeep enrol', child.pid ?? 0);
      return places.every(({ bytes }) => bytes.length > 0) && places;
    });
    child.stdin.end(JSON.stringify(identity));
    expect(await ended).toEqual([0, null]);
    expect(seen[0]?.bytes.toString()).toContain('--memorable-file');
    const kept = await readFolder(`${folder}/state`);
    const places = [...seen, ...kept, { name: 'output', bytes: Buffer.from(said) }];
    const found = findSecrets(
      places,
      life.secrets.filter(({ name }) => !name.startsWith('lookup')),
    );
    // The device state remembers whose item it is (docs/adr/devices.md).
    expect([...new Set(found.map(({ secret, place }) => `${secret} in ${place}`))]).toEqual([
      `identity in ${folder}/state/state.json`,
    ]);
  });

  it('restricts the console socket to its own user (mode 0600)', async () => {
    const socket = `${federation.at(1).folder}/node.sock`;
    expect(await callConsole(socket, 'GET', '/admin/v1/me')).toMatchObject({ name: 'console', role: 'admin' });
    const [own] = (await listFiles(federation.at(1).folder)).filter(({ kind }) => kind === 'socket');
    expect(own).toMatchObject({ path: socket, mode: '600' });
  });
});
