import { dirname } from 'node:path';
import ts from 'typescript';

/** Files that exist only for the compiler: text by absolute path. */
export type VirtualFiles = ReadonlyMap<string, string>;

const OPTIONS: ts.CompilerOptions = {
  target: ts.ScriptTarget.ES2023,
  module: ts.ModuleKind.NodeNext,
  strict: true,
  exactOptionalPropertyTypes: true,
  types: [],
  noEmit: true,
};

/** No type of the public surface comes from another package, and parsing Nest and Prisma would double the cost. */
const FOLLOWED_IMPORT = /^(\.(?!.*\/generated\/)|#|@wardkeep\/|zod($|\/))/;

const parsed = new Map<string, ts.SourceFile | undefined>();

/** A program for looking at types. Nothing is type-checked until it is asked for. */
export function createProgram(files: readonly string[], virtual: VirtualFiles = new Map()): ts.Program {
  const disk = ts.createCompilerHost(OPTIONS, true);
  const folders = new Set([...virtual.keys()].map((path) => dirname(path)));
  const resolutions = ts.createModuleResolutionCache(disk.getCurrentDirectory(), (name) => name, OPTIONS);
  const host: ts.CompilerHost = {
    ...disk,
    jsDocParsingMode: ts.JSDocParsingMode.ParseNone,
    fileExists: (path) => virtual.has(path) || disk.fileExists(path),
    directoryExists: (path) => folders.has(path) || ts.sys.directoryExists(path),
    getSourceFile(path, options) {
      const text = virtual.get(path);
      if (text !== undefined) return ts.createSourceFile(path, text, options, true);
      if (!parsed.has(path)) parsed.set(path, disk.getSourceFile(path, options));
      return parsed.get(path);
    },
    resolveModuleNameLiterals: (literals, from) =>
      literals.map(({ text }) =>
        FOLLOWED_IMPORT.test(text)
          ? ts.resolveModuleName(text, from, OPTIONS, host, resolutions, undefined, ts.ModuleKind.ESNext)
          : { resolvedModule: undefined },
      ),
  };
  return ts.createProgram([...files, ...virtual.keys()], OPTIONS, host);
}

/** A file of the program. */
export function getFile(program: ts.Program, path: string): ts.SourceFile {
  const file = program.getSourceFile(path);
  if (file === undefined) throw new Error(`${path} does not exist: is the checkout built?`);
  return file;
}

/** Every node under `root` that passes a test. */
export function findNodes<N extends ts.Node>(root: ts.Node, test: (node: ts.Node) => node is N): N[] {
  const found: N[] = [];
  const visit = (node: ts.Node): void => {
    if (test(node)) found.push(node);
    ts.forEachChild(node, visit);
  };
  visit(root);
  return found;
}

/** The symbol that an import or a re-export stands for. */
export function resolveAlias(checker: ts.TypeChecker, symbol: ts.Symbol): ts.Symbol {
  return symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
}

/** The members of a union, or the type itself. */
export const membersOf = (type: ts.Type): readonly ts.Type[] => (type.isUnion() ? type.types : [type]);

const PRIMITIVES = Object.entries({
  string: ts.TypeFlags.StringLike,
  number: ts.TypeFlags.NumberLike,
  bigint: ts.TypeFlags.BigIntLike,
  boolean: ts.TypeFlags.BooleanLike,
  symbol: ts.TypeFlags.ESSymbolLike,
  null: ts.TypeFlags.Null,
  undefined: ts.TypeFlags.VoidLike,
  never: ts.TypeFlags.Never,
  unknown: ts.TypeFlags.Unknown | ts.TypeFlags.Any,
});

/** The run-time kind of a type's values. A branded string is a string. */
export function kindOf(type: ts.Type): string {
  const parts = type.isIntersection() ? type.types : [type];
  return PRIMITIVES.find(([, flags]) => parts.some((part) => part.flags & flags))?.[0] ?? 'object';
}
