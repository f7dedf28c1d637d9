import * as client from '@wardkeep/client/internal';
import { settle } from '../interruptions/owner.js';
import type { Federation } from '../simulation/world/federation.js';
import { skip } from '../simulation/world/virtual-time.js';
import { APP, Collector, MEMORABLE } from './collector.js';
import { Line } from './line.js';

/** Restores several wallets while a guardian hangs whom their renewals need: the first whom a device asks, and then the last. */
export async function measureSlowRenewal(federation: Federation) {
  const line = new Line(federation);
  const results = [];
  for (const [count, index] of [
    [3, 1],
    [2, federation.size.n],
  ] as const) {
    const { claimant, wallets } = await readyOwner(federation, line, count);
    const noticesOf = async (check = client.checkWallets) => [
      ...new Set((await check(claimant, wallets)).map(({ type }) => type)),
    ];
    line.delays = { [index]: Infinity };
    const startedAt = performance.now();
    const step = await client.restoreWallet(claimant, { app: APP, memorable: MEMORABLE });
    const ms = performance.now() - startedAt;
    const meanwhile = await noticesOf();
    line.delays = { [index]: 5000 };
    skip(3_600_000);
    await settle();
    const afterwards = await noticesOf(client.checkWalletsFully);
    line.delays = {};
    const missing = count - (step.status === 'restored' ? step.wallets.length : 0);
    results.push({ ms, missing, meanwhile, afterwards, versions: await versionsOn(claimant) });
  }
  return { hanging: results, lateVersions: await restoreWithLateParts(federation, line) };
}

/** A guardian who has responded is worth waiting for, as when a large backup is uploaded to him last. */
async function restoreWithLateParts(federation: Federation, line: Line): Promise<number[]> {
  const owner = await readyOwner(federation, line, 1);
  const onProgress = ({ step }: { step: string }): void => void (line.delays = step === 'stage' ? { 1: 10_000 } : {});
  await client.restoreWallet({ ...owner.claimant, onProgress }, { app: APP, memorable: MEMORABLE });
  return versionsOn(owner.claimant);
}

async function readyOwner(federation: Federation, line: Line, count: number): Promise<Collector> {
  const owner = new Collector(federation, line, count);
  await owner.addUpTo(count, 'wallet');
  await owner.openClaim();
  await owner.approve();
  await owner.wait(8);
  return owner;
}

const versionsOn = async (device: client.ClientContext): Promise<number[]> => [
  ...new Set((await client.readState(device)).backups.map(({ backupVersion }) => backupVersion)),
];
