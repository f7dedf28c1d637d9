import { execFile } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { type Figure, rowOf } from '../frame/row.js';
import type { Section } from '../frame/section.js';

const WORKER = fileURLToPath(new URL('worker.js', import.meta.url));

/** The time and memory of Prisma's client and of Kysely, which decide where each is used (docs/adr/database.md). */
export const queries: Section = {
  name: 'queries',
  measure: async ({ quick }) => {
    const folder = await mkdtemp(join(tmpdir(), 'wardkeep-queries-'));
    try {
      const args = ['--expose-gc', WORKER, join(folder, 'guardian.db'), quick ? '9' : '31'];
      const figures = JSON.parse((await promisify(execFile)(process.execPath, args)).stdout) as Figure[];
      // Each figure is compared with the first one in its unit.
      return figures.map((figure) => {
        const reference = figures.find(({ unit }) => unit === figure.unit)!;
        return rowOf(figure, reference === figure ? null : reference);
      });
    } finally {
      await rm(folder, { recursive: true, force: true });
    }
  },
};
