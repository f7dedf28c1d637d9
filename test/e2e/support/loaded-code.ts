import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

const MARK = 'loaded: ';
const HOOK = `import { registerHooks } from 'node:module';
import { writeSync } from 'node:fs';
registerHooks({
  load(url, context, next) {
    if (url.startsWith('file:')) writeSync(2, '${MARK}' + url + '\\n');
    return next(url, context);
  },
});`;

/** Runs a program, and returns its output, the size of the code that it loaded, and the sources that were bundled into that code. */
export function loadedBy(program: string, ...args: string[]) {
  const hook = `--import=data:text/javascript,${encodeURIComponent(HOOK)}`;
  const { stdout, stderr } = spawnSync(process.execPath, [hook, program, ...args], {
    encoding: 'utf8',
    env: { ...process.env, NODE_OPTIONS: '' },
  });
  const urls = stderr.split('\n').flatMap((line) => (line.startsWith(MARK) ? line.slice(MARK.length) : []));
  const code = urls.map((url) => readFileSync(new URL(url), 'latin1')).join('\n');
  // esbuild puts each module's path in a comment before its code.
  const sources = [...new Set(code.match(/(?<=^\/\/ )(apps|libs|node_modules)\/\S+\.[cm]?js$/gm))];
  return { stdout, bytes: code.length, sources };
}
