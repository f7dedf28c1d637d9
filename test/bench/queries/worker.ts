// Measures one SQLite point read through each data access style, in a fresh process, and prints the figures as JSON.
import { migrate } from '@wardkeep/guardian/dist/platform/database/migrations.js';
import { openDatabase } from '@wardkeep/guardian/dist/platform/database/open-database.js';
import { kysely, precompile, selectRows } from '@wardkeep/guardian/dist/platform/database/query.js';
import { measureInterleaved } from '../frame/interleave.js';
import type { Figure } from '../frame/row.js';

const ROWS = 1000;
const WARM_UP_READS = 2000;
const SHAPE = { key: 'text', value: 'text' } as const;

const location = { provider: 'sqlite', path: process.argv[2]! } as const;
await migrate(location);
const database = await openDatabase(location);
const rows = Array.from({ length: ROWS }, (_, at) => ({ key: String(at), value: 'x'.repeat(100) }));
await database.write((tx) => tx.run(kysely.insertInto('settings').values(rows)));

let next = 0;
const nextKey = (): string => String(next++ % ROWS);
const select = (key: string) => selectRows('settings').where('key', '=', key);
const precompiled = precompile(select);
const READS = {
  'raw SQL': () => database.query('SELECT key, value FROM settings WHERE key = ? LIMIT 1', [nextKey()], SHAPE),
  'precompiled Kysely': () => database.first(precompiled(nextKey())),
  Kysely: () => database.first(select(nextKey())),
  Prisma: () => database.read('settings', ({ setting }) => setting.findMany({ where: { key: nextKey() } })),
};

async function residentAfter(reads: readonly (() => Promise<unknown>)[]): Promise<number> {
  for (const read of reads) for (let done = 0; done < WARM_UP_READS; done++) await read();
  globalThis.gc?.();
  // Gives native finalisers and the return of freed pages a moment.
  await new Promise((resolve) => setTimeout(resolve, 500));
  return process.memoryUsage.rss() / 1e6;
}

const withKysely = await residentAfter([READS['raw SQL'], READS['precompiled Kysely'], READS.Kysely]);
const loading = performance.now();
await READS.Prisma();
const firstRead = performance.now() - loading;
const withPrisma = await residentAfter([READS.Prisma]);
const variants = Object.entries(READS).map(([name, run]) => ({ name, run }));
const times = await measureInterleaved(variants, { rounds: Number(process.argv[3]), sampleMs: 20 });
await database.close();

const figures: Figure[] = [
  ...[...times].map(([name, ms]) => ({ name: `point read, ${name}`, value: ms * 1000, unit: 'µs' })),
  { name: 'memory of a process that reads with Kysely', value: withKysely, unit: 'MB' },
  { name: 'memory once it has also read with Prisma', value: withPrisma, unit: 'MB' },
  { name: 'first read with Prisma', value: firstRead, unit: 'ms' },
];
process.stdout.write(JSON.stringify(figures));
