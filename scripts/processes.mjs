import { execFileSync, spawn } from 'node:child_process';
import { fileURLToPath } from 'node:url';

/** The root of the checkout, with a trailing slash. */
export const ROOT = fileURLToPath(new URL('../', import.meta.url));

export const COMPILER = `${ROOT}node_modules/@typescript/native/bin/tsc`;

/** The native compiler is a Go program whose heap mostly grows, so frequent garbage collection frees little. */
export const COMPILER_GC = { GOGC: '400', GOMEMLIMIT: '1536MiB' };

/** An option of Node.js for tools that allocate many short-lived objects, which are then cheaper to collect. */
export const LARGE_YOUNG_GENERATION = '--max-semi-space-size=64';

const DEADLY = ['SIGINT', 'SIGTERM', 'SIGHUP'];

/**
 * Has SIGTERM sent to a child when this process ends, even by `kill -9`. It repeats `libs/operator/src/tie-to-parent.ts`,
 * which explains it, because these scripts run before anything is built.
 * @param {import('node:child_process').ChildProcess} child
 * @param {{ isGroup?: boolean }} [options] whether to signal the process group of a detached child
 */
export function tieToParent(child, { isGroup = false } = {}) {
  if (child.pid === undefined) return;
  const script = `read _; kill -TERM ${isGroup ? -child.pid : child.pid}`;
  const watcher = spawn('/bin/sh', ['-c', script], { stdio: ['pipe', 'ignore', 'ignore'], cwd: '/', detached: true });
  // On a system without a shell, the child still does its work.
  watcher.once('error', () => undefined);
  child.once('exit', () => watcher.kill('SIGKILL'));
}

/**
 * Runs one program to its end in the checkout, passing signals on to it.
 * @param {string} command the program
 * @param {string[]} args its arguments
 * @param {{ env?: NodeJS.ProcessEnv, cwd?: string, stdio?: import('node:child_process').StdioOptions }} [options]
 * @returns {Promise<number>} its exit code; 128 + 15 or so when a signal ended it
 */
export function run(command, args, { env = process.env, cwd = ROOT, stdio = 'inherit' } = {}) {
  return new Promise((resolve, reject) => {
    const child = spawn(command, args, { cwd, stdio, env });
    tieToParent(child);
    const forward = (signal) => child.kill(signal);
    for (const signal of DEADLY) process.on(signal, forward);
    const done = () => {
      for (const signal of DEADLY) process.off(signal, forward);
    };
    child.once('error', (error) => {
      done();
      reject(error);
    });
    child.once('exit', (code, signal) => {
      done();
      resolve(code ?? (signal === 'SIGINT' ? 130 : 143));
    });
  });
}

/** @returns {[string, string[]]} the command line of npm, the same one that runs this script when there is one */
function npmCommand(args) {
  const npm = process.env['npm_execpath'];
  if (npm !== undefined && /npm-cli\.c?js$/.test(npm))
    return [process.execPath, [LARGE_YOUNG_GENERATION, npm, ...args]];
  return [process.platform === 'win32' ? 'npm.cmd' : 'npm', args];
}

/**
 * Runs npm.
 * @param {string[]} args its arguments
 * @param {import('node:child_process').StdioOptions} [stdio]
 * @returns {Promise<number>} its exit code
 */
export function runNpm(args, stdio = 'inherit') {
  return run(...npmCommand(args), { stdio });
}

/** @returns {Record<string, unknown>} npm's settings in this checkout, without the secret ones */
export function readNpmSettings() {
  return JSON.parse(
    execFileSync(...npmCommand(['config', 'list', '--json', '--no-update-notifier']), { cwd: ROOT, encoding: 'utf8' }),
  );
}

/**
 * Runs a program of an installed package, in this Node unless told otherwise, without npx.
 * @param {string} script path inside node_modules
 * @param {string[]} args its arguments
 * @param {Parameters<typeof run>[2] & { node?: string, nodeArgs?: string[] }} [options]
 * @returns {Promise<number>} its exit code
 */
export function runTool(script, args, { node = process.execPath, nodeArgs = [], ...options } = {}) {
  return run(node, [...nodeArgs, `${ROOT}node_modules/${script}`, ...args], options);
}

/**
 * Runs the native TypeScript compiler. The `typescript` package is the older one, whose API the linter and TypeDoc need.
 * @param {string[]} args its arguments
 * @param {Parameters<typeof run>[2]} [options]
 * @returns {Promise<number>} its exit code
 */
export function runCompiler(args, { env = process.env, ...options } = {}) {
  return run(process.execPath, [COMPILER, ...args], { ...options, env: { ...COMPILER_GC, ...env } });
}

/**
 * @param {number} pid of any user's process
 * @returns {boolean} whether it is there
 */
export function isAlive(pid) {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return error.code === 'EPERM';
  }
}
