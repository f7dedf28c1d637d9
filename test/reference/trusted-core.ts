/** The files that a node relies on to release, keep or hand over a share, found by following imports. */
import { posix } from 'node:path';
import ts from 'typescript';
import { code, page, table } from './markdown.js';
import { sourcesOf } from './source.js';

/** Each part begins at the node's files that match, and leaves out what an earlier part lists. */
const PARTS: readonly (readonly [title: string, roots: RegExp])[] = [
  [
    'Tickets, evaluations and releases',
    /\/(ticket|evaluation|release|rehearsal|recovery-claim|inheritance-claim)\.service\.ts$/,
  ],
  [
    'Storing and erasing the facts',
    /\.handler\.ts$|\/(staging|commit|vote|override|match|will|unlock|delivery-result)\.service\.ts$|\/(retirement|record|claim-expiry)\.worker\.ts$/,
  ],
  ['Reshare, repair and share files', /\/modules\/(reshare|repair|share-files)\/.*\.(worker|controller)\.ts$/],
];
const INTERNAL = /^@wardkeep\/(\w+)\/internal$/;

export function trustedCorePage(): string {
  const sources = ['apps/guardian/', 'libs/protocol/', 'libs/crypto/'].flatMap((folder) => sourcesOf(folder, /./));
  const files = new Map(sources.map((file) => [file.fileName, file]));
  const seen = new Set<string>();
  const sections = PARTS.flatMap(([title, roots]) => {
    const found = new Set([...files.keys()].filter((name) => name.startsWith('apps/') && roots.test(name)));
    for (const name of found) for (const next of importsOf(name, files)) if (files.has(next)) found.add(next);
    const own = [...found].filter((name) => !seen.has(name)).sort();
    for (const name of own) seen.add(name);
    const namesIn = (folder: string) =>
      own.filter((name) => posix.dirname(name) === folder).map((name) => posix.basename(name, '.ts'));
    const folders = [...new Set(own.map((name) => posix.dirname(name)))].sort();
    const rows = folders.map((folder) => [code(folder), namesIn(folder).join(', ')]);
    return [`## ${title}`, `${own.length} files.`, table(['Folder', 'Files'], rows)];
  });
  const intro =
    'These files decide whether a node releases, keeps or hands over a share. The list follows the imports of values from the ' +
    "services that do so. It leaves out the client, third-party packages, operators' authentication, and implementations that " +
    'are injected behind an abstract class, such as the database drivers. See the [audit guide](../security/audit-guide.md).';
  const opener =
    'Whoever runs the [opener](../operations/opener.md) trusts only `docs/protocol/wardkeep_open.py`, Python and libargon2.';
  return page('Trusted core', intro, opener, ...sections);
}

type Files = ReadonlyMap<string, ts.SourceFile>;

/** A file's imports and re-exports of values, with the names that each takes; null if it takes all. */
function linksOf(name: string, files: Files): { readonly from: string; readonly names: string[] | null }[] {
  return (files.get(name)?.statements ?? []).flatMap((node) => {
    if (!ts.isImportDeclaration(node) && !ts.isExportDeclaration(node)) return [];
    if (node.moduleSpecifier === undefined || /^\w+ type /.test(node.getText())) return [];
    const clause = ts.isImportDeclaration(node) ? node.importClause?.namedBindings : node.exportClause;
    const elements = clause !== undefined && 'elements' in clause ? [...clause.elements] : null;
    const names = elements?.filter((each) => !each.isTypeOnly).map((each) => (each.propertyName ?? each.name).text);
    const specifier = node.moduleSpecifier.getText().slice(1, -1);
    const from = specifier.startsWith('.')
      ? posix.join(posix.dirname(name), specifier).replace(/\.js$/, '.ts')
      : specifier.replace(INTERNAL, 'libs/$1/src/internal.ts').replace(/^#(.*)/, 'libs/crypto/src/$1/node.ts');
    return names?.length === 0 ? [] : [{ from, names: names ?? null }];
  });
}

/** Looks through a library's entry point, to the files that define the imported names. */
function importsOf(name: string, files: Files, wanted: readonly string[] | null = null): string[] {
  return linksOf(name, files)
    .filter(({ names }) => wanted === null || names === null || names.some((each) => wanted.includes(each)))
    .flatMap(({ from, names }) =>
      /\/src\/(internal|current)\.ts$/.test(from) ? importsOf(from, files, names ?? wanted) : [from],
    );
}
