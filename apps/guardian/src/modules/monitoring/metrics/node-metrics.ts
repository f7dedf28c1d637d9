import type { RequestListener } from 'node:http';
import type { INestApplicationContext } from '@nestjs/common';
import { collectDefaultMetrics, Gauge, Registry } from 'prom-client';
import type { Database } from '../../../platform/database/index.js';
import type { RequestQueue } from '../../../platform/http/request-queue.js';
import type { Log } from '../../../platform/logging/logger.js';
import { SOFTWARE_COMMIT, SOFTWARE_VERSION } from '../../membership/software-version.js';
import { readConditions, readFederation, readReadiness } from './application-samples.js';
import { Collector } from './collector.js';
import { GAUGES, type Sample } from './gauges.js';
import { measureRequests } from './http-metrics.js';
import { type MetricsListener, openMetricsListener } from './metrics-listener.js';
import { registerQueueMetrics } from './queue-metrics.js';
import { StoredCountsRepository } from './stored-counts.repository.js';

/** The default of 10 ms would wake an idle node a hundred times a second. The lag gauges include this interval. */
const EVENT_LOOP_SAMPLE_MS = 50;

interface ObservedNode {
  readonly app: INestApplicationContext;
  readonly isSealed: boolean;
  /** Null during a restore, when the application is a minimal one too. */
  readonly database: Database | null;
  readonly handler: RequestListener;
}

export interface MetricsResources {
  readonly requests: RequestQueue;
  readonly log: Log;
}

/** The Prometheus metrics of one process. They outlive each application, so they continue while the node is sealed. */
export class NodeMetrics {
  /** The node's request handler, with measurement. */
  readonly handler: RequestListener;
  readonly #registry = new Registry();
  readonly #gauges = new Map<string, Gauge>();
  readonly #collectors: readonly Collector[];
  #listener: MetricsListener | undefined;

  constructor(
    private readonly where: { readonly host: string; readonly port: number },
    private readonly node: ObservedNode,
    private readonly resources: MetricsResources,
  ) {
    const { requests, log } = resources;
    for (const [name, { help, labels }] of Object.entries(GAUGES)) {
      this.#gauges.set(name, new Gauge<string>({ name, help, labelNames: labels, registers: [this.#registry] }));
    }
    this.handler = measureRequests(this.#registry, node.handler);
    registerQueueMetrics(this.#registry, requests);
    collectDefaultMetrics({ register: this.#registry, eventLoopMonitoringPrecision: EVENT_LOOP_SAMPLE_MS });
    const stored = (read: (database: Database) => Promise<Sample[]>) => async () =>
      node.database === null ? [] : read(node.database);
    const counts = (database: Database) => new StoredCountsRepository(database);
    this.#collectors = [
      { name: 'readiness', read: () => readReadiness(node.app) },
      { name: 'conditions', read: stored(() => readConditions(node.app)) },
      { name: 'federation', read: stored(async () => (node.isSealed ? [] : readFederation(node.app))) },
      { name: 'disk', read: stored(readDisk) },
      { name: 'backups', read: stored((database) => counts(database).countBackups()), isCached: true },
      { name: 'suites', read: stored((database) => counts(database).countSuites()), isCached: true },
      { name: 'claims', read: stored((database) => counts(database).countClaims()), isCached: true },
      { name: 'outbox', read: stored((database) => counts(database).countOutbox()), isCached: true },
    ].map((each) => new Collector(each, (err) => log.warn({ err, collector: each.name }, 'cannot collect metrics')));
  }

  /**
   * Starts listening, and returns the port.
   *
   * @throws StartError as {@link openMetricsListener}.
   */
  async open(): Promise<number> {
    this.#listener = await openMetricsListener(this.where, () => this.#scrape(), this.resources.log);
    return this.#listener.port;
  }

  async close(): Promise<void> {
    await this.#listener?.close();
  }

  async #scrape(): Promise<string> {
    const collected = await Promise.all(this.#collectors.map((collector) => collector.collect()));
    const samples: Sample[] = [
      ['wardkeep_build_info', 1, SOFTWARE_VERSION, SOFTWARE_COMMIT],
      ['wardkeep_sealed', Number(this.node.isSealed)],
      ...collected.flat(),
    ];
    for (const gauge of this.#gauges.values()) {
      gauge.reset();
      // A reset leaves a gauge without labels at 0, which would be a false reading.
      gauge.remove({});
    }
    for (const [name, value, ...labels] of samples) {
      const gauge = this.#gauges.get(name);
      gauge?.labels(...labels).set(value);
    }
    return this.#registry.metrics();
  }
}

async function readDisk(database: Database): Promise<Sample[]> {
  const free = await database.freeBytes();
  return Number.isFinite(free) ? [['wardkeep_disk_free_bytes', free]] : [];
}
