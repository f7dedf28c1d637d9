// @tier ci
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { mkdtempSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ROOT, runCompiler } from '#scripts/processes.mjs';
import { touchSavedSince } from '#scripts/stamp.mjs';
import { RunningCommand } from '../support/running-command.js';

const root = mkdtempSync(join(tmpdir(), 'wardkeep-late-saves-'));
const startedAt = Date.now() - 10_000;
beforeAll(() => {
  const compilerOptions = { composite: true, outDir: 'dist', types: [], lib: ['es5'] };
  save('tsconfig.json', JSON.stringify({ compilerOptions }), startedAt - 1000);
});
afterAll(() => rmSync(root, { recursive: true }));

function save(name: string, text: string, at: number): void {
  writeFileSync(join(root, name), text);
  utimesSync(join(root, name), new Date(at), new Date(at));
}

async function compile(): Promise<string> {
  expect(await runCompiler(['-b', root])).toBe(0);
  return readFileSync(join(root, 'dist/late.js'), 'utf8');
}

it('makes the compiler read a file that was saved during its last run, and leaves the others alone', async () => {
  save('late.ts', "export const text = 'first';", startedAt - 1000);
  await compile();
  save('late.ts', "export const text = 'second';", startedAt + 1000);
  // If a newer compiler fails this line, `touchSavedSince` is no longer needed.
  expect(await compile()).toContain('first');
  touchSavedSince(root, ['tsconfig.json', 'late.ts', 'deleted.ts'], startedAt);
  expect(await compile()).toContain('second');
  expect(statSync(join(root, 'tsconfig.json')).mtimeMs).toBeLessThan(startedAt);
});

it('reports a watched project as compiled only with the file that was saved meanwhile', async () => {
  const watcher = pathToFileURL(join(ROOT, 'test/dist/playground/dev/watch-with-compiler.js')).href;
  // The save comes after the compiler has read the file, and is dated before the end of that compilation.
  const program = `
    import { readFileSync, statSync, utimesSync, writeFileSync } from 'node:fs';
    import { watchWithCompiler } from '${watcher}';
    process.on('SIGINT', () => process.exit());
    let isSaved = false;
    function print(line) {
      if (isSaved || !line.includes('Watching')) return;
      isSaved = true;
      const at = new Date(statSync('dist/late.js').mtimeMs - 2);
      writeFileSync('late.ts', "export const text = 'fourth';");
      utimesSync('late.ts', at, at);
    }
    const onState = (state) => state !== 'busy' && console.log(state, readFileSync('dist/late.js', 'utf8'));
    watchWithCompiler({ root: '.', projects: ['.'], sources: ['.'], print, onState });`;
  save('late.ts', "export const text = 'third';", Date.now());
  const command = new RunningCommand([process.execPath, '--input-type=module', '--eval', program], root, process.env);
  try {
    expect(await command.next(/compiled .*/)).toContain('fourth');
  } finally {
    await command.interrupt();
  }
});
