// Builds the guardian and the CLI of a commit from git history, and its portal for a test that needs it.
import { execFile, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, symlinkSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join, relative } from 'node:path';
import { promisify } from 'node:util';
import { COMPILER_GC, ROOT } from '#scripts/processes.mjs';
import { fingerprintContent, STAMPS } from '#scripts/stamp.mjs';

/** Below this checkout's `node_modules`, so that a build without packages of its own resolves this checkout's. */
const CACHE = join(STAMPS, 'commits');
/** Ignored by git, and on the cache's file system. */
const SCRATCH = join(ROOT, 'dist/commits');
const COMPILER = join(ROOT, 'node_modules/@typescript/native/bin/tsc');
/** The programs that are built, and the development packages that decide what a build emits. */
const ROOTS = ['apps/guardian', 'apps/cli', 'node_modules/prisma', 'node_modules/esbuild'];

type Ranges = Readonly<Record<string, string>>;

interface LockedPackage {
  readonly version?: string;
  readonly link?: boolean;
  readonly resolved?: string;
  readonly dependencies?: Ranges;
  readonly optionalDependencies?: Ranges;
  readonly peerDependencies?: Ranges;
}

/** The `packages` of a lock file, by path. */
export type LockedPackages = Readonly<Record<string, LockedPackage | undefined>>;

const lockOf = (checkout: string): LockedPackages =>
  JSON.parse(readFileSync(join(checkout, 'package-lock.json'), 'utf8')).packages as LockedPackages;

/** @returns Whether this clone has the commit; a shallow one does not. */
export const hasCommit = (commit: string): boolean =>
  spawnSync('git', ['cat-file', '-e', `${commit}^{commit}`], { cwd: ROOT }).status === 0;

/** @returns The path that Node.js loads for `name` when the package at `from` imports it. */
function resolveIn(packages: LockedPackages, from: string, name: string): string | undefined {
  for (let folder = from; ; folder = dirname(folder)) {
    const path = join(folder, 'node_modules', name);
    const entry = packages[path];
    if (entry !== undefined) return entry.link === true ? entry.resolved : path;
    if (folder === '.') return undefined;
  }
}

/** @returns Whether everything that a commit's guardian and CLI import or are built with resolves to the same version. */
export function canReuse(wanted: LockedPackages, installed: LockedPackages): boolean {
  const seen = new Set<string>();
  const isSame = (path: string, here: string | undefined): boolean => {
    if (here === undefined) return false;
    if (seen.has(`${path} ${here}`)) return true;
    seen.add(`${path} ${here}`);
    const { version, dependencies, optionalDependencies, peerDependencies } = wanted[path] ?? {};
    // A workspace is built from the commit's own sources, whatever its version.
    if (path.includes('node_modules/') && installed[here]?.version !== version) return false;
    return Object.keys({ ...dependencies, ...optionalDependencies, ...peerDependencies }).every((name) => {
      const dependency = resolveIn(wanted, path, name);
      return dependency === undefined || isSame(dependency, resolveIn(installed, here, name));
    });
  };
  return ROOTS.every((path) => isSame(path, path));
}

/**
 * Builds a commit, or finds its earlier build. The cache is keyed by the commit and by this checkout's lock file.
 *
 * @returns The root of the built checkout.
 */
export async function buildCommit(commit: string): Promise<string> {
  const target = join(CACHE, `${commit.slice(0, 12)}-${fingerprintContent(ROOT, ['package-lock.json']).slice(0, 12)}`);
  if (existsSync(target)) return target;
  mkdirSync(CACHE, { recursive: true });
  // The compiler cannot write declarations for a project that has its own packages and lies within `node_modules`.
  mkdirSync(SCRATCH, { recursive: true });
  const folder = mkdtempSync(join(SCRATCH, 'partial-'));
  try {
    await run(ROOT, 'git', 'archive', `--output=${join(folder, 'source.tar')}`, commit);
    await run(folder, 'tar', '-xf', 'source.tar');
    rmSync(join(folder, 'source.tar'));
    if (canReuse(lockOf(folder), lockOf(ROOT))) linkPackages(folder);
    else await run(folder, 'npm', 'ci', '--no-audit', '--no-fund', '--ignore-scripts');
    await run(folder, process.execPath, 'apps/guardian/scripts/generate.mjs');
    // Its types were checked when it was released.
    await run(folder, process.execPath, COMPILER, '--build', '--noCheck', 'apps/guardian', 'apps/cli');
    await run(folder, process.execPath, 'apps/guardian/scripts/bundle.mjs');
    if (!existsSync(target)) renameSync(folder, target);
    return target;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** @returns The folder of a commit's built portal. */
export async function buildPortalOf(commit: string): Promise<string> {
  const source = join(await buildCommit(commit), 'apps/portal');
  const target = join(source, 'dist');
  if (existsSync(target)) return target;
  const manifest = createRequire(join(source, 'package.json')).resolve('vite/package.json');
  const vite = [
    process.execPath,
    join(dirname(manifest), 'bin/vite.js'),
    'build',
    '--outDir',
    'partial',
    '--emptyOutDir',
  ];
  await run(source, 'env', 'NODE_ENV=production', ...vite);
  renameSync(join(source, 'partial'), target);
  return target;
}

/** Links the commit's own workspaces, and the packages that npm nests in them. All others resolve upwards. */
function linkPackages(folder: string): void {
  for (const [path, { link, resolved } = {}] of Object.entries(lockOf(folder))) {
    if (link !== true || resolved === undefined) continue;
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    symlinkSync(relative(dirname(path), resolved), join(folder, path));
    const nested = join(resolved, 'node_modules');
    if (existsSync(join(ROOT, nested))) symlinkSync(join(ROOT, nested), join(folder, nested));
  }
}

async function run(cwd: string, command: string, ...args: readonly string[]): Promise<void> {
  try {
    await promisify(execFile)(command, args, { cwd, env: { ...COMPILER_GC, ...process.env, NODE_OPTIONS: '' } });
  } catch (cause) {
    const { stdout, stderr } = cause as { stdout?: string; stderr?: string };
    throw new Error(`${[command, ...args].join(' ')} failed:\n${stdout ?? ''}${stderr ?? ''}`, { cause });
  }
}
