import { TextRange, TSDocParser } from '@microsoft/tsdoc';
import ts from 'typescript';

/* The project's rules that Oxlint has no built-in rule for. See docs/adr/development.md. */

const VAGUE_NAME = /^(utils?|helpers?|managers?)$|(Helpers?|Manager|Utils?)$/;
const TEST_CODE = /(^|\/)(test|testing)\/|\.(spec|fixture)\.tsx?$/;
const DIRECTIVE = /^\/[/*]\s*(?:es|ox)lint-(disable(?:-next-line|-line)?|enable)(?=\s|\*\/|$)(.*?)(?:\*\/)?$/s;

const { SyntaxKind } = ts;
const DECLARATIONS = new Set([
  SyntaxKind.ClassDeclaration,
  SyntaxKind.FunctionDeclaration,
  SyntaxKind.InterfaceDeclaration,
  SyntaxKind.TypeAliasDeclaration,
  SyntaxKind.VariableDeclaration,
]);
const tsdoc = new TSDocParser();

/** @returns {ts.Node[]} every node, in source order */
function listNodes(source) {
  const nodes = [];
  const visit = (node) => {
    nodes.push(node);
    ts.forEachChild(node, visit);
  };
  visit(source);
  return nodes;
}

/** The syntax tree has no comments. Outside literals, whatever looks like a comment is one. */
function listComments(source, nodes) {
  const comments = [];
  const search = (from, to) => {
    for (const match of source.text.slice(from, to).matchAll(/\/\/.*|\/\*[^]*?\*\//g))
      comments.push({ at: from + match.index, text: match[0] });
  };
  let from = 0;
  for (const literal of nodes.filter((node) => ts.isLiteralExpression(node) || ts.isTemplateLiteralToken(node))) {
    search(from, literal.getStart(source));
    from = literal.end;
  }
  search(from, source.end);
  return comments;
}

function checkDeclarations(source, nodes, report) {
  for (const node of nodes) {
    if (ts.isEnumDeclaration(node))
      report(node.getStart(source), 'no-enum', 'use a frozen object and a type derived from it');
    if (!DECLARATIONS.has(node.kind) || node.name === undefined || !ts.isIdentifier(node.name)) continue;
    if (VAGUE_NAME.test(node.name.text))
      report(node.name.getStart(source), 'no-vague-name', 'name it after what it does');
    if (ts.isInterfaceDeclaration(node) && /^I[A-Z][a-z]/.test(node.name.text))
      report(node.name.getStart(source), 'no-interface-prefix', 'no I before an interface');
  }
}

/** Rules for product code. Tests may cast their mocks. */
function checkProductCode(source, nodes, report) {
  for (const node of nodes) {
    if (ts.isAsExpression(node) && node.type.kind === SyntaxKind.NeverKeyword)
      report(node.type.getStart(source), 'no-as-never', 'parse the value instead of casting it');
  }
}

function checkDocComments(source, comments, report) {
  for (const { at, text } of comments.filter((comment) => /^\/\*\*(?!\/)/.test(comment.text))) {
    const { log } = tsdoc.parseRange(TextRange.fromStringRange(source.text, at, at + text.length));
    for (const message of log.messages) report(message.textRange.pos, message.messageId, message.unformattedText);
  }
}

function checkDirectives(comments, report) {
  /** For each rule that is disabled for a range, the position of the comment that opened the range. */
  const open = new Map();
  for (const { at, text } of comments) {
    const [, kind, rest] = DIRECTIVE.exec(text) ?? [];
    if (kind === undefined) continue;
    const [list, reason = ''] = rest.split(/\s-{2,}\s/);
    const rules = list.split(/[\s,]+/).filter((rule) => rule !== '');
    if (rules.length === 0) report(at, 'directive-rules', 'name the rules');
    if (kind === 'enable') {
      if (rules.some((rule) => !open.has(rule))) report(at, 'directive-unused-enable', 'the rule is not disabled here');
      else if (new Set(rules.map((rule) => open.get(rule))).size > 1)
        report(at, 'directive-pair', 'end each disabled range with its own comment');
      for (const rule of rules) open.delete(rule);
      continue;
    }
    if (reason.trim() === '') report(at, 'directive-reason', 'give the reason after " -- "');
    if (rules.some((rule) => open.has(rule))) report(at, 'directive-duplicate', 'the rule is already disabled');
    if (kind === 'disable') for (const rule of rules) open.set(rule, at);
  }
  for (const [rule, at] of open) report(at, 'directive-pair', `enable ${rule} again`);
}

/**
 * Checks declarations, TSDoc syntax and the comments that disable lint rules.
 * @param {string} path its extension selects the language
 * @param {string} text the file's content
 * @returns {{ line: number, column: number, rule: string, message: string }[]} lines and columns count from 1
 */
export function findViolations(path, text) {
  const source = ts.createSourceFile(path, text, {
    languageVersion: ts.ScriptTarget.Latest,
    jsDocParsingMode: ts.JSDocParsingMode.ParseNone,
  });
  const violations = [];
  const report = (at, rule, message) => {
    const { line, character } = source.getLineAndCharacterOfPosition(at);
    violations.push({ line: line + 1, column: character + 1, rule, message });
  };
  const nodes = listNodes(source);
  const comments = listComments(source, nodes);
  checkDeclarations(source, nodes, report);
  if (!TEST_CODE.test(path)) checkProductCode(source, nodes, report);
  // JavaScript files use JSDoc, with types in braces.
  if (/\.tsx?$/.test(path)) checkDocComments(source, comments, report);
  checkDirectives(comments, report);
  return violations;
}
