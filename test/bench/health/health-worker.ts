import { join } from 'node:path';
import { Writable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { AntiEntropyWorker } from '@wardkeep/guardian/dist/modules/repair/anti-entropy.worker.js';
import { HealthService } from '@wardkeep/guardian/dist/modules/repair/health.service.js';
import { ScrubWorker } from '@wardkeep/guardian/dist/modules/repair/scrub.worker.js';
import { decryptParts } from '@wardkeep/guardian/dist/modules/backups/storage/parts-at-rest.js';
import { FederationService } from '@wardkeep/guardian/dist/modules/membership/federation.service.js';
import { PeerTransport } from '@wardkeep/guardian/dist/modules/peers/transport.js';
import { startNode } from '@wardkeep/guardian/dist/node/start-node.js';
import { loadConfig } from '@wardkeep/guardian/dist/platform/config/node-config.js';
import { Keystore } from '@wardkeep/guardian/dist/platform/keystore/keystore.js';
import { createLog } from '@wardkeep/guardian/dist/platform/logging/logger.js';
import {
  areNamedParcels,
  isSignedBy,
  parseEnvelopeOf,
  type Path,
  requireParts,
  requirePayload,
  verifyEpochPart,
  verifyManifest,
} from '@wardkeep/protocol/internal';
import Sqlite from 'libsql';
import { peakMemoryOf } from '../frame/peak-memory.js';

/** One measurement. The process runs the node of the folder that is its argument, and `backups` are intact on it. */
export interface HealthTask {
  readonly do: 'scrub' | 'bare' | 'compare';
  readonly backups: number;
}

export interface HealthFigures {
  readonly elapsedMs: number;
  /** Peak of the process so far, MiB. */
  readonly memory: number;
  /** Of requests and responses of the health routes to all peers: path, signed header and bodies. */
  readonly bytes: number;
}

const folder = process.argv[2] ?? '';
const silent = new Writable({ write: (_chunk, _encoding, done) => done() });
const { app } = await startNode(await loadConfig({ folder }), { log: createLog('error', silent) });
const get = <T>(type: abstract new (...values: never[]) => T): T => app.get<T>(type, { strict: false });

let bytes = 0;
const transport = get(PeerTransport);
const send = transport.send.bind(transport);
transport.send = async (request) => {
  const answer = await send(request);
  const { url, headers, body } = request;
  if (url.includes('/peer/v1/health/'))
    bytes += url.length + JSON.stringify(headers).length + (body?.bytes.length ?? 0) + (answer.bytes?.length ?? 0);
  return answer;
};

/** A scrub as an operator requests it, with its pauses and saved positions. */
async function scrub(backups: number): Promise<void> {
  const finished = new Promise<void>((resolve) => get(ScrubWorker).onFinished(resolve));
  await get(ScrubWorker).request(() => Promise.resolve());
  await finished;
  const { scrub: result } = await get(HealthService).show();
  if (result?.checked !== backups || result.found > 0) throw new Error(`scrub ended with ${JSON.stringify(result)}`);
}

/** One query, and the same signatures, commitments and digest. Every backup has one path and one policy. */
async function bare(backups: number): Promise<void> {
  const membership = await get(FederationService).current();
  const keystore = get(Keystore);
  const db = new Sqlite(join(folder, 'guardian.db'));
  const query = db.prepare(`SELECT b.manifest, e.text, p.path, p.sealed, c.content, s.text, s.attachments FROM backups b
    JOIN epoch_parts e USING (manifest_id) JOIN backup_parts p USING (manifest_id) JOIN payloads c USING (manifest_id)
    JOIN statements s ON s.id = b.policy_id`);
  let checked = 0;
  for (const row of query.raw().iterate() as Iterable<[string, string, Path, Buffer, Buffer, string, string | null]>) {
    const [text, part, path, sealed, payload, policyText, parcels] = row;
    const manifest = verifyManifest(text, { federationId: membership.federationId });
    const commitments = verifyEpochPart(part, manifest, membership).paths.get(path)!;
    requireParts(path, decryptParts(keystore, 1, manifest.id, path, sealed), commitments, 1);
    requirePayload(payload, manifest.body.payload);
    const policy = parseEnvelopeOf(policyText, 'policy');
    const areParcelsIntact = parcels === null || areNamedParcels(policy, JSON.parse(parcels));
    if (isSignedBy(policy, policy.body.signer.key) && areParcelsIntact) checked += 1;
  }
  db.close();
  if (checked !== backups) throw new Error(`bare loop read ${String(checked)} rows`);
}

async function compare(backups: number): Promise<void> {
  await get(AntiEntropyWorker).step();
  const { replication } = await get(HealthService).show();
  const [all] = replication?.byHolders ?? [];
  if (all?.holders !== 3 || all.backups !== backups) throw new Error(`comparison found ${JSON.stringify(replication)}`);
}

const WORK = { scrub, bare, compare };

async function measure(task: HealthTask): Promise<HealthFigures> {
  // Lets the work that follows the previous task end.
  await sleep(1000);
  const begun = performance.now();
  bytes = 0;
  await WORK[task.do](task.backups);
  return { elapsedMs: performance.now() - begun, memory: peakMemoryOf(), bytes };
}

process.on('message', (task: HealthTask) => void measure(task).then((figures) => process.send?.(figures)));
process.on('disconnect', () => process.exit());
process.send?.({ ready: true });
