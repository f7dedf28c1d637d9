/** The public surface and its records. A record is a folder, and is passed as its path. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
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

/** The surface of every release so far. */
export const CURRENT_RECORD = join(SURFACES, 'current');
/** The commit before the first release. What it had and is gone is listed in docs/reference/deprecated.md. */
export const EARLY_RECORD = join(SURFACES, 'e0ae1f16');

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
 * Replaces a record with the surface of this checkout. A record therefore includes all that it has ever held.
 *
 * @throws Error that lists the incompatible changes, if there are any; the record is then unchanged
 */
export function updateRecord(record: string, lists: Lists): void {
  const breaks = findBreaks(record, lists);
  if (breaks.length > 0)
    throw new Error(['nothing was recorded, because these changes break existing programs:', ...breaks].join('\n  '));
  const { bundle, entryPoints } = bundleDeclarations(ROOT);
  // A line that only begins longer ones says nothing more than they do.
  const json = lists.json.filter((line) => !beginsAnother(line, lists.json));
  writeFileSync(join(record, 'exports.d.txt'), bundle);
  for (const [name, lines] of Object.entries({ ...lists, json, 'entry-points': entryPoints }))
    writeFileSync(join(record, `${name}.txt`), `${lines.join('\n')}\n`);
}

/** Every way in which this checkout breaks a program that was written against a record. */
export function findBreaks(record: string, lists: Lists): string[] {
  return [
    ...findBrokenExports(record).flatMap(({ entry, name, breaks }) => breaks.map((each) => `${entry} ${name}${each}`)),
    ...LISTS.flatMap((list) => findRemovedLines(record, list, lists[list])).map((line) => `${line}: removed`),
    ...findNewlyRequired(record, lists.required).map((line) => `${line}: now required`),
  ];
}

const readRecord = (record: string, file: string): string => readFileSync(join(record, file), 'utf8');

/** The lines of a recorded list. */
export const readRecordedList = (record: string, list: string): string[] =>
  readRecord(record, `${list}.txt`).trimEnd().split('\n');

/** The recorded lines that a current list lacks. */
export function findRemovedLines(record: string, list: string, lines: readonly string[]): string[] {
  const present = new Set(lines);
  return readRecordedList(record, list).filter((line) => !present.has(line));
}

/** The lines of a current list that a record lacks. */
export function findUnrecordedLines(record: string, list: string, lines: readonly string[]): string[] {
  const recorded = readRecordedList(record, list);
  const known = new Set(recorded);
  return lines.filter((line) => !known.has(line) && !(list === 'json' && beginsAnother(line, recorded)));
}

/** The flags in `required` that a call written against a record may lack. Commands that are new since then are left out. */
export function findNewlyRequired(record: string, required: readonly string[]): string[] {
  const [commands, before] = [readRecordedList(record, 'commands'), readRecordedList(record, 'required')];
  return required.filter((line) => commands.includes(line.replace(/ --\S+$/, '')) && !before.includes(line));
}

type EntryPoints = Readonly<Record<string, string | undefined>>;
type BrokenEntryExport = BrokenExport & { readonly entry: string };

/** One program with the declarations of a record and of this checkout, and the entry points of each as absolute paths. */
function loadWithRecord(record: string): { program: ts.Program; recorded: EntryPoints; current: EntryPoints } {
  // Inside the checkout, so that `zod` resolves to the same files for both versions.
  const folder = SURFACES;
  const bundles = readdirSync(record).filter((file) => file.endsWith('.d.txt'));
  const frozen = bundles.flatMap((file) => [...unbundleDeclarations(readRecord(record, file), folder)]);
  const below = (root: string, entries: string[][]): Record<string, string> =>
    Object.fromEntries(entries.map(([entry = '', path = '']) => [entry, join(root, path)]));
  const lines = readRecordedList(record, 'entry-points').map((line) => line.split(' '));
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

/** The exports of a record that this checkout lacks or has changed incompatibly, with the entry point of each. */
export function findBrokenExports(record: string): BrokenEntryExport[] {
  const { program, recorded, current } = loadWithRecord(record);
  return compareEntryPoints(program, recorded, current);
}

/** The exports of this checkout that a record lacks, or that have gained a member, an argument or a value since. */
export function findUnrecordedExports(record: string): string[] {
  const { program, recorded, current } = loadWithRecord(record);
  return compareEntryPoints(program, current, recorded).map(({ entry, name }) => `${entry} ${name}`);
}
