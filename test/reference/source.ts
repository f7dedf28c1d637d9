/** Reads declarations and their comments from the product's sources. Only syntax is parsed, which keeps it fast. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { ROOT } from '#scripts/processes.mjs';
import { listFiles } from '#scripts/stamp.mjs';
import { findNodes } from './find-nodes.js';

const TEXTS = new Map(
  listFiles(ROOT, ['libs', 'apps'], /\/src\/.*\.ts$/)
    .filter((path) => !/\.(spec|fixture)\.ts$|\/(testing|generated)\//.test(path))
    .map((path) => [path, readFileSync(join(ROOT, path), 'utf8')]),
);
const parsed = new Map<string, ts.SourceFile>();

/**
 * Parses the product files below `folder` whose text matches `containing`, and whose base name is `name` if given.
 * File names are relative to the root.
 */
export function sourcesOf(folder: string, containing: RegExp, name = ''): ts.SourceFile[] {
  return [...TEXTS]
    .filter(
      ([path, text]) => path.startsWith(folder) && (name === '' || path.endsWith(`/${name}`)) && containing.test(text),
    )
    .map(([path, text]) => {
      const file = parsed.get(path) ?? ts.createSourceFile(path, text, ts.ScriptTarget.Latest, true);
      parsed.set(path, file);
      return file;
    });
}

/** The top-level constant, function or interface with this name in a file. */
export function findDeclaration(file: ts.SourceFile, name: string): ts.Node | undefined {
  return file.statements.find((statement) =>
    ts.isVariableStatement(statement)
      ? statement.declarationList.declarations.some((each) => each.name.getText() === name)
      : (ts.isFunctionDeclaration(statement) || ts.isInterfaceDeclaration(statement)) && statement.name?.text === name,
  );
}

/** Finds a top-level declaration anywhere below `folder`, so that moving its file does not break the generator. */
export function getDeclaration(folder: string, name: string): ts.Node {
  const files = sourcesOf(folder, new RegExp(`(const|function|interface) ${name}\\b`));
  const [found, ...others] = files.flatMap((file) => findDeclaration(file, name) ?? []);
  if (found === undefined || others.length > 0) throw new Error(`expected one declaration of ${name} in ${folder}`);
  return found;
}

/** The properties of the first object literal in a node. */
export function propertiesOf(node: ts.Node): ts.PropertyAssignment[] {
  return findNodes(node, ts.isObjectLiteralExpression)[0]?.properties.filter(ts.isPropertyAssignment) ?? [];
}

/** A property's name without quotes. */
export const nameOf = ({ name }: { readonly name: ts.Node }): string => name.getText().replaceAll("'", '');

/** The text between a node and the previous one. For a member of a union type, it includes the bar. */
function triviaOf(node: ts.Node): string {
  const members: readonly ts.Node[] = ts.isUnionTypeNode(node.parent) ? node.parent.types : [];
  const start = members.length === 0 ? node.pos : (members[members.indexOf(node) - 1]?.end ?? node.parent.pos);
  return node.getSourceFile().text.slice(start, node.getStart());
}

/** One line of Markdown, without the comment's tags. */
function toMarkdown(comment: string): string {
  return (comment.split(/^\s*@\w/m)[0] ?? '')
    .replaceAll(/\{@link ([^}]+)\}/g, '`$1`')
    .replaceAll(/docs\/([\w/-]+\.md)/g, '[$1](../$1)')
    .replaceAll(/\s+/g, ' ')
    .trim();
}

/** The doc comment directly above a node. Empty if there is none. */
export function commentOf(node: ts.Node): string {
  const block = [...triviaOf(node).matchAll(/\/\*\*([^]*?)\*\//g)].at(-1)?.[1] ?? '';
  return toMarkdown(block.replaceAll(/^\s*\* ?/gm, ''));
}

/** The closest doc or line comment on a node or its ancestors, up to the enclosing function or method. */
export function nearestCommentOf(node: ts.Node): string {
  if (ts.isSourceFile(node) || ts.isClassDeclaration(node)) return '';
  const lines = [...triviaOf(node).matchAll(/^\s*\/\/ (.*)/gm)].map(([, line]) => line);
  return commentOf(node) || toMarkdown(lines.join('\n')) || nearestCommentOf(node.parent);
}

/** Returns a description, and fails the run if it is empty. */
export function required(description: string, item: string, node?: ts.Node): string {
  if (description !== '') return description;
  throw new Error(`${item} has no description${node ? `: add a doc comment in ${node.getSourceFile().fileName}` : ''}`);
}

/** The comment above a node, which must exist. */
export const describe = (node: ts.Node, item: string): string => required(commentOf(node), item, node);
