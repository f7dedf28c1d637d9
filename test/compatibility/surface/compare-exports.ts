import ts from 'typescript';
import { TypeComparison } from './compare-types.js';
import { getFile, resolveAlias } from './compiler.js';

/** Schemas of what a caller sends. All other schemas describe what it receives, and may gain members. */
const REQUEST_SCHEMA = /(Request|Body|Query)$/;

/** How one export changed incompatibly. */
export interface BrokenExport {
  readonly name: string;
  readonly breaks: readonly string[];
}

/** The exports of the module at `oldPath` that the module at `nowPath` lacks or has changed incompatibly. */
export function compareExports(program: ts.Program, oldPath: string, nowPath: string): BrokenExport[] {
  const checker = program.getTypeChecker();
  const types = new TypeComparison(checker);
  const exportsOf = (path: string): ReadonlyMap<string, ts.Symbol> => {
    const module = checker.getSymbolAtLocation(getFile(program, path));
    const symbols = module === undefined ? [] : checker.getExportsOfModule(module);
    return new Map(symbols.map((symbol) => [symbol.name, symbol]));
  };
  const isValue = (symbol: ts.Symbol): boolean =>
    (resolveAlias(checker, symbol).flags & ts.SymbolFlags.Value) !== 0 &&
    symbol.declarations?.some(ts.isTypeOnlyImportOrExportDeclaration) !== true;
  const isType = (symbol: ts.Symbol): boolean => (resolveAlias(checker, symbol).flags & ts.SymbolFlags.Type) !== 0;

  function compareValues(old: ts.Symbol, now: ts.Symbol): readonly string[] {
    const [before, after] = [checker.getTypeOfSymbol(old), checker.getTypeOfSymbol(now)];
    const isRequest = REQUEST_SCHEMA.test(old.name) && before.getProperty('_zod') !== undefined;
    return isRequest ? types.schemas(before, after, '_input', 'input') : types.compare(before, after, 'output');
  }

  function compare(old: ts.Symbol, now: ts.Symbol | undefined): readonly string[] {
    if (now === undefined) return [': removed'];
    const [before, after] = [resolveAlias(checker, old), resolveAlias(checker, now)];
    const isClass = (before.flags & ts.SymbolFlags.Class) !== 0;
    if (isValue(old) && !isValue(now)) return [': no longer a value'];
    if (isType(old) && !isType(now)) return [': no longer a type'];
    const declared = () => [checker.getDeclaredTypeOfSymbol(before), checker.getDeclaredTypeOfSymbol(after)] as const;
    return [
      ...(isValue(old) ? compareValues(before, after) : []),
      ...(isType(old) ? types.compare(...declared(), isClass ? 'output' : 'named') : []),
    ];
  }

  const current = exportsOf(nowPath);
  return [...exportsOf(oldPath)]
    .map(([name, symbol]) => ({ name, breaks: [...new Set(compare(symbol, current.get(name)))] }))
    .filter(({ breaks }) => breaks.length > 0);
}
