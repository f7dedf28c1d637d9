// @tier full
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { findFreePort } from '@wardkeep/testing/free-ports';
import { describeOnPostgres } from '@wardkeep/testing/describe-postgres';
import { type PostgresServer, sharePostgres } from '@wardkeep/testing/postgres';
import { loadConfig } from '../platform/config/node-config.js';
import { openDatabase } from '../platform/database/open-database.js';
import {
  eventually,
  FederationNode,
  isActing,
  type NodeFederation,
  startFederationWithHome,
} from '../testing/test-federation.js';
import { backUpNode } from './back-up-node.js';
import { restoreNode } from './restore-node.js';

describeOnPostgres('when a guardian is restored to another engine', () => {
  let server: PostgresServer;
  let federation: NodeFederation;
  let present: FederationNode;

  beforeAll(async () => {
    server = await sharePostgres();
    federation = await startFederationWithHome(3);
    present = federation.nodes[0]!;
  });
  afterAll(async () => {
    await present?.stop();
    await federation?.stop();
    await server.stop();
  });

  /** Moves the guardian to a new machine, where it makes an invite. */
  const moveTo = async (name: string, databaseUrl?: string): Promise<string[]> => {
    const folder = join(federation.nodes[0]!.folder, '..', name);
    await mkdir(folder);
    const { file } = await backUpNode(await loadConfig(present.place), join(folder, 'share'), null);
    await present.stop();
    const port = await findFreePort();
    const host = '127.0.0.1';
    const node = { publicUrl: `http://${host}:${port}`, public: { host, port }, admin: { host, port: 0 } };
    const options = { folder, databaseUrl };
    await restoreNode({ options, file, passphrase: null, node, replace: null, isCheck: false });
    present = new FederationNode(folder, port, databaseUrl === undefined ? {} : { databaseUrl });
    await present.start();
    await eventually(() => isActing(present));
    await present.admin('POST', '/invites', { label: name });
    const { invites } = await present.admin('GET', '/invites');
    return invites.map(({ label }: { label: string }) => label).sort();
  };

  it('keeps its data when moved to PostgreSQL and back to SQLite', async () => {
    expect(await moveTo('on postgresql', await server.createDatabase('moved'))).toEqual(['on postgresql']);
    expect(await moveTo('on sqlite again')).toEqual(['on postgresql', 'on sqlite again']);
  });

  it('leaves a newer PostgreSQL database as it is, and restores into an empty one as the error advises', async () => {
    const folder = join(present.folder, '..', 'newer');
    const { file } = await backUpNode(await loadConfig(present.place), `${folder}.share`, null);
    const listener = { host: '127.0.0.1', port: 0 };
    const node = { publicUrl: 'http://127.0.0.1:1', public: listener, admin: listener };
    const request = { file, passphrase: null, node, replace: 'Guardian 1', isCheck: false };
    const restoreInto = (databaseUrl: string) => restoreNode({ ...request, options: { folder, databaseUrl } });
    const url = await server.createDatabase('newer');
    await restoreInto(url);
    const database = await openDatabase({ provider: 'postgresql', url });
    await database.write((tx) => tx.execute("UPDATE _prisma_migrations SET migration_name = '9' || migration_name"));
    await database.close();
    const message = expect.stringContaining('create an empty database');
    await expect(restoreInto(url)).rejects.toMatchObject({ code: 'DATABASE_NEWER', message });
    expect(await restoreInto(await server.createDatabase('empty'))).toMatchObject({ folder, oldDatabase: null });
  });
});
