/** docs/reference/configuration.md, from the schema of `node.json` and each use of an environment variable. */
import { NodeFile } from '@wardkeep/guardian/dist/platform/config/node-config.js';
import ts from 'typescript';
import { findNodes } from './find-nodes.js';
import { fieldsOf } from './fields.js';
import { code, page, table } from './markdown.js';
import { getDeclaration, nearestCommentOf, required, sourcesOf } from './source.js';

const GUARDIAN = 'apps/guardian/';
const PROGRAMS = { wardkeep: 'apps/cli/', 'wardkeep-guardian': GUARDIAN };

export function configurationPage(): string {
  return page(
    'Configuration',
    'A node reads `node.json` in its folder, which `wardkeep guardian init` writes. Unknown keys are rejected, and relative paths ' +
      'start at the folder. SIGHUP reloads the settings marked below; the others need a restart. Mail, webhooks and scheduled ' +
      'share files are set in the admin app and stored in the database.',
    '## node.json',
    table(['Key', 'Type', 'Default', 'Reloads', 'Description'], settings()),
    '## Rate limits',
    'Each bucket is a token bucket per client address. `rateLimits` overrides a bucket by name, for example ' +
      '`{"login": {"perMinute": 10, "burst": 5}}`. The buckets and their defaults are under [limits](limits.md#request-rates).',
    '## Environment variables',
    table(['Variable', 'Read by', 'Description'], variables()),
  );
}

function settings(): string[][] {
  const source = getDeclaration(GUARDIAN, 'NodeFile');
  const reloadable = findNodes(getDeclaration(GUARDIAN, 'RELOADABLE'), ts.isStringLiteral).map(({ text }) => text);
  return fieldsOf(NodeFile, source).map((field) => [
    code(field.path),
    field.type,
    field.default === undefined ? (field.isOptional ? 'none' : 'required') : code(JSON.stringify(field.default)),
    reloadable.includes(field.path.split('.')[0]!) ? 'yes' : '',
    required(field.description, field.path, source),
  ]);
}

/** The comment on a use of a variable reads "NAME: description". */
function variables(): string[][] {
  return Object.entries(PROGRAMS).flatMap(([program, folder]) =>
    sourcesOf(folder, /process\.env\./)
      .flatMap((file) => findNodes(file, ts.isPropertyAccessExpression))
      .filter(({ expression }) => expression.getText() === 'process.env')
      // A variable that is extended is read and assigned in one statement, and gets one row.
      .filter(
        (use) =>
          !(
            ts.isBinaryExpression(use.parent) &&
            use.parent.left === use &&
            use.parent.operatorToken.kind === ts.SyntaxKind.EqualsToken
          ),
      )
      .map((use) => {
        const name = use.name.text;
        const description = nearestCommentOf(use).split(`${name}: `)[1] ?? '';
        return [code(name), code(program), required(description, name, use)];
      }),
  );
}
