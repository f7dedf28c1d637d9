/** The declaration files of the published packages, as one text. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createProgram, type VirtualFiles } from './compiler.js';
import { flattenDeclarations } from './flatten.js';

export const PACKAGES = ['crypto', 'protocol', 'client'] as const;

const FILE_MARK = '//// ';

/** The declaration file of every public entry point, by import specifier. Paths are relative to the checkout. */
export function readEntryPoints(checkout: string): Record<string, string> {
  return Object.fromEntries(
    PACKAGES.flatMap((name) => {
      const { exports } = JSON.parse(readFileSync(join(checkout, 'libs', name, 'package.json'), 'utf8')) as {
        exports: Record<string, { types: string }>;
      };
      return Object.entries(exports)
        .filter(([path]) => path !== './internal')
        .map(([path, { types }]) => [join('@wardkeep', name, path), join('libs', name, types)]);
    }),
  );
}

/** The public declarations of a built checkout, and a line for each entry point that names its file in the bundle. */
export function bundleDeclarations(checkout: string): { bundle: string; entryPoints: string[] } {
  const entries = Object.entries(readEntryPoints(checkout));
  const fileOf = (entry: string): string => `${entry.split('/').slice(1).join('-')}.d.ts`;
  const paths = Object.fromEntries(entries.map(([entry, path]) => [fileOf(entry), join(checkout, path)]));
  const files = Object.entries(flattenDeclarations(createProgram(Object.values(paths)), paths));
  return {
    bundle: files.map(([file, text]) => `${FILE_MARK}${file}\n${text}`).join(''),
    entryPoints: entries.map(([entry]) => `${entry} ${fileOf(entry)}`),
  };
}

/** The files of a bundle, placed under `folder`. */
export function unbundleDeclarations(bundle: string, folder: string): VirtualFiles {
  const [, ...files] = bundle.split(new RegExp(`^${FILE_MARK}`, 'm'));
  return new Map(
    files.map((text) => {
      const end = text.indexOf('\n');
      return [join(folder, text.slice(0, end)), text.slice(end + 1)];
    }),
  );
}
