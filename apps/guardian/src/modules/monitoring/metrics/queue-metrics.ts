import { Counter, Gauge, type Registry } from 'prom-client';
import type { RequestQueue } from '../../../platform/http/request-queue.js';

/** Exports the figures that the public listener's queue keeps anyway. */
export function registerQueueMetrics(registry: Registry, queue: Pick<RequestQueue, 'stats'>): void {
  const registers = [registry];
  const gauges = { running: 'Public requests that the queue has admitted', waiting: 'Public requests in the queue' };
  for (const state of ['running', 'waiting'] as const) {
    const gauge: Gauge = new Gauge({
      name: `wardkeep_http_requests_${state}`,
      help: gauges[state],
      registers,
      collect: () => gauge.set(queue.stats()[state]),
    });
  }
  const shed: Counter = new Counter({
    name: 'wardkeep_http_requests_shed_total',
    help: 'Public requests that were rejected under load',
    registers,
    collect: () => {
      shed.reset();
      shed.inc(queue.stats().shed);
    },
  });
}
