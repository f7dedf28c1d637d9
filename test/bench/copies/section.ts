import { readdirSync, readFileSync } from 'node:fs';
import { cryptoReady } from '@wardkeep/crypto/internal';
import type { StorageForm } from '@wardkeep/protocol/internal';
import { type GuardianNode, World } from '../../e2e/harness/index.js';
import { copiesOf, setUpCopies, startS3, startWebdav } from '../../e2e/harness/storage-servers.js';
import { rowOf, type Row } from '../frame/row.js';
import type { Section } from '../frame/section.js';
import { FilledNode } from '../stored/filled-node.js';

const MAX_ADDED_MIB = 150;
const SAMPLE_MS = 100;
const LIMIT_MS = 30 * 60_000;

/** Empty for a process that has ended. */
function statusOf(pid: number | string): string {
  try {
    return readFileSync(`/proc/${pid}/status`, 'utf8');
  } catch (error) {
    if (['ENOENT', 'ESRCH'].includes((error as NodeJS.ErrnoException).code ?? '')) return '';
    throw error;
  }
}

const residentOf = (status: string): number => Number(/^VmRSS:\s+(\d+) kB$/m.exec(status)?.[1] ?? 0) / 1024;

const rcloneMemoryOf = (parent: number): number =>
  readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .map(statusOf)
    .filter((status) => status.startsWith('Name:\trclone\n') && status.includes(`\nPPid:\t${parent}\n`))
    .reduce((sum, status) => sum + residentOf(status), 0);

async function measure(node: GuardianNode, form: StorageForm, backups: number): Promise<Row[]> {
  // A new process has not grown its heap in an earlier copy.
  await node.stop();
  await node.start();
  const before = residentOf(statusOf(node.pid));
  const peak = { rclone: 0, both: 0 };
  const sampler = setInterval(() => {
    const rclone = rcloneMemoryOf(node.pid);
    peak.rclone = Math.max(peak.rclone, rclone);
    peak.both = Math.max(peak.both, rclone + residentOf(statusOf(node.pid)));
  }, SAMPLE_MS);
  const start = performance.now();
  await setUpCopies(node, form, LIMIT_MS).finally(() => clearInterval(sampler));
  const seconds = (performance.now() - start) / 1000;
  const size = ((await copiesOf(node)).copies[0]?.bytes ?? 0) / 2 ** 20;
  const what = `${backups.toLocaleString('en')} backups to ${form.kind}`;
  const added = { name: `memory added by copying ${what}`, value: peak.both - before, unit: 'MiB' };
  return [
    rowOf({ name: `copy of ${what}, ${size.toFixed(0)} MiB, read back`, value: seconds, unit: 's' }),
    rowOf(added, null, { atMost: MAX_ADDED_MIB }),
    rowOf({ name: `memory of rclone alone, ${form.kind}`, value: peak.rclone, unit: 'MiB' }),
  ];
}

/** What sending a copy adds to a running node's memory, rclone included. Needs rclone and SeaweedFS on the `PATH`. */
export const copies: Section = {
  name: 'copies',
  async measure({ quick, say }) {
    await cryptoReady();
    const backups = quick ? 10_000 : 100_000;
    const world = new World();
    try {
      const node = await FilledNode.make(world, backups);
      node.close();
      const rows: Row[] = [];
      for (const start of [startS3, startWebdav]) {
        const server = await start();
        const measured = await measure(node.guardian, server.form('bench'), backups).finally(() => server.stop());
        for (const { name, value, unit } of measured) say(`  ${name}: ${value.toFixed(0)} ${unit}`);
        rows.push(...measured);
      }
      return rows;
    } finally {
      await world.close();
    }
  },
};
