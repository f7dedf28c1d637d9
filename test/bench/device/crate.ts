/** The Rust crate against Node.js and plain QuickJS. Each sample is a whole new process, with guardians on loopback. */
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { memoryStore } from '@wardkeep/client/internal';
import { findProgram, useInstalledPrerequisites } from '#scripts/test/prerequisites.mjs';
import { EmbeddedClient, type Json } from '../../portable/embedded-client.js';
import { clientProgram } from '../../portable/programs.js';
import { buildOneCall, outputOf, type OneCall } from '../../rust/cargo.js';
import { FEDIMINT_WALLETS } from '../../vectors/fedimint-wallets.js';
import { MEMORABLE as memorable, type Person } from '../enrolment/person.js';
import type { BenchFederation } from '../federation/bench-federation.js';
import { settle } from '../federation/settle.js';
import { median } from '../frame/median.js';
import { rowOf, type Figure, type Row } from '../frame/row.js';
import type { BenchOptions } from '../frame/section.js';

type Run = (call: OneCall) => Promise<Json>;

const [{ wallet }] = FEDIMINT_WALLETS;
const CHECK = { name: 'checkWallets', args: [[wallet]] };
const SUCCEEDED: Readonly<Record<string, (result: Json) => boolean>> = {
  protectWallet: ({ status }) => status === 'enrolled',
  checkWallets: (notices) => notices.every(({ type }: Json) => type === 'no-warning'),
  restoreWallet: ({ wallets }) => wallets?.[0].mnemonic === wallet.mnemonic && !wallets[0].takeOverError,
};

const runNode: Run = async (call) => {
  const script = join(import.meta.dirname, 'one-call.js');
  return JSON.parse(await outputOf(process.execPath, [script], { input: JSON.stringify(call) }));
};

/** Uses the state that Node.js has left in the folder. */
const runQuickJs: Run = async ({ folder, name, args }) => {
  const store = memoryStore(await readFile(join(folder, 'state.json'), 'utf8'));
  const client = await EmbeddedClient.start(await clientProgram('QuickJS'), store);
  return { result: await client.call(name, ...args).finally(() => client.close()), loadMs: client.loadMs };
};

export async function measureCrate(
  federation: BenchFederation,
  newPerson: () => Person,
  { quick, say }: BenchOptions,
): Promise<Row[]> {
  useInstalledPrerequisites(process.env);
  if (findProgram('cargo') === null) throw new Error('cargo is not on the PATH: run bash .ci/prerequisites');
  say('  building the Rust crate, which takes some minutes the first time');
  const runs = { Rust: await buildOneCall('release'), 'Node.js': runNode, QuickJS: runQuickJs };
  const samples: Json[] = [];

  async function sample(host: keyof typeof runs, call: OneCall): Promise<void> {
    await settle(federation);
    const start = performance.now();
    const output = await runs[host](call);
    samples.push({ ...output, ms: performance.now() - start, host, name: call.name });
    if (!SUCCEEDED[call.name]!(output.result)) throw new Error(`${call.name} has a wrong result on ${host}`);
  }

  async function live(host: keyof typeof runs, folder: string): Promise<void> {
    const person = newPerson();
    const who = { invite: federation.invite(), identity: person.identity, memorable };
    await sample(host, { folder, name: 'protectWallet', args: [{ ...who, wallet }] });
    // Without QuickJS, its own part of the section reports the failure.
    if (host === 'Node.js' && findProgram('qjs') !== null) await sample('QuickJS', { folder, ...CHECK });
    await sample(host, { folder, ...CHECK });
    const restore = { folder: join(folder, 'next'), name: 'restoreWallet', args: [{ ...who, app: wallet.app }] };
    await person.approve((await runs[host](restore)).result.claimId, federation.nodes.length);
    await sample(host, restore);
  }

  for (let round = 1; round <= (quick ? 3 : 8); round++) {
    say(`  Rust, round ${String(round)}`);
    for (const host of ['Node.js', 'Rust'] as const) {
      const folder = await mkdtemp(join(tmpdir(), 'wardkeep-bench-'));
      await live(host, folder).finally(() => rm(folder, { recursive: true }));
    }
    // The first round warms up the nodes.
    if (round === 1) samples.length = 0;
  }
  return [...timeRows(samples), ...memoryRows(samples)];
}

function timeRows(samples: readonly Json[]): Row[] {
  const compare = (name: string, other: string, atMost: number): Row[] => {
    const figure = (host: string, suffix: string, read: (sample: Json) => number): Figure | null => {
      const own = samples.filter((each) => each.host === host && each.name === name);
      return own.length === 0 ? null : { name: `${host}, ${name} ${suffix}`, value: median(own.map(read)), unit: 'ms' };
    };
    const whole = (host: string) => figure(host, 'in a new process', ({ ms }) => ms);
    const loaded = (host: string) => figure(host, 'after loading', ({ ms, loadMs }) => ms - loadMs);
    return [whole, loaded].flatMap((of) => {
      const [rust, against] = [of('Rust')!, of(other)];
      return against === null ? rowOf(rust) : [rowOf(against), rowOf(rust, against, of === whole ? { atMost } : null)];
    });
  };
  return [
    ...compare('protectWallet', 'Node.js', 1.5),
    ...compare('restoreWallet', 'Node.js', 1.5),
    ...compare('checkWallets', 'QuickJS', 0.333),
  ];
}

/** A check runs no Argon2id, so its peak counts. The other calls count with what is resident when they return. */
function memoryRows(samples: readonly Json[]): Row[] {
  const measured = samples.filter(({ status }) => typeof status === 'string');
  const most = (title: string, fieldOf: (name: string) => string): Figure => {
    const kib = measured.map(({ name, status }) => Number(new RegExp(`${fieldOf(name)}:\\s*(\\d+)`).exec(status)?.[1]));
    return { name: `Rust, ${title}`, value: Math.max(...kib) / 1024, unit: 'MiB' };
  };
  const held = most('memory outside Argon2id', (name) => (name === CHECK.name ? 'VmHWM' : 'VmRSS'));
  return measured.length === 0 ? [] : [rowOf(held, null, { atMost: 40 }), rowOf(most('peak memory', () => 'VmHWM'))];
}
