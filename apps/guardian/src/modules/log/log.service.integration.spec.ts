// @tier ci
import { expect, it, jest } from '@jest/globals';
import { Logger } from '@nestjs/common';
import { SecretBytes, systemRng } from '@wardkeep/crypto/internal';
import { buildFederation, sampleStatements } from '@wardkeep/testing';
import { SystemClock } from '../../platform/clock/clock.js';
import type { Database } from '../../platform/database/index.js';
import { Keystore } from '../../platform/keystore/keystore.js';
import { RootKey } from '../../platform/keystore/root-key.js';
import { TaskRegistry } from '../../platform/tasks/task-registry.js';
import { type Databases, describeOnBothEngines } from '../../testing/databases.js';
import { logFor } from '../../testing/log-for.js';
import { EquivocationRepository } from '../statements/equivocation.repository.js';
import type { StatementOrigin } from '../statements/statement-handler.js';
import { StatementRepository } from '../statements/statement.repository.js';
import { StatementStoreService } from '../statements/statement-store.service.js';

const federation = buildFederation({ guardians: 3 });
const clock = new SystemClock();
const root = new RootKey(SecretBytes.from(new Uint8Array(32).fill(5)));
const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

/** One process of a node: its log, and the notifications that its listeners received. */
async function processOn(db: Database) {
  const keystore = new Keystore(root, db, systemRng);
  await keystore.refresh();
  const store = new StatementStoreService(clock, new StatementRepository(), new EquivocationRepository());
  const tasks = new TaskRegistry();
  const log = logFor(db, clock, keystore, store, tasks);
  const told: unknown[] = [];
  log.onAppended((haste, size) => told.push([haste, size]));
  const record = (origin: StatementOrigin, urgent = false, type: 'vote' | 'reshare-check' = 'vote') => {
    const statement = sampleStatements(federation)[type];
    return db.write((tx) => store.record(tx, [{ statement, shared: true, urgent, origin }]));
  };
  /** Waits for that many notifications, bounded only by the test's timeout. */
  const awaitNotifications = async (times: number): Promise<unknown[]> => {
    while (told.length < times) await sleep(20);
    return told.slice(-1);
  };
  return { tasks, log, told, awaitNotifications, record };
}

async function opened(databases: Databases): Promise<Database> {
  const db = await databases.open();
  await db.write((tx) => new Keystore(root, db, systemRng).createEpochKeys(tx, 1, clock.now()));
  return db;
}

describeOnBothEngines('log', (databases) => {
  it("delays only other guardians' checks of dealings, and no statement beside them", async () => {
    const { awaitNotifications, record } = await processOn(await opened(databases));
    await record('peer/2', false, 'reshare-check');
    expect(await awaitNotifications(1)).toEqual([['bulk', 1]]);
    await Promise.all([record('peer/2'), record('peer/2', false, 'reshare-check')]);
    expect(await awaitNotifications(2)).toEqual([['relayed', 3]]);
    await record('self', false, 'reshare-check');
    expect(await awaitNotifications(3)).toEqual([['soon', 4]]);
  });

  it('batches appends, and reports the highest urgency in each batch', async () => {
    const { told, awaitNotifications, record } = await processOn(await opened(databases));
    await record('peer/2');
    await record('peer/3');
    expect(told).toEqual([]);
    expect(await awaitNotifications(1)).toEqual([['relayed', 2]]);
    await record('peer/2');
    await record('client');
    expect(await awaitNotifications(2)).toEqual([['soon', 4]]);
    await record('peer/2');
    await record('console', true);
    expect(await awaitNotifications(3)).toEqual([['at-once', 6]]);
  });

  it('does not treat its own pending statements as orphaned', async () => {
    const { log, awaitNotifications, record } = await processOn(await opened(databases));
    await record('peer/2');
    await log.appendOrphaned();
    expect(await awaitNotifications(1)).toEqual([['relayed', 1]]);
  });

  it('keeps the urgency when the first append fails', async () => {
    Logger.overrideLogger(false);
    const db = await opened(databases);
    const { told, awaitNotifications, record } = await processOn(db);
    const write = db.write.bind(db);
    jest.spyOn(db, 'write').mockImplementationOnce(write).mockRejectedValueOnce(new Error('disk is full'));
    await record('console', true);
    expect(told).toEqual([]);
    expect(await awaitNotifications(1)).toEqual([['at-once', 1]]);
  });

  it('appends statements that a stopped process recorded but did not append', async () => {
    const db = await opened(databases);
    const [dying, living] = [await processOn(db), await processOn(db)];
    await dying.tasks.beforeApplicationShutdown();
    await dying.record('client');
    await living.log.appendOrphaned();
    expect(await living.awaitNotifications(1)).toEqual([['soon', 1]]);
    expect([dying.told, await living.log.size()]).toEqual([[], 1]);
  });
});
