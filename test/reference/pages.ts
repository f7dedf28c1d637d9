/** All generated files of docs/reference. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { ROOT } from '#scripts/processes.mjs';
import { findNodes } from '../compatibility/surface/compiler.js';
import { auditScopePage } from './audit-scope.js';
import { cliPage, renamedCommands } from './cli.js';
import { conditionsPage } from './conditions.js';
import { configurationPage } from './configuration.js';
import { errorsPage } from './errors.js';
import { limitsPage } from './limits.js';
import { code, table } from './markdown.js';
import { labelsPage, statementsPage } from './protocol.js';
import { sourcesOf } from './source.js';
import { webhooksPage } from './webhooks.js';

export const REFERENCE = join(ROOT, 'docs/reference');

/** Renders each file. A renderer throws if an item has no description. */
export const PAGES: Readonly<Record<string, () => string>> = {
  'cli.md': cliPage,
  'conditions.md': conditionsPage,
  'configuration.md': configurationPage,
  'errors.md': errorsPage,
  'limits.md': limitsPage,
  'statements.md': statementsPage,
  'derivation-labels.md': labelsPage,
  'webhooks.md': webhooksPage,
  'audit-scope.md': auditScopePage,
  'deprecated.md': deprecatedPage,
};

/** The page is written by hand, except for the tables between `<!-- generated: NAME -->` and `<!-- end -->`. */
function deprecatedPage(): string {
  const tables: Record<string, string> = {
    commands: table(
      ['Former name', 'Current name'],
      renamedCommands().map((row) => row.map(code)),
    ),
    exports: table(['Package', 'Former name', 'Current name'], renamedExports()),
  };
  return readFileSync(join(REFERENCE, 'deprecated.md'), 'utf8').replaceAll(
    /(<!-- generated: (\w+) -->)[^]*?(<!-- end -->)/g,
    (_, open: string, name: string, close: string) => [open, tables[name], close].join('\n\n'),
  );
}

/** Lists the deprecated exports that are plain aliases of the name in their "Use `name`." comment. */
function renamedExports(): string[][] {
  const isAlias = (node: ts.Node) =>
    ts.isExportSpecifier(node) || ts.isVariableStatement(node) || ts.isTypeAliasDeclaration(node);
  const files = sourcesOf('libs/', /@deprecated/).filter(({ fileName }) => fileName.includes('/deprecated'));
  const rows = files.flatMap((file) =>
    findNodes(file, isAlias).flatMap((node) => {
      const [, current] = /@deprecated Use `(\w+)`\. \*\//.exec(file.text.slice(node.pos, node.getStart())) ?? [];
      if (current === undefined || !new RegExp(`\\b${current}( as |;)`).test(node.getText())) return [];
      const { name } = ts.isVariableStatement(node) ? node.declarationList.declarations[0]! : node;
      return [[`@wardkeep/${file.fileName.split('/')[1]}`, name.getText(), current].map(code)];
    }),
  );
  return rows.sort((a, b) => (a.join().toLowerCase() < b.join().toLowerCase() ? -1 : 1));
}
