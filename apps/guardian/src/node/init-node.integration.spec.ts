import { randomBytes } from 'node:crypto';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { systemRng } from '@wardkeep/crypto/internal';
import { describeDatabase } from '../platform/database/database-url.js';
import { describeOnBothEngines } from '../testing/databases.js';
import { initNode } from './init-node.js';

const file = {
  name: 'A',
  publicUrl: 'http://127.0.0.1:1',
  public: { host: '127.0.0.1', port: 0 },
  admin: { host: '127.0.0.1', port: 0 },
};

describeOnBothEngines('init', (databases) => {
  let parent: string;
  let options: { folder: string; databaseUrl: string | undefined; file: object };

  beforeEach(async () => {
    parent = await mkdtemp(join(tmpdir(), 'wardkeep-init-'));
    const location = await databases.createEmpty();
    const databaseUrl = location.provider === 'postgresql' ? location.url : undefined;
    options = { folder: join(parent, 'node'), databaseUrl, file };
  });
  afterEach(() => rm(parent, { recursive: true }));

  it('can be rerun after failing with tables or keys already created, and names its database', async () => {
    const brokenClock = {
      now: (): number => {
        throw new Error('interrupted');
      },
    };
    await expect(initNode(options, brokenClock, systemRng)).rejects.toThrow('interrupted');
    await initNode(options);
    await rm(join(options.folder, 'node.json'));
    const codes: string[] = [];
    const { database } = await initNode({ ...options, onSetupCode: (code) => codes.push(code) });
    expect(codes).toHaveLength(1);
    const url = options.databaseUrl === undefined ? null : new URL(options.databaseUrl);
    expect(describeDatabase(database)).toBe(
      url === null
        ? `SQLite file ${join(options.folder, 'guardian.db')}`
        : `PostgreSQL database ${url.pathname.slice(1)} on ${url.host}`,
    );
  });

  it('throws KEY_FILE_INVALID for an existing database, unless given its root key', async () => {
    await initNode(options);
    const [right, wrong] = [join(parent, 'right.key'), join(parent, 'wrong.key')];
    await writeFile(right, await readFile(join(options.folder, 'root.key')));
    await writeFile(wrong, randomBytes(32));
    for (const name of ['node.json', 'root.key']) await rm(join(options.folder, name));
    const rejected = { code: 'KEY_FILE_INVALID', message: expect.stringContaining('--root-key') };
    await expect(initNode(options)).rejects.toMatchObject(rejected);
    await expect(initNode({ ...options, rootKey: wrong })).rejects.toMatchObject(rejected);
    await expect(initNode({ ...options, rootKey: right })).resolves.toBeDefined();
  });
});
