/** Runs cargo and the crate's test program. All builds share a target folder outside the checkout. */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { ROOT } from '#scripts/processes.mjs';
import { cacheFolder } from '#scripts/test/prerequisites.mjs';
import type { Json } from '../portable/embedded-client.js';

export const CRATE = join(ROOT, 'libs/rust');
export const TARGET = cacheFolder('crate');
/** Covers a first build on a busy machine. */
export const BUILD_MS = 1_200_000;

interface Options {
  readonly cwd?: string;
  readonly env?: NodeJS.ProcessEnv;
  readonly input?: string;
}

/** Resolves to the program's standard output. Rejects, with all its output, unless it exits 0. */
export function outputOf(command: string, args: readonly string[], options: Options = {}): Promise<string> {
  const { cwd = CRATE, input } = options;
  const own = { CARGO_TARGET_DIR: TARGET, WARDKEEP_CHECKOUT: ROOT, NODE_OPTIONS: '', NO_PROXY: '127.0.0.1' };
  const env = { ...process.env, ...own, ...options.env };
  return new Promise((resolve, reject) => {
    const child = execFile(command, args, { cwd, env, maxBuffer: 2 ** 28, timeout: BUILD_MS }, (error, stdout) =>
      error === null ? resolve(stdout) : reject(new Error(`${error.message}\n${stdout}`)),
    );
    child.stdin?.on('error', reject).end(input);
  });
}

/** Clippy lints the crate while it compiles it. `cargo clippy` would go through all dependencies a second time. */
export const cargoWithClippy = (args: readonly string[], env: NodeJS.ProcessEnv = {}): Promise<string> =>
  outputOf('cargo', ['--locked', ...args], {
    env: { RUSTC_WORKSPACE_WRAPPER: 'clippy-driver', CLIPPY_ARGS: '-Dwarnings', ...env },
  });

/** The input of libs/rust/tests/programs/one_call.rs. */
export interface OneCall {
  readonly folder: string;
  readonly name: string;
  readonly args: readonly unknown[];
  readonly script?: string;
}

/** Builds that program, and returns a function that runs it. */
export async function buildOneCall(profile: 'debug' | 'release'): Promise<(call: OneCall) => Promise<Json>> {
  const build = ['build', '--example', 'one_call'];
  await (profile === 'debug' ? cargoWithClippy(build) : outputOf('cargo', ['--locked', ...build, '--release']));
  const program = join(TARGET, profile, 'examples/one_call');
  return async (call) => JSON.parse(await outputOf(program, [], { input: JSON.stringify(call) }));
}
