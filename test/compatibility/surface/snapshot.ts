/** The public surface of each release, recorded in `surfaces/NAME`. */
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type ts from 'typescript';
import { ROOT } from '#scripts/processes.mjs';
import { listFiles } from '#scripts/stamp.mjs';
import type { RouteDeclaration } from '@wardkeep/protocol/internal';
import { readCommands } from './commands.js';
import { compareExports, type BrokenExport } from './compare-exports.js';
import { createProgram } from './compiler.js';
import { bundleDeclarations, PACKAGES, readEntryPoints, unbundleDeclarations } from './declarations.js';

const SURFACES = join(ROOT, 'test/compatibility/surfaces');

/** The commit before the first release. What it had and is gone is listed in docs/reference/deprecated.md. */
export const EARLY_RELEASE = 'e0ae1f16';

/** The parts of the surface that are lists of facts. Each is one file with one fact per line. */
export const LISTS = ['commands', 'json', 'routes', 'environment'] as const;
/** `required` lists the flags that must be given. There an addition breaks callers, and a removal does not. */
export type Lists = Readonly<Record<(typeof LISTS)[number] | 'required', readonly string[]>>;

const sorted = (lines: readonly string[]): string[] => [...new Set(lines)].sort();

const beginsAnother = (line: string, lines: readonly string[]): boolean =>
  lines.some((other) => other.startsWith(line) && ['.', ':', '['].includes(other.charAt(line.length)));

/** Reads the lists from a built checkout. */
export async function readLists(checkout: string): Promise<Lists> {
  const { commands, json, required } = await readCommands(checkout);
  // A test of the node holds this table equal to what the node serves.
  const table = pathToFileURL(join(checkout, 'libs/protocol/dist/api/routes/all.js'));
  const { ALL_ROUTES } = (await import(table.href)) as { ALL_ROUTES: readonly RouteDeclaration[] };
  const routes = ALL_ROUTES.map(({ method, path, access }) =>
    `${method} ${path} | ${access.listener}`.replaceAll(/:\w+/g, '*'),
  );
  return {
    commands: sorted(commands),
    required: sorted(required),
    json: sorted(json),
    routes: sorted(routes),
    environment: sorted(readEnvironment(checkout)),
  };
}

function readEnvironment(checkout: string): string[] {
  const programs = ['apps/cli', 'apps/guardian', ...PACKAGES.map((name) => `libs/${name}`)];
  return programs.flatMap((program) =>
    listFiles(checkout, [`${program}/src`], /\.ts$/)
      .filter((path) => !/\.(spec|fixture)\.ts$|\/(testing|generated)\//.test(path))
      .flatMap((path) => [...readFileSync(join(checkout, path), 'utf8').matchAll(/\benv\.([A-Z][A-Z0-9_]+)/g)])
      .map(([, name = '']) => `${program} ${name}`),
  );
}

/**
 * Records the surface of a built checkout. Every release has a folder of its own, which is never written again.
 *
 * @returns the new folder
 */
export async function recordSurface(checkout: string, name: string): Promise<string> {
  if (!/^\w[\w.-]*$/.test(name)) throw new Error(`"${name}" is not a release name: use a version or a commit`);
  const folder = join(SURFACES, name);
  if (existsSync(folder)) throw new Error(`the surface of ${name} is already recorded, and a record never changes`);
  const lists = await readLists(checkout);
  // A line that only begins longer ones says nothing more than they do.
  const fields = lists.json.filter((line) => !beginsAnother(line, lists.json));
  const files = {
    'entry-points.txt': Object.entries(readEntryPoints(checkout))
      .map((entry) => `${entry.join(' ')}\n`)
      .join(''),
    ...Object.fromEntries(Object.entries(bundleDeclarations(checkout)).map(([each, text]) => [`${each}.d.txt`, text])),
    ...Object.fromEntries(
      Object.entries({ ...lists, json: fields }).map(([each, lines]) => [`${each}.txt`, `${lines.join('\n')}\n`]),
    ),
  };
  const unfinished = join(SURFACES, `.${name}`);
  rmSync(unfinished, { recursive: true, force: true });
  mkdirSync(unfinished, { recursive: true });
  for (const [file, text] of Object.entries(files)) writeFileSync(join(unfinished, file), text);
  renameSync(unfinished, folder);
  return folder;
}

/** The names of all recorded releases. */
export const listReleases = (): string[] => readdirSync(SURFACES).filter((name) => !name.startsWith('.'));

/** The record of the highest version. Those named after a commit are older than all of them. */
export function getNewestRecord(): string {
  const versions = listReleases().filter((name) => /^\d+\.\d+\.\d+$/.test(name));
  const newest = versions.sort((a, b) => a.localeCompare(b, 'en', { numeric: true })).at(-1);
  if (newest === undefined) throw new Error('no version is recorded: run `npm run release:surface`');
  return newest;
}

const readRecord = (release: string, file: string): string => readFileSync(join(SURFACES, release, file), 'utf8');

/** The lines of a recorded list. */
export const readRecordedList = (release: string, list: string): string[] =>
  readRecord(release, `${list}.txt`).trimEnd().split('\n');

/** The lines of a current list that a release's record lacks. */
export function findUnrecordedLines(release: string, list: string, lines: readonly string[]): string[] {
  const recorded = readRecordedList(release, list);
  const known = new Set(recorded);
  return lines.filter((line) => !known.has(line) && !(list === 'json' && beginsAnother(line, recorded)));
}

/** The flags in `required` that a call written against a release may lack. Commands that are new since then are left out. */
export function findNewlyRequired(release: string, required: readonly string[]): string[] {
  const [commands, before] = [readRecordedList(release, 'commands'), readRecordedList(release, 'required')];
  return required.filter((line) => commands.includes(line.replace(/ --\S+$/, '')) && !before.includes(line));
}

type EntryPoints = Readonly<Record<string, string | undefined>>;
type BrokenEntryExport = BrokenExport & { readonly entry: string };

/** One program with the declarations of a release and of this checkout, and the entry points of each as absolute paths. */
function loadWithRecord(release: string): { program: ts.Program; recorded: EntryPoints; current: EntryPoints } {
  // Inside the checkout, so that `zod` resolves to the same files for both versions.
  const folder = join(SURFACES, release);
  const frozen = PACKAGES.flatMap((name) => [...unbundleDeclarations(readRecord(release, `${name}.d.txt`), folder)]);
  const below = (root: string, entries: string[][]): Record<string, string> =>
    Object.fromEntries(entries.map(([entry = '', path = '']) => [entry, join(root, path)]));
  const lines = readRecordedList(release, 'entry-points').map((line) => line.split(' '));
  const current = below(ROOT, Object.entries(readEntryPoints(ROOT)));
  return { program: createProgram(Object.values(current), new Map(frozen)), recorded: below(folder, lines), current };
}

function compareEntryPoints(program: ts.Program, wanted: EntryPoints, offered: EntryPoints): BrokenEntryExport[] {
  return Object.entries(wanted).flatMap(([entry, path = '']) => {
    const other = offered[entry];
    if (other === undefined) return [{ entry, name: '*', breaks: [': entry point removed'] }];
    return compareExports(program, path, other).map((broken) => ({ entry, ...broken }));
  });
}

/** The exports of a release that this checkout lacks or has changed incompatibly, with the entry point of each. */
export function findBrokenExports(release: string): BrokenEntryExport[] {
  const { program, recorded, current } = loadWithRecord(release);
  return compareEntryPoints(program, recorded, current);
}

/** The exports of this checkout that a release's record lacks, or that have gained a member, an argument or a value since. */
export function findUnrecordedExports(release: string): string[] {
  const { program, recorded, current } = loadWithRecord(release);
  return compareEntryPoints(program, current, recorded).map(({ entry, name }) => `${entry} ${name}`);
}
