/** Builds what each engine runs: the portable client, the example bridge, and any further script. */
import { execFile, spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { cp, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { ROOT } from '#scripts/processes.mjs';

const run = promisify(execFile);
const SHELL = join(ROOT, 'test/portable/in-engine/shell.js');
export const SCRIPT = join(ROOT, 'libs/client/dist/portable/wardkeep.js');
export const BRIDGE = join(ROOT, 'docs/examples/native-wallet/bridge.js');

/** The command of each engine's shell. iOS gives apps no JIT compiler. */
export const ENGINES = {
  Hermes: ['hermes'],
  QuickJS: ['qjs', '--std', '--script', SHELL],
  JavaScriptCore: ['jsc', '--useJIT=false', SHELL],
} as const;
export type EngineName = keyof typeof ENGINES;

export interface Program {
  readonly engine: EngineName;
  /** A script, or bytecode for Hermes. */
  readonly code: Buffer;
  /** For Hermes, the compiled module that carries input. */
  readonly template?: Buffer;
}

/** The only Hermes that npm has as a program, and the compiler of the one in current React Native. */
const HERMES = {
  runnable: { profile: 'default', compiler: 'hermes-engine-cli/linux64-bin/hermesc' },
  current: { profile: 'hermes-stable', compiler: 'hermes-compiler/hermesc/linux64-bin/hermesc' },
};

const shellFiles = async () => ({
  'shell.js': await readFile(SHELL, 'utf8'),
  'input-10000000.js': `module.exports = '${'~'.repeat(16_000)}';`,
  'metadata.json': JSON.stringify({ segments: { 0: ['shell.js', 'bundle.js'], 1: ['input-10000000.js'] } }),
});

/** Starts the engine's shell in a process group of its own, without the options that tests give to Node.js. */
export function startShell({ engine, code, template }: Program): ChildProcessWithoutNullStreams {
  const options = { env: { PATH: process.env['PATH'] }, detached: true };
  const [command, ...args] = ENGINES[engine];
  if (template === undefined) return spawn(command, args, options);
  const folder = mkdtempSync(join(tmpdir(), 'wardkeep-hermes-'));
  writeFileSync(join(folder, 'app.hbc'), code);
  writeFileSync(join(folder, 'app.hbc.1'), template);
  const shell = spawn(process.execPath, [join(ROOT, 'test/portable/react-native/hermes-shell.mjs'), folder], options);
  return shell.on('close', () => rmSync(folder, { recursive: true }));
}

/**
 * Bundles an app that depends on the client with Metro, and compiles it.
 *
 * @param files - the app's sources, beginning with `index.js`
 */
export async function buildApp(
  files: Record<string, string>,
  hermes: keyof typeof HERMES = 'runnable',
): Promise<Program> {
  const modules = process.env['WARDKEEP_REACT_NATIVE_MODULES'] ?? '';
  const { profile, compiler } = HERMES[hermes];
  const project = await mkdtemp(join(tmpdir(), 'wardkeep-metro-'));
  try {
    for (const path of ['crypto', 'client'].flatMap((name) => [`${name}/package.json`, `${name}/dist`]))
      await cp(join(ROOT, 'libs', path), join(project, 'node_modules/@wardkeep', path), { recursive: true });
    for (const [name, text] of Object.entries({ 'package.json': '{}', ...(await shellFiles()), ...files }))
      await writeFile(join(project, name), text);
    await run(process.execPath, [join(ROOT, 'test/portable/react-native/bundle.cjs'), project, modules, profile]);
    const compile = (...args: string[]) =>
      run(join(modules, compiler), ['-O', '-w', '-emit-binary', '-out=app.hbc', ...args], { cwd: project });
    await (hermes === 'current' ? compile('bundle.js') : compile('-commonjs', '.'));
    const program: Program = { engine: 'Hermes', code: await readFile(join(project, 'app.hbc')) };
    return hermes === 'current' ? program : { ...program, template: await readFile(join(project, 'app.hbc.1')) };
  } finally {
    await rm(project, { recursive: true });
  }
}

/** An app that imports both packages by their plain names, so that Metro's export conditions select the build. */
export const appWith = async (module: string): Promise<Record<string, string>> => ({
  'index.js': `import './global.js'; import './bridge.js';`,
  'global.js': `import * as all from './module.js'; globalThis.Wardkeep = all;`,
  'module.js': module,
  'bridge.js': await readFile(BRIDGE, 'utf8'),
});
export const CLIENT_MODULE = `export * from '@wardkeep/client'; export { SecretBytes } from '@wardkeep/crypto';`;

/** Hermes gets a Metro bundle, and the others get the single file as it is shipped. */
export async function clientProgram(engine: EngineName): Promise<Program> {
  if (engine === 'Hermes') return buildApp(await appWith(CLIENT_MODULE));
  return { engine, code: Buffer.concat([await readFile(SCRIPT), await readFile(BRIDGE)]) };
}
