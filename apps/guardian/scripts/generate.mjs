// Generates the Prisma clients of both engines, and the table descriptions behind Kysely's types, from the model.
import { execFile } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { listFiles, readStamp, writeStamp } from '../../../scripts/stamp.mjs';
import { tablesSource } from './tables.mjs';

const root = fileURLToPath(new URL('../../../', import.meta.url));
const prisma = createRequire(import.meta.url).resolve('prisma/build/index.js');

const OUTPUT = 'apps/guardian/src/generated';

// Prisma empties its output folder first, which a watching compiler or a running test would see. So it works on a copy.
const scratch = mkdtempSync(join(tmpdir(), 'wardkeep-generate-'));
process.once('exit', () => rmSync(scratch, { recursive: true }));
cpSync(join(root, 'prisma'), join(scratch, 'prisma'), { recursive: true });

const env = {
  ...process.env,
  PRISMA_SCHEMA_ENGINE_BINARY: fileURLToPath(new URL('no-schema-engine.sh', import.meta.url)),
  PRISMA_HIDE_UPDATE_MESSAGE: '1',
  CHECKPOINT_DISABLE: '1',
};

/** Prisma's output is shown only when it fails. */
const generate = (engine) =>
  new Promise((resolve) => {
    const args = [prisma, 'generate', '--schema', join(scratch, 'prisma', engine), '--no-hints'];
    execFile(process.execPath, args, { cwd: root, env }, (error, stdout) => {
      if (error !== null) process.stderr.write(`${stdout}${error.message}\n`);
      resolve(error === null);
    });
  });

if ((await Promise.all(['sqlite', 'postgresql'].map(generate))).includes(false)) process.exit(1);

const model = readFileSync(join(scratch, 'prisma/model.prisma'), 'utf8');
writeFileSync(join(scratch, OUTPUT, 'tables.ts'), tablesSource(model));

const generated = listFiles(scratch, [OUTPUT]);
for (const path of generated) {
  const text = readFileSync(join(scratch, path), 'utf8');
  if (readStamp(join(root, path)) !== text) writeStamp(join(root, path), text);
}
for (const path of listFiles(root, [OUTPUT])) if (!generated.includes(path)) rmSync(join(root, path), { force: true });
