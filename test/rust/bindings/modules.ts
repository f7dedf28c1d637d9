/** Generates libs/rust/src/api: the crate's typed calls, their types and the error codes, from the built client. */
import { join } from 'node:path';
import ts from 'typescript';
import { ROOT } from '#scripts/processes.mjs';
import { listEntries } from '../../reference/errors.js';
import { commentOf } from '../../reference/source.js';
import { CALLS, CRATE_ERRORS, ERROR_SOURCES } from './choices.js';
import { errorDocs } from './errors.js';
import { docsOf, indent, pascal, snake } from './text.js';
import { RustTypes } from './types.js';

export const BINDINGS = join(ROOT, 'libs/rust/src/api');
const ENTRY = join(ROOT, 'libs/client/dist/portable/index.d.ts');
const HEADER = '// Generated from the TypeScript by `npm run docs:reference`. Do not edit.';
const OPTIONS = { strict: true, module: ts.ModuleKind.NodeNext, lib: ['lib.es2023.d.ts'], types: [] };

type Meanings = ReadonlyMap<string, string>;

function borrowed(type: string): string {
  const [, container, inner = ''] = /^(Option|Vec)<(.*)>$/.exec(type) ?? [];
  if (container === 'Option') return `Option<${borrowed(inner)}>`;
  if (container === 'Vec') return `&[${inner}]`;
  return type === 'String' ? '&str' : `&${type}`;
}

function method(symbol: ts.Symbol, checker: ts.TypeChecker, types: RustTypes, meanings: Meanings): string[] {
  const signature = checker.getTypeOfSymbol(symbol).getCallSignatures()[0]!;
  const parameters = signature.parameters
    .filter(({ name }) => name !== 'context' && name !== 'rng')
    .map((parameter) => {
      if (parameter.name === 'now') return { declared: [], passed: 'crate::client::now_ms(),' };
      const member = parameter.name.startsWith('__') ? 'options' : parameter.name;
      const type = checker.getTypeOfSymbol(parameter);
      const rust = types.translate(type, { owner: pascal(symbol.name), member, isInput: true });
      const conversion = type.getSymbol()?.name === 'Uint8Array' ? '.as_array()' : '';
      return { declared: [`${snake(member)}: ${borrowed(rust)}`], passed: `${snake(member)}${conversion},` };
    });
  const returned = checker.getAwaitedType(signature.getReturnType())!;
  const result = types.translate(returned, { owner: '', member: symbol.name, isInput: false });
  const call = signature.parameters[0]?.name === 'context' ? 'call' : 'call_plain';
  const declared = ['&self', ...parameters.flatMap((each) => each.declared)].join(', ');
  return [
    ...docsOf(checker.getAliasedSymbol(symbol), checker),
    ...errorDocs(checker.getAliasedSymbol(symbol), checker, meanings),
    `pub async fn ${snake(symbol.name)}(${declared}) -> Result<${result}, Error> {`,
    `    self.${call}("${symbol.name}", (${parameters.map((each) => each.passed).join(' ')})).await`,
    '}',
  ];
}

function listMeanings(): Meanings {
  const entries = listEntries().filter(({ node }) => commentOf(node) !== '');
  // The first description of a code wins.
  const meanings = entries
    .filter(({ path }) => ERROR_SOURCES.some((source) => source.test(path)))
    .map(({ name, node }) => [name, commentOf(node).replaceAll(/\[([^\]]+)\]\([^)]+\)/g, 'docs/$1')] as const)
    .reverse();
  return new Map([...meanings, ...Object.entries(CRATE_ERRORS)]);
}

function errorCodes(meanings: Meanings): string[] {
  const lines = [...meanings].map(
    ([code, meaning]) => `${pascal(code.toLowerCase())} = "${code}": ${JSON.stringify(meaning)},`,
  );
  return ['crate::error::error_codes! {', ...indent(lines.sort()), '}'];
}

/** @returns the text of each file, by name */
export function renderBindings(): Record<string, string> {
  const program = ts.createProgram([ENTRY], OPTIONS);
  const checker = program.getTypeChecker();
  const exported = checker.getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(ENTRY)!)!);
  const [types, meanings] = [new RustTypes(checker), listMeanings()];
  const blocks = Object.entries(CALLS).map(([module, calls]) => {
    types.module = module;
    const methods = calls.flatMap((call) => {
      const symbol = exported.find(({ name }) => name === call);
      if (symbol === undefined) throw new Error(`the portable build does not export ${call}`);
      return ['', ...method(symbol, checker, types, meanings)];
    });
    return { module, lines: ['impl Client {', ...indent(methods.slice(1)), '}'] };
  });
  const imports = ['use crate::*;', 'use serde::{Deserialize, Serialize};', ''];
  const modules = {
    ...Object.fromEntries(blocks.map(({ module, lines }) => [module, [...imports, ...lines, ...types.render(module)]])),
    codes: errorCodes(meanings),
  };
  const names = Object.keys(modules).sort();
  const mod = [...names.map((name) => `mod ${name};`), '', ...names.map((name) => `pub use ${name}::*;`)];
  return Object.fromEntries(
    Object.entries({ ...modules, mod }).map(([name, lines]) => [`${name}.rs`, [HEADER, '', ...lines, ''].join('\n')]),
  );
}
