// @tier full
import { existsSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { describeOnPostgres } from '@wardkeep/testing/describe-postgres';
import { type PostgresServer, sharePostgres } from '@wardkeep/testing/postgres';
import { backUpNode } from '../../../node/back-up-node.js';
import { restoreNode } from '../../../node/restore-node.js';
import { loadConfig } from '../../../platform/config/node-config.js';
import { connectForMigration } from '../../../platform/database/migration-connection.js';
import { FederationNode, type NodeFederation, startTestFederation } from '../../../testing/test-federation.js';
import { findCause, survivalOf } from './survival.fixture.js';

const shownAt = async (node: FederationNode) => (await survivalOf(node)).newerFiles;
const consent = async (node: FederationNode, listId: string) =>
  (await node.call('console', 'POST', '/admin/v1/survival/delete-newer-files', { body: { listId } })).body.code;

/** Stops a node, spoils its database, and restores its share file. */
async function restore(node: FederationNode, spoil: () => Promise<unknown>, databaseUrl?: string) {
  const { file } = await backUpNode(await loadConfig(node.place), `${node.folder}.share`, null);
  await node.stop();
  await spoil();
  const options = { folder: node.folder, databaseUrl };
  return restoreNode({ options, file, passphrase: null, node: {}, replace: 'Guardian 1', isCheck: false });
}

describe('when a restore has moved a SQLite database aside', () => {
  let federation: NodeFederation;
  beforeAll(async () => {
    federation = await startTestFederation(3);
  });
  afterAll(() => federation.stop());

  it('raises an alert, and deletes that folder on consent to the list that names it', async () => {
    const node = federation.nodes[0]!;
    const { oldDatabase } = await restore(node, () =>
      writeFile(join(node.folder, 'guardian.db'), 'damaged'.repeat(999)),
    );
    const unrelated = join(node.folder, 'old-database-notes-of-mine');
    await mkdir(unrelated);
    await node.start();
    const shown = (await shownAt(node))!;
    expect(shown.databases).toEqual([{ provider: 'sqlite', name: oldDatabase }]);
    expect(await findCause(node, 'newer-share-files')).toBeDefined();

    const another = join(node.folder, 'old-database-a1B2c3');
    await mkdir(another);
    expect(await consent(node, shown.listId)).toBe('NEWER_FILES_CHANGED');
    expect(await consent(node, (await shownAt(node))!.listId)).toBeUndefined();
    expect([oldDatabase!, another, unrelated].map(existsSync)).toEqual([false, false, true]);
    expect(await shownAt(node)).toBeNull();
  });
});

describeOnPostgres('when a restore has left a PostgreSQL database behind', () => {
  let server: PostgresServer;
  let federation: NodeFederation;
  let restored: FederationNode | undefined;
  const urls: string[] = [];
  beforeAll(async () => {
    server = await sharePostgres();
    for (const name of ['former', 'neighbour', 'present']) urls.push(await server.createDatabase(name));
    federation = await startTestFederation(3, (at) => (at < 2 ? { databaseUrl: urls[at]! } : {}));
  });
  afterAll(async () => {
    await restored?.stop();
    await federation.stop();
    await server.stop();
  });

  it('lists only this guardian’s, and drops only its tables, once nothing uses it', async () => {
    const [node, [url = '', , present = '']] = [federation.nodes[0]!, urls];
    const connect = () => connectForMigration({ provider: 'postgresql', url }, 'write');
    const session = await connect();
    await restore(node, () => session.execute('CREATE TABLE of_another_program (id integer)'), present);
    restored = new FederationNode(node.folder, node.port, { databaseUrl: present });
    await restored.start();
    const { databases, listId } = (await shownAt(restored))!;
    expect(databases).toEqual([{ provider: 'postgresql', name: new URL(url).pathname.slice(1) }]);
    expect(await consent(restored, listId)).toBe('OLD_FILES_REMAIN');
    await session.close();

    expect(await consent(restored, listId)).toBeUndefined();
    const after = await connect();
    const sql = "SELECT tablename::text AS name FROM pg_tables WHERE schemaname = 'public'";
    expect(await after.query(sql, { name: 'text' }).finally(() => after.close())).toEqual([
      { name: 'of_another_program' },
    ]);
    expect(await shownAt(restored)).toBeNull();
  });
});
