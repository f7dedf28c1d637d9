/** Translates TypeScript's types into Rust's. A type without a translation is an error. */
import ts from 'typescript';
import { commentOf } from '../../reference/source.js';
import { DEFAULTS, GIVEN, NAMES, NUMBERS, PICKED, SHOWN } from './choices.js';
import { documented } from './docs.js';
import { docLines, docsOf, indent, pascal, snake } from './text.js';

/** Where a type is used. Apps construct inputs, so those are not `non_exhaustive`. */
export interface Place {
  readonly owner: string;
  readonly member: string;
  readonly isInput: boolean;
}

interface Declaration {
  readonly name: string;
  readonly module: string;
  readonly docs: readonly string[];
  readonly lines: readonly string[];
  readonly isStruct: boolean;
  readonly hasDefault: boolean;
  isInput: boolean;
}

const { BooleanLike, Null, Undefined, Unknown, Void } = ts.TypeFlags;
const alternatives = (type: ts.Type): readonly ts.Type[] => (type.isUnion() ? type.types : [type]);
const has = (type: ts.Type, flags: ts.TypeFlags): boolean => alternatives(type).some((each) => each.flags & flags);
const isText = (type: ts.Type): boolean =>
  type.isIntersection() ? type.types.some(isText) : has(type, ts.TypeFlags.String);
const byName = (a: { name: string }, b: { name: string }): number => (a.name < b.name ? -1 : 1);
const shapeOf = (lines: readonly string[]): string =>
  String(lines.filter((line) => !line.trim().startsWith('///')).sort());

function literal(value: unknown, name: string): string {
  if (value === null) return 'None';
  if (typeof value === 'string') return `${JSON.stringify(value)}.into()`;
  if (typeof value !== 'object') return String(value);
  if (Array.isArray(value)) return `vec![${value.map((each) => literal(each, name)).join(', ')}]`;
  const fields = Object.entries(value).map(([key, each]) => `${snake(key)}: ${literal(each, name + pascal(key))}`);
  return `${name} { ${fields.join(', ')} }`;
}

/** Takes its values from the TypeScript constant. */
function defaultOf({ name, lines }: Declaration): string[] {
  if (DEFAULTS[name] === undefined) return [];
  const values = new Map(Object.entries(DEFAULTS[name]).map(([key, value]) => [snake(key), value]));
  const fields = [...lines.join('\n').matchAll(/pub (\w+): (\w+)/g)].map(
    ([, field, type]) => `${field}: ${literal(values.get(field!) ?? (type === 'bool' ? false : null), type!)},`,
  );
  const body = ['fn default() -> Self {', ...indent(['Self {', ...indent(fields), '}']), '}'];
  return ['', `impl Default for ${name} {`, ...indent(body), '}'];
}

export class RustTypes {
  /** The module that gets new declarations. */
  module = '';
  readonly #declarations = new Map<string, Declaration>();
  readonly #names = new Map<ts.Type, string>();

  constructor(private readonly checker: ts.TypeChecker) {}

  /** Also declares the type and those of its members. */
  translate(type: ts.Type, place: Place): string {
    if (has(type, Void)) return '()';
    if (has(type, Unknown) && /error$/i.test(place.member)) return 'Option<Error>';
    const inner = this.#required(this.checker.getNonNullableType(type), place);
    return has(type, Null | Undefined) ? `Option<${inner}>` : inner;
  }

  render(module: string): string[] {
    const own = [...this.#declarations.values()].filter((each) => each.module === module);
    return own.flatMap((declaration) => {
      const { name, docs, lines, isStruct, isInput, hasDefault } = declaration;
      const derivesDefault = isInput && hasDefault && DEFAULTS[name] === undefined;
      return [
        '',
        ...docs,
        `#[derive(Clone, Debug, ${derivesDefault ? 'Default, ' : ''}PartialEq, Eq, Serialize, Deserialize)]`,
        ...(isStruct && isInput ? [] : ['#[non_exhaustive]']),
        ...lines,
        ...defaultOf(declaration),
      ];
    });
  }

  #required(type: ts.Type, place: Place): string {
    const { checker } = this;
    const parts = alternatives(type);
    const spelled = parts.map((each) => checker.typeToString(each));
    const given = GIVEN[spelled.sort().join(' | ')];
    if (given !== undefined) return given;
    if (parts.every((each) => has(each, BooleanLike))) return 'bool';
    if (type.flags & ts.TypeFlags.Number) return NUMBERS[place.member] ?? 'u64';
    if (parts.every(isText) && place.member === 'code') return 'ErrorCode';
    if (parts.every(isText)) return SHOWN.some((names) => names.test(place.member)) ? 'String' : 'Secret';
    if (checker.isArrayType(type)) return `Vec<${this.translate(type.getNumberIndexType()!, place)}>`;
    return this.#declare(type, place);
  }

  #declare(type: ts.Type, place: Place): string {
    const symbol = [type.aliasSymbol, type.getSymbol()].find((each) => each && !/^(__|Readonly$)/.test(each.name));
    const path = place.owner + pascal(place.member);
    const name = this.#names.get(type) ?? NAMES[path] ?? symbol?.name ?? path;
    this.#names.set(type, name);
    const lines = this.#body(type, { ...place, owner: name });
    const isStruct = lines.includes(`pub struct ${name} {`);
    // A required member that may be null is a choice for the app, such as whether heirs need a phrase.
    const isChoice = (member: ts.Type) => has(member, Null) && !has(member, Undefined);
    const hasDefault = isStruct && !type.getProperties().some((each) => isChoice(this.checker.getTypeOfSymbol(each)));
    const docs = documented(docsOf(symbol, this.checker), name);
    const fresh = { name, module: this.module, docs, lines, isStruct, hasDefault };
    const declaration = this.#declarations.get(name) ?? { ...fresh, isInput: false };
    if (shapeOf(declaration.lines) !== shapeOf(lines)) throw new Error(`two different types are named ${name}`);
    declaration.isInput ||= place.isInput;
    this.#declarations.set(name, declaration);
    return name;
  }

  #body(type: ts.Type, place: Place): string[] {
    const parts = alternatives(type);
    const block = (serde: string, kind: string, lines: string[]) => [
      `#[serde(${serde})]`,
      `pub ${kind} ${place.owner} {`,
      ...indent(lines),
      '}',
    ];
    if (parts.every((each) => each.isStringLiteral())) {
      const variants = parts.map((each) => ({
        name: variantName(each),
        docs: documented([], place.owner, each.value),
      }));
      const lines = variants.sort(byName).flatMap(({ name, docs }) => [...docs, `${name},`]);
      return block('rename_all = "kebab-case"', 'enum', lines);
    }
    const tag = type.isUnion() && ['type', 'status'].find((each) => type.getProperty(each));
    if (tag) {
      const variants = parts.flatMap((each) => this.#variants(each, tag, place));
      const lines = variants.sort(byName).flatMap((each) => each.lines);
      return block(`tag = "${tag}", rename_all = "kebab-case", rename_all_fields = "camelCase"`, 'enum', lines);
    }
    const members = type.getProperties().filter(({ name }) => PICKED[place.owner]?.includes(name) ?? true);
    if (type.isUnion() || members.length === 0) throw new Error(`${place.owner} has no translation into Rust`);
    return block('rename_all = "camelCase"', 'struct', this.#fields(members, 'pub ', place));
  }

  #variants(type: ts.Type, tag: string, place: Place): { name: string; lines: string[] }[] {
    const symbol = type.getProperty(tag)!;
    const node = symbol.declarations![0]!;
    const own = docLines(commentOf(node) || commentOf(node.parent));
    const members = type.getProperties().filter((each) => each !== symbol);
    const fields = indent(this.#fields(members, '', place));
    return alternatives(this.checker.getTypeOfSymbol(symbol)).map((each) => {
      const name = variantName(each);
      const docs = documented(own, place.owner, (each as ts.StringLiteralType).value);
      return { name, lines: [...docs, '#[non_exhaustive]', `${name} {`, ...fields, '},'] };
    });
  }

  /** Sorted, because the compiler's order depends on which types it has met before. */
  #fields(members: readonly ts.Symbol[], visibility: string, place: Place): string[] {
    return members.toSorted(byName).flatMap((symbol) => {
      const type = this.checker.getTypeOfSymbol(symbol);
      const isOptional = (symbol.flags & ts.SymbolFlags.Optional) !== 0;
      const isFlag = /^(boolean|true) \| undefined$/.test(this.checker.typeToString(type));
      const rust = isFlag ? 'bool' : this.translate(type, { ...place, member: symbol.name });
      const skip = `#[serde(default, skip_serializing_if = "${isFlag ? 'std::ops::Not::not' : 'Option::is_none'}")]`;
      const field = `${visibility}${snake(symbol.name)}: ${rust},`;
      // `None` omits an optional member, so what its comment says of null does not apply.
      const docs = documented(docsOf(symbol, this.checker), place.owner, symbol.name).map((line) =>
        isOptional ? line.replace(/\. `None` [^.]+\./, '.') : line,
      );
      return [...docs, ...(isOptional ? [skip] : []), field];
    });
  }
}

function variantName(type: ts.Type): string {
  if (type.isStringLiteral() && /^[a-z]+(-[a-z]+)*$/.test(type.value)) return pascal(type.value);
  throw new Error('the alternatives of an enum must be literals in kebab case');
}
