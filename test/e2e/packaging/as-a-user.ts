import { execFile } from 'node:child_process';
import { cpSync, lstatSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, delimiter, join } from 'node:path';
import { promisify } from 'node:util';
import { ROOT } from '#scripts/processes.mjs';

/** What `npm run` tells its scripts about this checkout. The user's own npm settings, such as the registry, are kept. */
const OF_THIS_RUN = /^(NODE_OPTIONS|INIT_CWD|WARDKEEP_TEST_STEP|npm_(?!config_).*|npm_config_(local_prefix|loglevel))$/;

/**
 * A user's shell: this Node.js, and nothing of the checkout on the `PATH`. npm uses only its cache, which has had
 * the lock file's packages since this checkout was installed.
 */
export const ENV = {
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !OF_THIS_RUN.test(name))),
  PATH: [dirname(process.execPath), ...(process.env.PATH ?? '').split(delimiter)]
    .filter((folder) => !folder.includes('node_modules'))
    .join(delimiter),
  npm_config_offline: 'true',
  npm_config_audit: 'false',
  npm_config_fund: 'false',
};

/** Less garbage collection and thread switching while npm unpacks. Installed programs run without these. */
const NPM_ENV = { ...ENV, NODE_OPTIONS: '--max-semi-space-size=64', UV_THREADPOOL_SIZE: '1' };

/** Runs a command as a user would type it in `cwd`. Rejects, with its output, unless it exits 0. */
export function runAsUser(cwd: string, command: string, ...args: readonly string[]) {
  return promisify(execFile)(command, args, { cwd, env: command === 'npm' ? NPM_ENV : ENV });
}

/** Runs a documented block in bash, with `prefix` as npm's global prefix and its commands first on the `PATH`. */
export function runScriptAsUser(
  cwd: string,
  script: string,
  { prefix, env }: { readonly prefix: string; readonly env: Readonly<Record<string, string>> },
) {
  const PATH = [join(prefix, 'bin'), ENV.PATH].join(delimiter);
  const options = { cwd, env: { ...ENV, ...env, PATH, npm_config_prefix: prefix } };
  return promisify(execFile)('bash', ['-euo', 'pipefail', '-c', script], options);
}

/** Makes a clone that shares this checkout's build. Its pack scripts do not build, because other tests run from that build. */
export function linkBuiltClone(target: string): void {
  cpSync(join(ROOT, 'scripts'), join(target, 'scripts'), { recursive: true });
  const manifest = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as {
    files: string[];
    scripts: Record<string, string>;
  };
  for (const name of ['pack', 'pack:libs']) manifest.scripts[name] = `${manifest.scripts[name]!} --no-build`;
  writeFileSync(join(target, 'package.json'), JSON.stringify(manifest));
  const linked = new Set([
    'libs',
    'node_modules',
    'package-lock.json',
    ...manifest.files.map((path) => path.split('/')[0]!),
  ]);
  linked.delete('scripts');
  for (const name of linked) symlinkSync(join(ROOT, name), join(target, name));
}

/** Copies what a clone would hold if every change in the checkout were committed. */
export async function copyCheckout(target: string): Promise<void> {
  const { stdout } = await runAsUser(ROOT, 'git', 'ls-files', '-z', '--cached', '--others', '--exclude-standard');
  for (const path of stdout.split('\0').filter((name) => name !== '')) {
    const isDeleted = lstatSync(join(ROOT, path), { throwIfNoEntry: false }) === undefined;
    if (!isDeleted) cpSync(join(ROOT, path), join(target, path), { verbatimSymlinks: true });
  }
}
