import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import ts from 'typescript';
import { ROOT } from '../processes.mjs';
import { listFiles, readStamp } from '../stamp.mjs';
import { fingerprintTree, Results } from './results.mjs';

const CODE = /^[A-Z][A-Z0-9_]+$/;
const LIST_NAME = /(_CODES|Codes|_STATUSES)$/;

/** Finds the piece of syntax that declares codes, when this node is one. */
export function declarationIn(node, file) {
  if (ts.isVariableDeclaration(node) && LIST_NAME.test(node.name.getText(file))) return node.initializer;
  if (ts.isTypeAliasDeclaration(node) && /Code$/.test(node.name.text)) return node.type;
  if (ts.isCallExpression(node) && node.expression.getText(file) === 'defineProblems') {
    return node.arguments.find(ts.isObjectLiteralExpression);
  }
  return undefined;
}

/**
 * Lists the codes that one source file declares: in a constant whose name ends in `_CODES`, `Codes` or `_STATUSES`, in a
 * union type whose name ends in `Code`, or in the table given to `defineProblems`.
 * @param {string} path its name
 * @param {string} text its content
 * @returns {{ codes: string[], rest: string }} the codes, and the file without those declarations
 */
export function declaredCodes(path, text) {
  const codes = new Set();
  let rest = text;
  const collect = (node) => {
    if (ts.isStringLiteral(node) && CODE.test(node.text)) codes.add(node.text);
    if (ts.isPropertyAssignment(node) && CODE.test(node.name.getText(file))) codes.add(node.name.getText(file));
    ts.forEachChild(node, collect);
  };
  const visit = (node) => {
    const declaration = declarationIn(node, file);
    if (declaration === undefined) ts.forEachChild(node, visit);
    else {
      collect(declaration);
      const { pos, end } = declaration;
      rest = rest.slice(0, pos) + ' '.repeat(end - pos) + rest.slice(end);
    }
  };
  const file = ts.createSourceFile(path, text, ts.ScriptTarget.Latest);
  visit(file);
  return { codes: [...codes], rest };
}

/**
 * Finds the codes that none of the texts names. A text names a code by writing it as a whole string.
 * @param {Iterable<string>} codes what to look for
 * @param {string[]} texts where to look
 * @returns {string[]} those missing, sorted
 */
export function codesNotNamed(codes, texts) {
  const named = new Set(texts.flatMap((text) => [...text.matchAll(/(['"`])([A-Z][A-Z0-9_]+)\1/g)].map((m) => m[2])));
  return [...new Set(codes)].filter((code) => !named.has(code)).sort();
}

/**
 * Lists the codes that one source file gives to somebody: as the member `code` of an object, or first to the constructor of an
 * error.
 * @param {string} path its name
 * @param {string} text its content
 * @returns {string[]} the codes
 */
export function givenCodes(path, text) {
  const given = new Set();
  const file = ts.createSourceFile(path, text, ts.ScriptTarget.Latest);
  const visit = (node) => {
    const isError = ts.isNewExpression(node) && /(Error|Refusal)$/.test(node.expression.getText(file));
    const isMember = ts.isPropertyAssignment(node) && node.name.getText(file) === 'code';
    const code = isError ? node.arguments?.[0] : isMember ? node.initializer : undefined;
    if (code !== undefined && ts.isStringLiteral(code) && CODE.test(code.text)) given.add(code.text);
    ts.forEachChild(node, visit);
  };
  visit(file);
  return [...given];
}

/** Codes that are returned or said and not thrown: a test that expects one has reached it. */
const RETURNED = new Set([
  'apps/guardian/src/modules/reshare/proposal/proposal-problems.ts',
  'apps/guardian/src/modules/replication/statement-intake.service.ts',
  'apps/guardian/src/platform/logging/logger.ts',
  'libs/protocol/src/membership/preflight.ts',
  'libs/protocol/src/reshare/proposal.ts',
]);

/**
 * Surveys this checkout.
 * @returns {{ codes: Map<string, string>, unexpected: string[], unraised: string[], unlisted: string[] }} each code with the file
 *   that declares it; those that a function returns and no test names; those that no source names outside their declaration; those
 *   that a source gives to somebody and none declares, with the file
 */
export function surveyCodes() {
  const files = listFiles(ROOT, ['libs', 'apps', 'test'], /\.ts$/);
  const pages = listFiles(ROOT, ['libs', 'apps'], /\.tsx$/);
  const isTest = (path) => path.startsWith('test/') || path.endsWith('.spec.ts');
  const isPlayed = (path) => isTest(path) || /\.fixture\.ts$|\/testing\//.test(path);
  const read = (path) => readFileSync(join(ROOT, path), 'utf8');
  const codes = new Map();
  const sources = files
    .filter((path) => !isTest(path))
    .map((path) => {
      const found = declaredCodes(path, read(path));
      for (const code of found.codes) codes.set(code, path);
      return found.rest;
    });
  const returned = [...codes.keys()].filter((code) => RETURNED.has(codes.get(code)));
  return {
    codes,
    unexpected: codesNotNamed(returned, files.filter(isTest).map(read)),
    unraised: codesNotNamed(codes.keys(), sources),
    unlisted: [...files, ...pages]
      .filter((path) => !isPlayed(path))
      .flatMap((path) => givenCodes(path, read(path)).map((code) => [code, path]))
      .filter(([code]) => !codes.has(code))
      .map(([code, path]) => `${code}  (${path})`),
  };
}

/**
 * Finds the declared codes that no test reached.
 * @param {Map<string, string>} codes each with the file that declares it
 * @param {ReadonlySet<string>} reached what was raised while tests ran
 * @returns {string[]} those missing, sorted; without those that are returned
 */
export function codesNotReached(codes, reached) {
  return [...codes].flatMap(([code, path]) => (reached.has(code) || RETURNED.has(path) ? [] : [code])).sort();
}

/**
 * Judges this checkout's codes and lists what is wrong with them.
 * @param {ReadonlySet<string>} reached what was raised while tests ran
 * @throws Error when a code is reached by no test, raised by nothing, or in no list
 */
export function judgeCodes(reached) {
  const { codes, unexpected, unraised, unlisted } = surveyCodes();
  const unreached = [...codesNotReached(codes, reached), ...unexpected];
  for (const code of unreached) process.stderr.write(`no test reaches ${code}  (${codes.get(code)})\n`);
  for (const code of unraised) process.stderr.write(`nothing raises ${code}  (${codes.get(code)})\n`);
  for (const code of unlisted) process.stderr.write(`no list has ${code}\n`);
  const wrong = [unreached, unraised, unlisted].map((codes) => codes.length);
  if (wrong.some((count) => count > 0))
    throw new Error(`${wrong[0]} codes without a test, ${wrong[1]} never raised, ${wrong[2]} in no list`);
  process.stderr.write(`${codes.size} codes, each raised, and reached by a test\n`);
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  try {
    const reached = readStamp(new Results(fingerprintTree()).codes);
    if (reached === null) throw new Error('no test has run on this tree: run `npm run test:full`');
    judgeCodes(new Set(reached.split('\n')));
  } catch (error) {
    process.stderr.write(`${error.message}\n`);
    process.exitCode = 1;
  }
}
