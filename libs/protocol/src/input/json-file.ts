/** Reads JSON files that people write. It is an entry point of its own, so that no browser bundle gets the parser. */
import { findNodeAtLocation, type Node, type ParseError, parseTree, printParseErrorCode } from 'jsonc-parser';
import type * as z from 'zod';
import { ProtocolError } from '../errors.js';
import { parseTextFile } from './text-file.js';

type Path = readonly PropertyKey[];

/** The parser is recursive, and no file of ours nests more than a few levels. */
const MAX_BRACKETS = 2000;

const EXTRA_COMMA = 'remove the comma after the last entry';
const SYNTAX_ADVICE: Readonly<Record<string, string>> = {
  CommaExpected: 'a comma is missing before this entry',
  ColonExpected: 'a colon is missing after the key',
  CloseBraceExpected: 'a } is missing',
  CloseBracketExpected: 'a ] is missing',
  EndOfFileExpected: 'there is text after the end',
  InvalidCommentToken: 'JSON has no comments',
  InvalidEscapeCharacter: 'write a backslash as \\\\',
  InvalidCharacter: 'write a tab as \\t',
  UnexpectedEndOfString: 'a closing quote is missing; write a line break as \\n',
};

/**
 * Parses a JSON file in any encoding that `parseTextFile` reads, and validates it. Errors name the line and the key,
 * but never quote a value, which may be personal data. A repeated key is an error, because one value would be lost.
 *
 * @param what - names the file in errors, as in "policy file"
 * @param options - with `allowsRepeatedKeys`, the last value of a key counts
 * @throws ProtocolError TEXT_INVALID
 */
export function parseJsonFile<T>(
  bytes: Uint8Array,
  schema: z.ZodType<T>,
  what: string,
  { allowsRepeatedKeys = false } = {},
): T {
  const { content, explain } = readJsonFile(bytes, what, allowsRepeatedKeys);
  const parsed = schema.safeParse(content);
  if (parsed.success) return parsed.data;
  // A misspelt key also makes the right one missing, and is the better clue.
  const { issues } = parsed.error;
  throw explain(issues.find(({ code }) => code === 'unrecognized_keys') ?? issues[0]);
}

/**
 * As {@link parseJsonFile}, but lists every violation of the schema, and returns the unvalidated content.
 *
 * @throws ProtocolError TEXT_INVALID if the file is not JSON
 */
export function checkJsonFile(
  bytes: Uint8Array,
  schema: z.ZodType,
  what: string,
  { allowsRepeatedKeys = false } = {},
): { readonly content: unknown; readonly faults: readonly string[] } {
  const { content, explain } = readJsonFile(bytes, what, allowsRepeatedKeys);
  return { content, faults: (schema.safeParse(content).error?.issues ?? []).map((issue) => explain(issue).message) };
}

function readJsonFile(bytes: Uint8Array, what: string, allowsRepeatedKeys: boolean) {
  // Text that is copied from a web page or an email is often indented with no-break spaces.
  const text = parseTextFile(bytes, what).replace(/^[\p{Zs}\t\ufeff]+/gmu, ' ');
  if (text.trim() === '') throw new ProtocolError('TEXT_INVALID', `${what} is empty`);
  if (text.split(/[[{]/).length > MAX_BRACKETS)
    throw new ProtocolError('TEXT_INVALID', `${what} has too many lists and objects`);
  const invalid = (offset: number, fault: string): ProtocolError => {
    const line = text.slice(0, offset).split(/\r\n?|\n/).length;
    return new ProtocolError('TEXT_INVALID', `${what}, line ${line}: ${fault}`);
  };

  const errors: ParseError[] = [];
  const root = parseTree(text, errors, { disallowComments: true });
  const [error] = errors;
  if (error !== undefined || root === undefined) throw invalid(...describeSyntax(text, error));
  const repeated = allowsRepeatedKeys ? null : findRepeatedKey(root);
  if (repeated !== null) throw invalid(repeated.offset, `${String(repeated.value)} appears twice`);

  const explain = (issue: z.core.$ZodIssue | undefined): ProtocolError => invalid(...describeIssue(root, issue));
  return { content: parseChecked(text, what), explain };
}

/** The engine has the last word on what is JSON. Its message is dropped, because it quotes the file. */
function parseChecked(text: string, what: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw new ProtocolError('TEXT_INVALID', `${what} is not valid JSON`);
  }
}

function describeSyntax(text: string, error: ParseError | undefined): [offset: number, fault: string] {
  const offset = error?.offset ?? 0;
  const before = text.slice(0, offset).trimEnd();
  if (before.endsWith(',') && /[\]}]/.test(text.charAt(offset)))
    return [before.length - 1, `invalid JSON: ${EXTRA_COMMA}`];
  const advice = error === undefined ? undefined : SYNTAX_ADVICE[printParseErrorCode(error.error)];
  return [offset, `invalid JSON: ${advice ?? 'put keys and text in straight double quotes, and check the commas'}`];
}

function findRepeatedKey(node: Node): Node | null {
  const seen = new Set<unknown>();
  for (const child of node.children ?? []) {
    const key = node.type === 'object' ? child.children?.[0] : undefined;
    if (key !== undefined && seen.has(key.value)) return key;
    seen.add(key?.value);
    const repeated = findRepeatedKey(child);
    if (repeated !== null) return repeated;
  }
  return null;
}

const KINDS: Readonly<Record<string, string>> = {
  string: 'text in double quotes',
  number: 'a number without quotes',
  int: 'a whole number',
  boolean: 'true or false',
  array: 'a list',
  object: 'an object',
};

function describeIssue(root: Node, issue: z.core.$ZodIssue | undefined): [offset: number, fault: string] {
  const { path = [], message = 'is invalid' } = issue ?? {};
  if (issue?.code === 'unrecognized_keys') {
    const keys = issue.keys.map((key) => nameOf([...path, key])).join(', ');
    return [offsetOf(root, [...path, ...issue.keys.slice(0, 1)]), `unknown key ${keys}`];
  }
  const offset = offsetOf(root, path);
  const name = path.length === 0 ? 'the content' : nameOf(path);
  if (nodeAt(root, path) === undefined) return [offset, `${name} is missing`];
  // The schemas' own messages continue the sentence. Zod's begin with a capital letter.
  if (/^[a-z]/.test(message)) return [offset, `${name} ${message}`];
  const kind = issue?.code === 'invalid_type' ? KINDS[issue.expected] : undefined;
  return [offset, kind === undefined ? `${name}: ${message}` : `${name} must be ${kind}`];
}

const nodeAt = (root: Node, path: Path): Node | undefined =>
  findNodeAtLocation(
    root,
    path.map((part) => (typeof part === 'number' ? part : String(part))),
  );

/** The position of a value, or of the nearest enclosing one if it is missing. */
const offsetOf = (root: Node, path: Path): number => nodeAt(root, path)?.offset ?? offsetOf(root, path.slice(0, -1));

const nameOf = (path: Path): string =>
  path
    .map((part) => (typeof part === 'number' ? `[${part}]` : `.${String(part)}`))
    .join('')
    .replace(/^\./, '');
