import type { Clock } from '../platform/clock/clock.js';
import type { Database } from '../platform/database/index.js';
import type { Keystore } from '../platform/keystore/keystore.js';
import { TaskRegistry } from '../platform/tasks/task-registry.js';
import { LogRepository } from '../modules/log/log.repository.js';
import { LogService } from '../modules/log/log.service.js';
import { EquivocationRepository } from '../modules/statements/equivocation.repository.js';
import { StatementStoreService } from '../modules/statements/statement-store.service.js';
import { StatementRepository } from '../modules/statements/statement.repository.js';

/** Builds a log service without Nest. Closing the database stops the log first. */
export function logFor(
  db: Database,
  clock: Clock,
  keystore: Keystore,
  store = new StatementStoreService(clock, new StatementRepository(), new EquivocationRepository()),
  tasks = new TaskRegistry(),
): LogService {
  const log = new LogService(db, new LogRepository(db), new StatementRepository(), store, clock, keystore, tasks);
  const close = db.close.bind(db);
  db.close = async () => {
    await tasks.beforeApplicationShutdown();
    await close();
  };
  return log;
}
