/** The fields of a command's JSON output, from the types of the values that its code prints. */
import ts from 'typescript';
import { findNodes, kindOf, membersOf, resolveAlias } from './compiler.js';

function declarationOf(checker: ts.TypeChecker, name: ts.Node): ts.Declaration | undefined {
  const isShorthand = ts.isShorthandPropertyAssignment(name.parent);
  const symbol = isShorthand
    ? checker.getShorthandAssignmentValueSymbol(name.parent)
    : checker.getSymbolAtLocation(name);
  return symbol && resolveAlias(checker, symbol).valueDeclaration;
}

/** `start`, and the body of every function of the same program's sources that it calls or passes on, at any depth. */
export function reachableCode(checker: ts.TypeChecker, start: ts.Node): ts.Node[] {
  const reached = new Set([start]);
  for (const code of reached) {
    for (const name of findNodes(code, ts.isIdentifier)) {
      const declaration = declarationOf(checker, name);
      if (declaration === undefined || declaration.getSourceFile().isDeclarationFile) continue;
      const value = ts.isVariableDeclaration(declaration) ? declaration.initializer : declaration;
      if (value !== undefined && (ts.isFunctionDeclaration(value) || ts.isArrowFunction(value))) reached.add(value);
    }
  }
  return [...reached];
}

/** The values of the `json` members of the outcomes that some code builds. */
export function outcomeValues(checker: ts.TypeChecker, code: readonly ts.Node[]): ts.Node[] {
  const calls = code.flatMap((each) => findNodes(each, ts.isCallExpression));
  const members = code
    .flatMap((each) => findNodes(each, ts.isObjectLiteralExpression))
    .flatMap(({ properties }) => properties.filter(({ name }) => name?.getText() === 'json'));
  return members.flatMap((member): ts.Node[] => {
    if (ts.isPropertyAssignment(member)) return [member.initializer];
    const source = declarationOf(checker, member.name ?? member);
    if (source === undefined || !ts.isParameter(source)) return [member.name ?? member];
    // The member is a parameter of a shared function: its callers know the fields.
    const at = source.parent.parameters.indexOf(source);
    return calls
      .filter((call) => checker.getResolvedSignature(call)?.declaration === source.parent)
      .flatMap((call) => call.arguments.slice(at, at + 1));
  });
}

/** The fields of a printed value. Where its type says only `object`, they are looked for where the value is built. */
export function fieldsOfValue(checker: ts.TypeChecker, value: ts.Node, path: string): string[] {
  const type = checker.getTypeAtLocation(value);
  const values = type.getStringIndexType();
  const isOpaque =
    (type.flags & ts.TypeFlags.NonPrimitive) !== 0 || (values !== undefined && kindOf(values) === 'unknown');
  const fields = isOpaque ? [path] : fieldsOf(checker, type, path);
  const source = declarationOf(checker, ts.isCallExpression(value) ? value.expression : value);
  if (ts.isObjectLiteralExpression(value)) {
    for (const member of value.properties) {
      const inner = ts.isPropertyAssignment(member) ? member.initializer : member.name;
      if (inner) fields.push(...fieldsOfValue(checker, inner, `${path}.${member.name?.getText() ?? ''}`));
    }
  } else if (isOpaque && source && ts.isVariableDeclaration(source) && source.initializer) {
    fields.push(...fieldsOfValue(checker, source.initializer, path));
  } else if (isOpaque && source && ts.isFunctionDeclaration(source)) {
    for (const { expression } of source.body?.statements.filter(ts.isReturnStatement) ?? [])
      if (expression) fields.push(...fieldsOfValue(checker, expression, path));
  }
  return fields;
}

/** One line per field and JSON type, as in `.guardians[].name: string`. */
function fieldsOf(checker: ts.TypeChecker, type: ts.Type, path: string, outer: readonly ts.Type[] = []): string[] {
  if (outer.includes(type)) return [];
  return membersOf(type).flatMap((member) => {
    const kind = kindOf(member);
    if (kind === 'unknown') return [path];
    if (kind !== 'object') return ['string', 'number', 'boolean'].includes(kind) ? [path, `${path}: ${kind}`] : [];
    const inner = (step: string, field: ts.Type) => fieldsOf(checker, field, `${path}${step}`, [...outer, type]);
    const element = member.getNumberIndexType();
    if (element !== undefined) return [path, ...inner('[]', element)];
    const values = member.getStringIndexType();
    const isPrinted = (field: ts.Symbol) =>
      /^[\w-]+$/.test(field.name) &&
      !field.name.startsWith('__') &&
      checker.getTypeOfSymbol(field).getCallSignatures().length === 0;
    const fields = member.getProperties().filter(isPrinted);
    return [
      path,
      ...(values === undefined ? [] : inner('.*', values)),
      ...fields.flatMap((field) => inner(`.${field.name}`, checker.getTypeOfSymbol(field))),
    ];
  });
}
