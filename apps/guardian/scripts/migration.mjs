// Adds a migration for both engines. Existing migrations and their recorded digests are never rewritten.
import { createHash } from 'node:crypto';
import { appendFile, cp, mkdir, readFile, writeFile } from 'node:fs/promises';
import { diffSchema } from './schema-engine.mjs';

// From source, because a changed model may not compile until the code has followed it.
const { readMigrations, schemaFolder } = await import('../src/platform/database/migrations.js');

const USAGE = `usage: npm run migration -- NAME          write the SQL from the last migrated model to prisma/model.prisma
       npm run migration -- NAME --data   the same, also when the model is unchanged and only rows change
       npm run migration -- --record      append the digests of finished migrations to prisma/migrations.sha256
NAME has lower case letters, digits and _. Migrations are append-only: none is ever regenerated.`;
const PROVIDERS = ['sqlite', 'postgresql'];
const DIGESTS = new URL('../migrations.sha256', schemaFolder('sqlite'));
const snapshotOf = (provider) => new URL('migrations/model.snapshot', schemaFolder(provider));

/** Migrations run in the order of their names, so a new one must sort last whatever this machine's clock says. */
async function nextStamp() {
  const last = Number((await readMigrations('sqlite')).at(-1).name.slice(0, 14));
  return String(Math.max(Number(new Date().toISOString().replace(/\D/g, '').slice(0, 14)), last + 1));
}

async function add(name, isData) {
  const scripts = new Map();
  for (const provider of PROVIDERS)
    scripts.set(provider, await diffSchema(provider, await readFile(snapshotOf(provider), 'utf8')));
  if (!isData && [...scripts.values()].every((script) => script === '')) {
    console.log('nothing to migrate: the model is unchanged (use --data for a migration of rows only)');
    return;
  }
  // One name for both engines: a share file names its schema and restores to either.
  const stamp = await nextStamp();
  for (const [provider, script] of scripts) {
    const target = new URL(`migrations/${stamp}_${name}/`, schemaFolder(provider));
    await mkdir(target);
    await writeFile(new URL('migration.sql', target), script || '-- No change of schema.\n');
    await cp(new URL('model.prisma', schemaFolder(provider)), snapshotOf(provider), { dereference: true });
    console.log(`${provider}: wrote ${stamp}_${name}`);
  }
  console.log('Review and finish the SQL, then run: npm run migration -- --record');
}

async function record() {
  const recorded = await readFile(DIGESTS, 'utf8');
  for (const provider of PROVIDERS)
    for (const { name, sql } of await readMigrations(provider)) {
      const path = `${provider}/migrations/${name}/migration.sql`;
      const line = `${createHash('sha256').update(sql).digest('hex')}  ${path}\n`;
      if (recorded.includes(line)) continue;
      if (recorded.includes(path)) {
        console.error(`${path} changed after it was recorded: undo the change and add a new migration`);
        process.exitCode = 1;
      } else {
        await appendFile(DIGESTS, line);
        console.log(`${provider}: recorded ${name}`);
      }
    }
}

const args = process.argv.slice(2);
const [name = '', ...extra] = args.filter((arg) => arg !== '--data');
if (args.join() === '--record') await record();
else if (/^[a-z][a-z0-9_]*$/.test(name) && extra.length === 0) await add(name, args.includes('--data'));
else {
  console.error(USAGE);
  process.exitCode = 2;
}
