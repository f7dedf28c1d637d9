/** The pages on statements and derivation labels. */
import { STATEMENT_SCHEMAS } from '@wardkeep/protocol/internal';
import { basename } from 'node:path';
import ts from 'typescript';
import { findNodes } from './find-nodes.js';
import { fieldsOf, type Field } from './fields.js';
import { code, page, sourceLink, table } from './markdown.js';
import { describe, getDeclaration, nearestCommentOf, required, sourcesOf } from './source.js';

const PROTOCOL = 'libs/protocol/';

export function statementsPage(): string {
  const calls = sourcesOf(PROTOCOL, /= defineStatement\(/)
    .flatMap((file) => findNodes(file, ts.isCallExpression))
    .filter(({ expression }) => expression.getText() === 'defineStatement');
  const textOf = (node: ts.Node | undefined): string => node?.getText().replaceAll("'", '') ?? '';
  const statements = Object.entries(STATEMENT_SCHEMAS).map(([type, schema]) => {
    const call = calls.find((each) => textOf(each.arguments[0]) === type);
    const definition = call && ts.findAncestor(call, ts.isVariableStatement);
    if (!call || !definition) throw new Error(`no defineStatement call for ${type}`);
    const signer = textOf(call.arguments[1]);
    const chapter = basename(call.getSourceFile().fileName, '.ts');
    return { type, signer, chapter, definition, fields: fieldsOf(schema, call.arguments[2]!) };
  });
  const envelope = fieldsOf(STATEMENT_SCHEMAS.vote, getDeclaration(PROTOCOL, 'defineStatement'));
  const isCommon = (field: Field, signer: string): boolean =>
    /^(type|version|federationId|epoch|signer|issuedAt)\b/.test(field.path) ||
    (field.path === 'generation' && signer === 'guardian');
  const chapters = [...new Set(statements.map(({ chapter }) => chapter))];
  const links = (chapter: string, signer: string): string =>
    statements
      .filter((each) => each.chapter === chapter && each.signer === signer)
      .map(({ type }) => `[${type}](#${type})`)
      .join(', ');
  const signers = [...new Set(statements.map(({ signer }) => signer))];
  return page(
    'Statements',
    `The ${statements.length} types of signed statement. [The protocol](../protocol/statements.md) defines how they are encoded, ` +
      'signed and verified. Byte strings are base64url without padding, and timestamps are milliseconds since 1970.',
    table(
      ['Group', 'Signer', 'Types'],
      chapters
        .flatMap((chapter) => signers.map((signer) => [chapter, signer, links(chapter, signer)]))
        .filter(([, , types]) => types !== ''),
    ),
    '## Value types',
    valueTypeTable(statements.flatMap(({ fields }) => fields)),
    '## Common fields',
    'Every body has these fields, shown here for a `vote`. Only a guardian has `signer.index` and `generation`. `federationId` is ' +
      'null in statements that are signed before the federation exists.',
    fieldTable(envelope.filter((field) => isCommon(field, 'guardian'))),
    ...chapters.flatMap((chapter) => [
      `## ${chapter.charAt(0).toUpperCase()}${chapter.slice(1)} statements`,
      ...statements
        .filter((each) => each.chapter === chapter)
        .flatMap(({ type, signer, definition, fields }) => [
          `### ${type}`,
          describe(definition, type),
          `Signer: ${signer}. Source: ${sourceLink(definition)}.`,
          fieldTable(
            requireDescribed(
              fields.filter((field) => !isCommon(field, signer)),
              definition,
            ),
          ),
        ]),
    ]),
  );
}

/** A field needs a description unless it is a constant, has a value type, or only groups other fields. */
function requireDescribed(fields: readonly Field[], definition: ts.Node): readonly Field[] {
  for (const { path, type, valueType, description } of fields)
    if (valueType === undefined && !/object|^`[^`]+`$/.test(type)) required(description, path, definition);
  return fields;
}

function valueTypeTable(fields: readonly Field[]): string {
  const types = new Map(fields.flatMap(({ valueType }) => (valueType ? [[valueType.name, valueType]] : [])));
  const rows = [...types.values()].map(({ name, encoding, declaration }) => [
    name,
    encoding,
    describe(declaration, name),
  ]);
  return table(['Type', 'Value', 'Description'], rows.sort());
}

function fieldTable(fields: readonly Field[]): string {
  const rows = fields.map(({ path, type, isOptional, description }) => [
    code(path),
    isOptional ? `${type}, optional` : type,
    description,
  ]);
  return rows.length === 0 ? 'No further fields.' : table(['Field', 'Type', 'Description'], rows);
}

/** Writes a literal with `{name}` for each interpolated value, up to the line break that ends the label. */
function labelOf(literal: ts.StringLiteralLike | ts.TemplateExpression): string {
  const placeholder = (value: ts.Node): string => {
    const inner = ts.isCallExpression(value) ? value.arguments[0]! : value;
    return `{${inner.getText().replace(/^.*\./, '')}}`;
  };
  const text = ts.isTemplateExpression(literal)
    ? literal.head.text + literal.templateSpans.map((span) => placeholder(span.expression) + span.literal.text).join('')
    : literal.text;
  return text.replace(/\n[^]*/, '\\n');
}

export function labelsPage(): string {
  const uses = sourcesOf('', /wardkeep\/\d\//)
    .flatMap((file) => findNodes(file, (node) => ts.isStringLiteralLike(node) || ts.isTemplateExpression(node)))
    .map((node) => ({ node, label: labelOf(node) }))
    // The admin app and the early-format reader only verify what is defined elsewhere.
    .filter(
      ({ node, label }) =>
        /^wardkeep\/\d\//.test(label) &&
        !/^apps\/admin|\/early-(format|recognition)\//.test(node.getSourceFile().fileName),
    );
  const rows = uses
    .filter(({ label }, at) => uses.findIndex((other) => other.label === label) === at)
    .sort((a, b) => (a.label < b.label ? -1 : 1))
    .map(({ node, label }) => [code(label), required(nearestCommentOf(node), label, node), sourceLink(node)]);
  return page(
    'Derivation labels',
    'Every domain separator that Wardkeep defines for key derivation, hashing, signing or associated data. Labels are UTF-8. ' +
      '`{name}` stands for a value, and `\\n` for a line feed that is followed by the data. Standard constructions, such as HPKE ' +
      'and the OPRF, also use the labels of their own specifications. [The protocol](../protocol/encryption.md) gives the formulas.',
    table(['Label', 'Use', 'Source'], rows),
  );
}
