import { fileStore } from '@wardkeep/client/node';
import { LIMITS, MAX_EVIDENCE_BYTES, maxSecretBytes, type IdentityInput } from '@wardkeep/protocol/internal';
import { randomBytes } from 'node:crypto';
import { readFile, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { RunningFederation, waitFor } from '../../e2e/harness/index.js';
import {
  approveOn,
  claimAs,
  findCase,
  joinedDevice,
  newIdentity,
  untilKnown,
  untilReleasable,
} from '../../e2e/support/claims/index.js';
import { mustSucceed } from '../../e2e/support/wardkeep.js';
import { rowOf, type Row } from '../frame/row.js';
import type { BenchOptions, Section } from '../frame/section.js';
import { Worker } from '../frame/worker.js';
import * as inPage from './in-browser.js';
import type { Measured, Task } from './one-operation.js';

const MIB = 1024 * 1024;
const MOST_MIB = 100;
const GUARDIANS = [1, 2, 3];
/** The start of a JPEG and of its one scan. */
const JPEG_START = [0xff, 0xd8, 0xff, 0xda, 0, 2];

/** How far each operation on large data raises the resident memory of a fresh process, beyond the data itself. */
export const clientMemory: Section = {
  name: 'client-memory',
  async measure(options, part) {
    const policies = { recoveryDelaySeconds: 1 };
    const federation = await RunningFederation.found({ inProcess: true, guardians: GUARDIANS.length, policies });
    try {
      await part('documents', () => measureDocuments(new Measurements(federation, options)));
      await part('the largest secret', () => measureSecret(new Measurements(federation, options)));
      await part('Chromium', () => measureBrowser(new Measurements(federation, options)));
      return [];
    } finally {
      await federation.close();
    }
  },
};

class Measurements {
  readonly rows: Row[] = [];
  readonly identity: IdentityInput = newIdentity();

  constructor(
    readonly federation: RunningFederation,
    readonly options: BenchOptions,
  ) {}

  /** @param dataBytes - the size of an input that the operation reads itself, or of its result */
  async add(name: string, task: Pick<Task, 'operation'> & Partial<Task>, dataBytes = async () => 0): Promise<void> {
    const worker = await Worker.start(new URL('one-operation.js', import.meta.url), []);
    const { riseMib, cpuMs } = await worker
      .ask<Measured>({ invite: this.federation.plainInvite(), identity: this.identity, ...task })
      .finally(() => worker.stop());
    this.options.say(`  ${name}: ${cpuMs.toFixed(0)} ms of CPU time`);
    this.record(name, riseMib - (await dataBytes()) / MIB);
  }

  record(name: string, mib: number): void {
    const figure = { name: `client memory: ${name}`, value: Math.max(0, mib), unit: 'MiB' };
    this.rows.push(rowOf(figure, null, { atMost: MOST_MIB }));
  }

  get documentBytes(): number {
    return this.options.quick ? MIB : MAX_EVIDENCE_BYTES;
  }

  get secretBytes(): number {
    return maxSecretBytes(this.options.quick ? 2 * MIB : LIMITS.payloadBytes);
  }

  async admit(claimId: string): Promise<void> {
    const { federation } = this;
    await untilKnown(federation, claimId, [1]);
    await federation.at(1).post(`/admin/v1/cases/${claimId}/admission`);
    for (const index of GUARDIANS)
      await waitFor('the admission', async () => (await findCase(federation, index, claimId))?.isAdmitted === true);
  }

  async file(name: string, content: Uint8Array | string): Promise<string> {
    const path = this.federation.world.path(name);
    await writeFile(path, content);
    return path;
  }
}

const sizeOf =
  (...paths: string[]) =>
  async (): Promise<number> =>
    (await Promise.all(paths.map((path) => stat(path)))).reduce((sum, { size }) => sum + size, 0);

async function measureDocuments(run: Measurements): Promise<Row[]> {
  const { federation } = run;
  const { world } = federation;
  // Removing its metadata adds the end marker.
  const photo = Buffer.alloc(run.documentBytes - 2, 'a scan without markers');
  photo.set(JPEG_START);
  const input = Array<string>(LIMITS.evidenceFiles).fill(await run.file('photo.jpg', photo));
  const [folder, output] = [world.path('claimant'), world.path('export.txt')];
  await run.add('open a claim with ten documents', { operation: 'openClaim', folder, input });
  await run.add('its status while they wait', { operation: 'claimStatus', folder });
  await run.add('export them', { operation: 'exportState', folder, output }, sizeOf(output));
  await run.add('import them', { operation: 'importState', folder: world.path('imported'), input: [output] });
  const [{ claimId }] = JSON.parse(await readFile(join(folder, 'state.json'), 'utf8')).claims;
  await run.admit(claimId);
  await run.add('upload them', { operation: 'sendEvidence', folder });
  const saving = ['case', 'evidence', claimId, '--dir', federation.at(1).folder, '--out', world.path('saved')];
  await run.add('`case evidence` saves them', { operation: 'command', input: saving });
  const identity = ['--identity-file', await run.file('identity.json', JSON.stringify(newIdentity()))];
  const opening = ['claim', 'open', federation.plainInvite(), '--state', world.path('cli'), ...identity];
  const task = { operation: 'command', input: [...opening, '--evidence', ...input] } as const;
  await run.add('`claim open` with ten documents', task, sizeOf(...input));
  return run.rows;
}

async function measureSecret(run: Measurements): Promise<Row[]> {
  const { federation, identity } = run;
  const { world } = federation;
  const secret = await run.file('secret', randomBytes(run.secretBytes));
  const owner = { folder: world.path('owner'), input: [secret] };
  await run.add('enrol the largest secret', { operation: 'enrol', ...owner });
  const input = GUARDIANS.map((index) => world.path(`${String(index)}.wkshare`));
  for (const [at, out] of input.entries())
    await mustSucceed('guardian', 'backup', '--dir', federation.at(at + 1).folder, '--out', out, '--unencrypted');
  await run.add('open it from share files', { operation: 'recoverFromShares', input }, sizeOf(secret));
  await run.add('renew it', { operation: 'renew', ...owner });
  const folder = world.path('new-device');
  const store = await fileStore(folder);
  const device = await joinedDevice(federation, { store });
  await untilReleasable(await claimAs(federation, identity, { device, approvedBy: GUARDIANS }));
  await store.release();
  await run.add('recover and renew it', { operation: 'recover', folder }, sizeOf(secret));
  await run.add('enrol it with a `memoryStore`', { operation: 'enrol', input: [secret], identity: newIdentity() });
  return run.rows;
}

async function measureBrowser(run: Measurements): Promise<Row[]> {
  const { federation, identity, secretBytes } = run;
  const documents = Array<number>(LIMITS.evidenceFiles).fill(run.documentBytes);
  const task = {
    invite: federation.plainInvite(),
    identity,
    memorable: 'the blue boat at Arosa',
    documents,
    secretBytes,
  };
  const owner = await inPage.BrowserDevice.open(federation.world.path('old-phone'), { ...task, documents: [] });
  const claimant = await inPage.BrowserDevice.open(federation.world.path('new-phone'), task);
  try {
    run.record('Chromium enrols the largest secret', (await owner.measure(inPage.enrol)).riseMib);
    const { result: claimId, riseMib } = await claimant.measure(inPage.openClaim);
    run.record('Chromium opens a claim with ten documents', riseMib);
    await run.admit(claimId);
    await approveOn(federation.nodes, { claimId }, identity);
    run.record('Chromium uploads them', (await claimant.measure(inPage.sendEvidence)).riseMib);
    const recovery = await claimant.measure(inPage.recover);
    run.record('Chromium recovers and renews the largest secret', recovery.riseMib - secretBytes / MIB);
    return run.rows;
  } finally {
    await Promise.all([owner.close(), claimant.close()]);
  }
}
