/** The declaration files of the published packages, as one text per package. */
import { readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import ts from 'typescript';
import { createProgram, findNodes, getFile, type VirtualFiles } from './compiler.js';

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

/** Everything that the entry points of a built checkout import, without comments, by package. */
export function bundleDeclarations(checkout: string): Record<string, string> {
  const entries = Object.values(readEntryPoints(checkout)).map((path) => join(checkout, path));
  const program = createProgram(entries);
  for (const entry of entries) getFile(program, entry);
  const files = program.getSourceFiles().toSorted((a, b) => (a.fileName < b.fileName ? -1 : 1));
  const bundle = (name: string): string =>
    files
      .filter(({ fileName }) => fileName.startsWith(join(checkout, 'libs', name, 'dist')))
      .map((file) => `${FILE_MARK}${relative(checkout, file.fileName)}\n${printSelfContained(program, file)}`)
      .join('');
  return Object.fromEntries(PACKAGES.map((name) => [name, bundle(name)]));
}

/** Imports of our own packages become relative, so that a snapshot refers to itself and not to today's build. */
function printSelfContained(program: ts.Program, file: ts.SourceFile): string {
  let text = ts.createPrinter({ removeComments: true, newLine: ts.NewLineKind.LineFeed }).printFile(file);
  for (const literal of findNodes(file, ts.isStringLiteral)) {
    if (!/^(@wardkeep\/|#)/.test(literal.text)) continue;
    const target = program.getTypeChecker().getSymbolAtLocation(literal)?.valueDeclaration;
    if (target === undefined || !ts.isSourceFile(target)) continue;
    const path = relative(dirname(file.fileName), target.fileName).replace(/\.d\.ts$/, '.js');
    text = text.replaceAll(literal.getText(), `'./${path}'`);
  }
  return text.replace(/^( {4})+/gm, (indent) => '\t'.repeat(indent.length / 4));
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
