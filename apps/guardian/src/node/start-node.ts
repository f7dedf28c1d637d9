import type { INestApplication } from '@nestjs/common';
import { cryptoReady, type Rng, systemRng } from '@wardkeep/crypto/internal';
import { SOFTWARE_COMMIT, SOFTWARE_VERSION } from '../modules/membership/software-version.js';
import type { MetricsResources, NodeMetrics } from '../modules/monitoring/metrics/node-metrics.js';
import { type Clock, SystemClock } from '../platform/clock/clock.js';
import { FolderLock } from '../platform/config/folder-lock.js';
import type { NodeConfig } from '../platform/config/node-config.js';
import type { Database } from '../platform/database/index.js';
import { ensureMigrated, isEmptyDatabase, openDatabase } from '../platform/database/open-database.js';
import { startSnapshotExpiry } from '../platform/database/snapshot-expiry.js';
import { removePartialFiles } from '../platform/files/atomic-file.js';
import { withPrivateFiles } from '../platform/files/private-files.js';
import { ConnectionLimits } from '../platform/http/connection-limits.js';
import { Listeners, type Ports } from '../platform/http/listeners.js';
import { warnOfShedding } from '../platform/http/load-shedding.js';
import { RequestQueue } from '../platform/http/request-queue.js';
import { settleRootKey } from '../platform/keystore/next-root-key.js';
import { createLog, type Log } from '../platform/logging/logger.js';
import { StartError } from '../platform/start-error.js';
import { toStartError } from '../platform/system-fault.js';
import { RestorableNode } from './restorable-node.js';
import { keysMissing } from './sealable-node.js';

/** Dependencies that tests and the command line can replace. */
export type StartOverrides = {
  readonly clock?: Clock;
  readonly rng?: Rng;
  readonly log?: Log;
};

export type RunningNode = {
  /** The current application. It is replaced when the node is sealed, unsealed or restored. */
  readonly app: INestApplication;
  readonly ports: Ports & { readonly metrics?: number };
  /** The queue of the public listener. */
  readonly requests: RequestQueue;
  /** Reloads the TLS files and the reloadable settings of `node.json`. Bad files are logged and ignored. */
  reload(): Promise<void>;
  /** Stops accepting connections, finishes requests in progress and closes everything. */
  stop(): Promise<void>;
};

/**
 * Starts a node: lock, database, keys, application and listeners, in that order. It starts sealed if its key source
 * needs an operator.
 *
 * @throws StartError if the node cannot or must not run.
 */
export async function startNode(config: NodeConfig, overrides: StartOverrides = {}): Promise<RunningNode> {
  const log = overrides.log ?? createLog(config.file.logLevel);
  const { clock = new SystemClock(), rng = systemRng } = overrides;
  const lock = FolderLock.tryAcquire(config.folder);
  if (lock === null && config.database.provider === 'sqlite') {
    throw new StartError('ALREADY_RUNNING', 'another process uses this folder');
  }
  const connections = new ConnectionLimits(config);
  const node = new RestorableNode({ config, connections, clock, rng, log }, lock, () =>
    prepareDatabase(config, lock, log, clock),
  );
  try {
    if (lock !== null) await removePartialFiles(config.folder);
    await cryptoReady();
    const requests = new RequestQueue(warnOfShedding(log));
    await node.start();
    const metrics = await createMetrics(config, node, { requests, log });
    const listeners = new Listeners(config, metrics?.handler ?? node.handler, connections, requests);
    const closeListeners = async (): Promise<void> => {
      await listeners.close();
      await metrics?.close();
    };
    const ports = await openListeners(listeners, metrics, lock !== null).catch(async (error: unknown) => {
      await closeListeners();
      throw error;
    });
    const { name, publicUrl } = config.file;
    const build = { version: SOFTWARE_VERSION, commit: SOFTWARE_COMMIT };
    log.info({ name, publicUrl, ports, ...build, sealed: node.isSealed, pid: process.pid }, 'listening');
    const snapshotExpiry = startSnapshotExpiry(config.database, clock, log);
    let stopping: Promise<void> | undefined;
    const stop = async (): Promise<void> => {
      node.announceStop();
      await closeListeners();
      await node.stop();
      await snapshotExpiry.stop();
      lock?.release();
      log.info('stopped');
    };
    return {
      get app() {
        return node.app;
      },
      ports,
      requests,
      reload: () => reload(config, listeners, log),
      stop: () => (stopping ??= stop()),
    };
  } catch (cause) {
    await node.stop();
    lock?.release();
    throw toStartError(cause, 'node cannot start');
  }
}

/** With metrics off, their code is not loaded and requests do not pass through it. */
async function createMetrics(
  { file }: NodeConfig,
  node: RestorableNode,
  resources: MetricsResources,
): Promise<NodeMetrics | null> {
  if (file.metrics === undefined) return null;
  const metrics = await import('../modules/monitoring/metrics/node-metrics.js');
  return new metrics.NodeMetrics(file.metrics, node, resources);
}

async function openListeners(
  listeners: Listeners,
  metrics: NodeMetrics | null,
  withConsole: boolean,
): Promise<RunningNode['ports']> {
  // First, because the console socket tells other programs that the node has started.
  const optional = metrics === null ? {} : { metrics: await metrics.open() };
  return { ...(await listeners.open(withConsole)), ...optional };
}

async function prepareDatabase(config: NodeConfig, lock: FolderLock | null, log: Log, clock: Clock): Promise<Database> {
  const database = await withPrivateFiles(async () => {
    // An empty database is the wrong one, so no tables are created in it.
    if (await isEmptyDatabase(config.database)) throw keysMissing();
    await ensureMigrated(config.database, { log, clock });
    return openDatabase(config.database);
  });
  try {
    if (lock !== null) await settleRootKey(lock, config, database);
    return database;
  } catch (error) {
    await database.close();
    throw error;
  }
}

async function reload(config: NodeConfig, listeners: Listeners, log: Log): Promise<void> {
  try {
    const needsStart = await config.reload();
    log.level = config.file.logLevel;
    listeners.reloadCertificate();
    log.info({ needsStart }, 'reloaded');
  } catch (error) {
    // The node keeps running with its previous configuration.
    log.error({ err: error }, 'reload failed');
  }
}
