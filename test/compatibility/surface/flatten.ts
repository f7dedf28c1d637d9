/**
 * Joins the declarations that some entry points reach into one module, sorted by name. The result names no source file,
 * so it stays the same when a declaration moves or an internal one is added.
 */
import ts from 'typescript';
import { getFile, resolveAlias } from './compiler.js';

/** Source text, in which each reference to one of our top-level declarations is that declaration's symbol. */
type Pieces = readonly (string | ts.Symbol)[];

const byName = (a: ts.Symbol, b: ts.Symbol): number => Number(a.name > b.name) - Number(a.name < b.name);
const isOurs = (node: ts.Node): boolean => !node.getSourceFile().fileName.includes('/node_modules/');
const statementOf = (node: ts.Node): ts.Node => (ts.isVariableDeclaration(node) ? node.parent.parent : node);
const isTopLevel = (node: ts.Node): boolean => !ts.isSourceFile(node) && ts.isSourceFile(statementOf(node).parent);
const isOurModule = (node: ts.Node): boolean => ts.isSourceFile(node) && isOurs(node);

class Declarations {
  readonly #pieces = new Map<ts.Symbol, Pieces>();
  /** The imports of other packages, by local name. */
  readonly #imports = new Map<string, string>();
  /** The names of globals and imports in use, which our declarations must not shadow. */
  readonly #reserved = new Set<string>();

  constructor(private readonly checker: ts.TypeChecker) {}

  /** Adds a declaration and all that it refers to. */
  add(symbol: ts.Symbol): void {
    if (this.#pieces.has(symbol)) return;
    const pieces = (symbol.declarations ?? []).flatMap((declaration) => {
      if (ts.isVariableDeclaration(declaration)) return ['const ', ...this.#split(declaration), ';\n'];
      return [...this.#split(declaration), '\n'];
    });
    this.#pieces.set(symbol, pieces);
    for (const piece of pieces) if (typeof piece !== 'string') this.add(piece);
  }

  /** Declarations that share a name each get a namespace. They are not renamed, because brands are compared by name. */
  print(): { text: string; paths: ReadonlyMap<ts.Symbol, string> } {
    const symbols = [...this.#pieces.keys()].sort(byName);
    const paths = new Map<ts.Symbol, string>();
    for (const symbol of symbols) {
      const { name } = symbol;
      const namesakes = symbols.filter((other) => other.escapedName === symbol.escapedName);
      const isUnique = namesakes.length === 1 && !this.#reserved.has(name);
      paths.set(symbol, isUnique ? name : `${name}$${namesakes.indexOf(symbol)}.${name}`);
    }
    const statements = [...paths].map(([symbol, path]) => {
      const text = this.#pieces
        .get(symbol)
        ?.map((piece) => (typeof piece === 'string' ? piece : paths.get(piece)))
        .join('');
      return path === symbol.name ? text : `namespace ${path.split('.')[0]} {\n${text}}`;
    });
    const source = [...[...this.#imports.values()].sort(), 'export declare namespace $ {', ...statements, '}'].join(
      '\n',
    );
    const file = ts.createSourceFile('all.d.ts', source, ts.ScriptTarget.Latest);
    const text = ts.createPrinter({ removeComments: true, newLine: ts.NewLineKind.LineFeed }).printFile(file);
    return { text: text.replace(/^( {4})+/gm, (indent) => '\t'.repeat(indent.length / 4 - 1)), paths };
  }

  #split(declaration: ts.Declaration): Pieces {
    const { text } = declaration.getSourceFile();
    const pieces: Pieces[number][] = [];
    let done = declaration.getStart();
    const visit = (node: ts.Node): void => {
      if (node === ts.getNameOfDeclaration(declaration)) return;
      const replacement = this.#findReplacement(node);
      if (replacement === null) return ts.forEachChild(node, visit);
      pieces.push(text.slice(done, node.getStart()), ...replacement);
      done = node.end;
      if (!ts.isImportTypeNode(node) || node.qualifier === undefined) return;
      // `import('./a.js').A.b<C>` keeps `.b<C>`.
      done = (node.qualifier.getFirstToken() ?? node.qualifier).end;
      node.typeArguments?.forEach(visit);
    };
    ts.forEachChild(declaration, visit);
    return [...pieces, text.slice(done, declaration.end)];
  }

  #findReplacement(node: ts.Node): Pieces | null {
    if (node.kind === ts.SyntaxKind.ExportKeyword || node.kind === ts.SyntaxKind.DeclareKeyword) return [];
    if (ts.isTypeQueryNode(node)) return this.#findModuleType(node.exprName);
    if (ts.isImportTypeNode(node)) {
      if (node.qualifier === undefined) return this.#findModuleType(node);
      const target = this.#findReference(node.qualifier.getFirstToken() ?? node.qualifier);
      return target && [node.isTypeOf ? 'typeof ' : '', ...target];
    }
    return ts.isEntityName(node) || ts.isPropertyAccessExpression(node) ? this.#findReference(node) : null;
  }

  /** Writes out the type of a whole module of ours. */
  #findModuleType(name: ts.Node): Pieces | null {
    const { checker } = this;
    const symbol = checker.getSymbolAtLocation(name);
    const module = symbol && resolveAlias(checker, symbol);
    if (module?.declarations?.some(isOurModule) !== true) return null;
    const values = checker.getTypeOfSymbol(module).getProperties().toSorted(byName);
    return ['{', ...values.flatMap((each) => [`${each.name}: typeof `, resolveAlias(checker, each), ';']), '}'];
  }

  #findReference(name: ts.Node): Pieces | null {
    const symbol = this.checker.getSymbolAtLocation(name);
    if (symbol === undefined) return null;
    const target = this.checker.getExportSymbolOfSymbol(resolveAlias(this.checker, symbol));
    const [declaration] = target.declarations ?? [];
    if (declaration !== undefined && isOurs(declaration)) return isTopLevel(declaration) ? [target] : null;
    this.#reserved.add(symbol.name);
    const [binding] = symbol.declarations ?? [];
    const from = ts.findAncestor(binding, ts.isImportDeclaration)?.moduleSpecifier.getText();
    if (binding !== undefined && from !== undefined && isOurs(binding)) {
      const clause = ts.isImportSpecifier(binding) ? `{ ${binding.getText()} }` : binding.getText();
      this.#imports.set(symbol.name, `import ${clause} from ${from};`);
    }
    return null;
  }
}

/**
 * @param entries - The declaration file of each entry point, by the name that it gets in the result.
 * @returns The text of each entry point, and of the `all.d.ts` from which they export.
 */
export function flattenDeclarations(
  program: ts.Program,
  entries: Readonly<Record<string, string>>,
): Record<string, string> {
  const checker = program.getTypeChecker();
  const declarations = new Declarations(checker);
  const modules = Object.entries(entries).map(([file, path]) => {
    const module = checker.getSymbolAtLocation(getFile(program, path));
    return { file, exports: module === undefined ? [] : checker.getExportsOfModule(module).toSorted(byName) };
  });
  for (const symbol of modules.flatMap(({ exports }) => exports)) declarations.add(resolveAlias(checker, symbol));
  const { text, paths } = declarations.print();
  const lineOf = (symbol: ts.Symbol): string => {
    const target = resolveAlias(checker, symbol);
    const alias = `import ${symbol.name} = $.${paths.get(target)};`;
    const hidesValue = target.flags & ts.SymbolFlags.Value && symbol.declarations?.some(ts.isTypeOnlyExportDeclaration);
    return hidesValue ? `${alias} export type { ${symbol.name} };\n` : `export ${alias}\n`;
  };
  const files = modules.map(({ file, exports }) => [
    file,
    `import { $ } from './all.js';\n${exports.map(lineOf).join('')}`,
  ]);
  return { ...Object.fromEntries(files), 'all.d.ts': text };
}
