import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { rm } from 'node:fs/promises';
import { text } from 'node:stream/consumers';
import { encodeRescueSheet } from '@wardkeep/protocol/internal';
import type { GuardianNode } from '../../e2e/harness/index.js';
import { GUARDIAN } from '../../e2e/support/interrupted/guardian-command.js';
import type { Row } from '../frame/row.js';
import { findPeakMemory } from '../frame/peak-memory.js';
import { compare, GROWTH, inTurns, timeOf, type Pair } from './comparison.js';
import type { FilledFederation } from './filled-federation.js';
import { startUntilReady } from './operations.js';
import { type Copies, scrub } from './upkeep.js';

const MEMORY_POLL_MS = 50;

/** The first guardian loses its disk, and is restored from its newest copy with its rescue sheet. */
export async function measureRestore(pair: Pair, copies: Copies): Promise<Row[]> {
  const samples = await inTurns(pair, { rounds: 1 }, (federation) => restore(federation, copies));
  return compare(samples, {
    whole: { name: 'restore until ready', unit: 's', atMost: GROWTH.wholeStore },
    memory: { name: 'peak memory of the restore command', unit: 'MiB', atMost: GROWTH.memory },
  });
}

async function restore(federation: FilledFederation, copies: Copies) {
  const { first } = federation;
  const copy = await copies.send(federation);
  const sheet = encodeRescueSheet(copies.sheetOf(federation));
  await federation.stop(first);
  await rm(first.folder, { recursive: true });
  let memory = 0;
  const elapsed = await timeOf(async () => {
    memory = await runRestore(first, copy, sheet);
    await startUntilReady(first);
  });
  await federation.requireAllBackups();
  await federation.recoverFilledBackup();
  await scrub(first, federation);
  return { whole: elapsed / 1000, memory };
}

/** Runs the command in a process of its own, and gives that process's peak memory in MiB. */
async function runRestore({ folder, url, plan }: GuardianNode, copy: string, sheet: string): Promise<number> {
  const ports = ['--public-port', String(plan.publicPort), '--admin-port', String(plan.adminPort)];
  const options = ['--file', copy, '--sheet', '--dir', folder, '--url', url, ...ports];
  const child = spawn(process.execPath, [GUARDIAN, 'restore', ...options], { env: {} });
  child.stdin.end(sheet);
  let peak = 0;
  const sampler = setInterval(() => (peak = findPeakMemory(child.pid!) ?? peak), MEMORY_POLL_MS);
  const exited = once(child, 'exit').finally(() => clearInterval(sampler));
  const [[code], ...output] = await Promise.all([exited, text(child.stdout), text(child.stderr)]);
  if (code !== 0) throw new Error(`the restore failed: ${output.join('\n')}`);
  return peak;
}
