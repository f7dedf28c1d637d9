import { Inject, Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import { isCertificateExpiring } from '@wardkeep/operator';
import { Clock } from '../../../platform/clock/clock.js';
import { NodeConfig } from '../../../platform/config/node-config.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import type { RepeatingTask } from '../../../platform/tasks/repeating-task.js';
import { TaskRegistry } from '../../../platform/tasks/task-registry.js';
import { CertificateClient, type CertificateValidity, type TlsEndpoint } from './certificate.client.js';
import { type ConditionCheck, finding, type Observations } from './condition-state.js';

/** Shorter than the condition's hold-down, so that a certificate renewed just in time raises nothing. */
const EVERY_MS = 5 * 60_000;
/** A proxy may start after the node. */
const FIRST_MS = 2 * 60_000;
/** A reading is kept this long while its endpoint does not respond. */
const KEEP_MS = 86_400_000;
const HTTPS_PORT = 443;
const WILDCARDS: Readonly<Record<string, string>> = { '0.0.0.0': '127.0.0.1', '::': '::1' };

type Place = 'at the public URL' | "of this node's listener";

/**
 * Watches the certificates that are served, not the files: a renewed file that nobody reloaded still expires. The public URL shows a
 * proxy's certificate. The listener is read directly too, because a node cannot always reach its own public address.
 */
@Injectable()
export class CertificateCheckWorker implements ConditionCheck, OnApplicationBootstrap {
  readonly #readings = new Map<Place, CertificateValidity & { readonly readAt: number }>();
  readonly #task: RepeatingTask;

  constructor(
    private readonly config: NodeConfig,
    private readonly clock: Clock,
    private readonly client: CertificateClient,
    @Inject(LOG) private readonly log: Log,
    taskRegistry: TaskRegistry,
  ) {
    this.#task = taskRegistry.create({
      work: (signal) => this.refresh(signal),
      everyMs: EVERY_MS,
      onFailure: (error) => this.log.error({ err: error }, 'cannot check the certificates'),
    });
  }

  onApplicationBootstrap(): void {
    this.#task.poke(FIRST_MS);
  }

  async refresh(signal?: AbortSignal): Promise<void> {
    const reads = [...this.#endpoints()].map(async ([place, endpoint]) => {
      try {
        this.#readings.set(place, { ...(await this.client.read(endpoint, signal)), readAt: this.clock.now() });
      } catch (error) {
        this.log.debug({ err: error, ...endpoint }, 'cannot read the certificate');
      }
    });
    await Promise.all(reads);
  }

  observe(): Promise<Observations> {
    const now = this.clock.now();
    const readings = [...this.#readings].filter(([, { readAt }]) => now - readAt < KEEP_MS);
    if (readings.length === 0 && this.#endpoints().size > 0) return Promise.resolve({});
    const expiring = readings.filter(([, validity]) => isCertificateExpiring(validity, now));
    const [first] = expiring.toSorted(([, a], [, b]) => a.to - b.to);
    if (first === undefined) return Promise.resolve({ 'certificate-expiry': null });
    const [place, { to }] = first;
    const detail = `The certificate ${place} ${to <= now ? 'expired' : 'expires'} at ${new Date(to).toISOString()}.`;
    return Promise.resolve({ 'certificate-expiry': finding(detail, { at: to }) });
  }

  #endpoints(): ReadonlyMap<Place, TlsEndpoint> {
    const { publicUrl, tls, public: listener } = this.config.file;
    const url = new URL(publicUrl);
    const servername = url.hostname.replaceAll(/^\[|\]$/g, '');
    const endpoints = new Map<Place, TlsEndpoint>();
    if (url.protocol === 'https:')
      endpoints.set('at the public URL', { host: servername, port: Number(url.port || HTTPS_PORT), servername });
    if (tls !== undefined) {
      const host = WILDCARDS[listener.host] ?? listener.host;
      endpoints.set("of this node's listener", { host, port: listener.port, servername });
    }
    return endpoints;
  }
}
