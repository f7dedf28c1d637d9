// @tier ci
import { execFile } from 'node:child_process';
import {
  cpSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { cryptoReady } from '@wardkeep/crypto';
import { isPostgresTested } from '@wardkeep/testing/postgres';
import { ROOT } from '#scripts/processes.mjs';
import { queryNode } from '../faults/corrupt-guardian.js';
import { type GuardianNode, waitFor } from '../e2e/harness/index.js';
import { FrozenFederation } from './frozen-federation.js';
import { Cli, guardianOf, readSecrets } from './programs.js';
import { listReleases } from './release-set.js';

jest.setTimeout(300_000);

const MIGRATION = '90000101000000_shout';
const [BEFORE, AFTER] = ['for the village', 'FOR THE VILLAGE'];

/** Makes a release that is this build plus one migration, which rewrites the labels of invites. */
function makeLaterRelease(folder: string): string {
  for (const path of [
    'package.json',
    'prisma',
    ...['guardian', 'cli'].flatMap((app) => [`apps/${app}/package.json`, `apps/${app}/dist/bundle`]),
  ])
    cpSync(join(ROOT, path), join(folder, path), { recursive: true, verbatimSymlinks: true });
  symlinkSync(join(ROOT, 'node_modules'), join(folder, 'node_modules'));
  for (const provider of ['sqlite', 'postgresql']) {
    const migration = join(folder, 'prisma', provider, 'migrations', MIGRATION);
    mkdirSync(migration);
    writeFileSync(join(migration, 'migration.sql'), 'UPDATE "invites" SET "label" = upper("label");\n');
  }
  return folder;
}

const labelOn = async (node: GuardianNode): Promise<unknown> =>
  (await queryNode(node, 'SELECT label FROM invites', []))[0]?.label;
const snapshotsOf = (node: GuardianNode): string[] =>
  readdirSync(node.folder).filter((name) => name.includes('.before-'));

describe('a later release with a new migration', () => {
  let frozen: FrozenFederation;
  let later: string;
  let cli: Cli;
  let node: GuardianNode;
  /** Written by the later release. */
  let laterShare: string;

  const migrate = () => promisify(execFile)(process.execPath, [guardianOf(later), 'migrate', '--dir', node.folder]);
  const backUp = async (): Promise<{ file: string; header: { schema: string } }> =>
    cli.run('guardian', 'backup', '--dir', node.folder, '--out', cli.newPath(), '--unencrypted');

  beforeAll(async () => {
    await cryptoReady();
    frozen = await FrozenFederation.unpack(listReleases()[0]!);
    later = makeLaterRelease(frozen.world.path('later'));
    cli = frozen.cliOf(later);
    node = frozen.at(1);
  });
  afterAll(() => frozen?.close());

  it('backs up a stopped older node at the new schema, without migrating it', async () => {
    const { file, header } = await backUp();
    laterShare = file;
    expect(header.schema).toBe(MIGRATION);
    expect(readFileSync(file, 'utf8')).toContain(AFTER);
    expect(await labelOn(node)).toBe(BEFORE);
    expect(snapshotsOf(node)).toEqual([]);
  });

  it('writes share files that this release rejects with SHARE_FILE_NEWER', async () => {
    const result = await frozen.cli.attempt('guardian', 'restore', laterShare, '--check', '--unencrypted');
    expect(result).toMatchObject({ code: 'SHARE_FILE_NEWER', message: expect.stringContaining(MIGRATION) });
  });

  it('checks older share files, and recovers from them together with its own', async () => {
    const checked = await cli.run('guardian', 'restore', frozen.shareFile(2), '--check', '--unencrypted');
    expect(checked).toMatchObject({ versions: 4, damaged: 0 });
    const { identity, memorable, secrets } = frozen.set.renewed;
    const shares = ['--share', laterShare, frozen.shareFile(2), frozen.shareFile(3)];
    const who = ['--identity-file', cli.file(identity), '--memorable-file', cli.file(memorable)];
    const { backups } = await cli.run('emergency', 'recover', ...shares, ...who, '--out', cli.newPath());
    expect(readSecrets(backups[0].secrets)).toEqual(secrets);
  });

  it('does not migrate under a running older node, and has that node write the share file', async () => {
    await node.start();
    await expect(migrate()).rejects.toMatchObject({ stderr: expect.stringContaining('ALREADY_RUNNING') });
    expect(readFileSync((await backUp()).file, 'utf8')).toContain(BEFORE);
    await node.stop();
  });

  it('migrates at start, logs it, and leaves a snapshot with which this release starts again', async () => {
    const [database, snapshot] = [
      join(node.folder, 'guardian.db'),
      join(node.folder, `guardian.db.before-${MIGRATION}`),
    ];
    node.plan = { ...node.plan, program: guardianOf(later) };
    await node.start();
    await node.stop();
    expect(await labelOn(node)).toBe(AFTER);
    expect(node.readLog()).toContain(`"migration":"${MIGRATION}","msg":"migration applied"`);
    expect(statSync(snapshot).mode & 0o777).toBe(0o600);

    node.plan = { ...node.plan, program: undefined };
    await expect(node.start()).rejects.toThrow('DATABASE_NEWER');
    for (const suffix of ['-wal', '-shm']) rmSync(database + suffix, { force: true });
    renameSync(snapshot, database);
    await node.start();
    expect(await labelOn(node)).toBe(BEFORE);
    expect(await node.get('/admin/v1/federation')).toMatchObject({ acting: false });
    await node.stop();
  });

  it('restores an older share file over an older node, through the migration, and deletes snapshots', async () => {
    writeFileSync(join(node.folder, 'guardian.db.before-00000000000001_earlier'), '');
    await cli.run('guardian', 'restore', frozen.shareFile(1), '--dir', node.folder, ...frozen.passphraseOptions(1));
    expect(await labelOn(node)).toBe(AFTER);
    expect(snapshotsOf(node)).toEqual([]);
  });

  it('has its database moved aside when this release restores over it with --replace', async () => {
    const restore = ['guardian', 'restore', frozen.shareFile(1), '--dir', node.folder, ...frozen.passphraseOptions(1)];
    const { oldDatabase } = await frozen.cli.run(...restore, '--replace', node.name);
    expect(readFileSync(join(oldDatabase, 'guardian.db'), 'latin1')).toContain(MIGRATION);
    expect(await labelOn(node)).toBe(BEFORE);
  });

  it('deletes an expired snapshot while the node is sealed', async () => {
    node = frozen.at(2);
    expect((await migrate()).stdout).toContain('migration applied');
    const [snapshot = ''] = snapshotsOf(node);
    const eightDaysAgo = new Date(frozen.set.frozenAt - 8 * 86_400_000);
    utimesSync(join(node.folder, snapshot), eightDaysAgo, eightDaysAgo);
    node.plan = { ...node.plan, program: guardianOf(later) };
    await node.start();
    await waitFor('the snapshot to expire', () => node.readLog().includes('expired database snapshot deleted'));
    expect(snapshotsOf(node)).toEqual([]);
  });

  (isPostgresTested() ? it : it.skip)(
    'backs up an older postgresql database unchanged, and restores over it',
    async () => {
      node = frozen.at(3);
      await frozen.loadDump(3);
      cli = new Cli(later, frozen.world.path('postgresql-home'), { DATABASE_URL: node.plan.databaseUrl! });
      const migrations = async () =>
        (await queryNode(node, 'SELECT migration_name FROM _prisma_migrations', [])).map((row) => row.migration_name);
      expect((await backUp()).header.schema).toBe(MIGRATION);
      expect(await migrations()).not.toContain(MIGRATION);
      const replace = ['--dir', node.folder, '--replace', node.name, ...frozen.passphraseOptions(1)];
      await cli.run('guardian', 'restore', frozen.shareFile(1), ...replace);
      expect(await labelOn(node)).toBe(AFTER);
    },
  );
});
