/** Lists the fields of a Zod object: types and defaults from the schema, descriptions from its source. */
import { isDeepStrictEqual } from 'node:util';
import ts from 'typescript';
import { z } from 'zod';
import { findNodes } from './find-nodes.js';
import { code } from './markdown.js';
import { commentOf, findDeclaration, nameOf, sourcesOf } from './source.js';

type Schema = z.core.JSONSchema.JSONSchema;

export interface ValueType {
  readonly name: string;
  readonly encoding: string;
  readonly declaration: ts.Node;
}

export interface Field {
  /** As in `items[].digest`. */
  readonly path: string;
  readonly type: string;
  /** The shared schema that `type` names, such as `digestField`. */
  readonly valueType?: ValueType | undefined;
  readonly isOptional: boolean;
  readonly default?: unknown;
  /** The field's own comment, or else that of the object schema that it uses. */
  readonly description: string;
}

export function fieldsOf(schema: z.ZodType, source: ts.Node): Field[] {
  return listFields(z.toJSONSchema(schema, { io: 'input', unrepresentable: 'any' }), source, '');
}

function listFields(schema: Schema, source: ts.Node | undefined, path: string): Field[] {
  if (schema.items) return listFields(schema.items as Schema, source, `${path}[]`);
  const variants = schema.anyOf ?? schema.oneOf;
  if (variants) return variants.flatMap((each) => listFields(each, source, path));
  const { recovery, inheritance } = (schema.properties ?? {}) as Record<string, Schema | undefined>;
  // `perPath` gives both paths the same schema, which is listed once.
  if (recovery !== undefined && isDeepStrictEqual(recovery, inheritance)) {
    const value = { path: `${path}.{path}`, type: typeOf(recovery), isOptional: true };
    return [
      { ...value, description: 'The entry for `recovery` or `inheritance`.' },
      ...listFields(recovery, source, value.path),
    ];
  }
  const members = source === undefined ? [] : membersOf(source, new Set());
  return Object.entries((schema.properties ?? {}) as Record<string, Schema>).flatMap(([name, field]) => {
    const member = members.find((each) => nameOf(each) === name);
    const value = member && (ts.isPropertyAssignment(member) ? member.initializer : member.name);
    const shared = value && sharedSchemaOf(value);
    const valueType = value && valueTypeOf(value, field);
    const own: Field = {
      path: path === '' ? name : `${path}.${name}`,
      type: typeOf(field, valueType?.name),
      valueType,
      isOptional: schema.required?.includes(name) !== true,
      default: field.default,
      description: (member && commentOf(member)) || (shared && !valueType ? commentOf(shared) : ''),
    };
    return [own, ...listFields(field, value, own.path)];
  });
}

/** The members of the outermost object literals in an expression, following names to their declarations. */
function membersOf(node: ts.Node, seen: Set<ts.Node>): (ts.PropertyAssignment | ts.ShorthandPropertyAssignment)[] {
  if (seen.has(node)) return [];
  seen.add(node);
  if (ts.isPropertyAssignment(node) || ts.isShorthandPropertyAssignment(node)) return [node];
  const declaration = ts.isIdentifier(node) ? resolve(node) : undefined;
  return (declaration ? [declaration] : node.getChildren().filter((child) => !ts.isJSDoc(child))).flatMap((child) =>
    membersOf(child, seen),
  );
}

/** The declaration of `digestField` for `digestField.nullable()`; undefined for an inline schema or a factory. */
function sharedSchemaOf(value: ts.Node): ts.Node | undefined {
  const [first] = findNodes(value, ts.isIdentifier);
  const declaration = first && resolve(first);
  return declaration && ts.isVariableStatement(declaration) ? declaration : undefined;
}

function valueTypeOf(value: ts.Node, schema: Schema): ValueType | undefined {
  const name = findNodes(value, ts.isIdentifier).find(({ text }) => !['z', 'array'].includes(text));
  const declaration = name?.text.endsWith('Field') ? sharedSchemaOf(name) : undefined;
  const encoding = typeOf(schema).replace(/^array.*? of | or null$/g, '');
  return name && declaration && { name: name.text.replace(/Field$/, ''), encoding, declaration };
}

/** Finds a name's declaration in its own file or in the protocol's statements. */
function resolve(name: ts.Identifier): ts.Node | undefined {
  if (ts.isPropertyAccessExpression(name.parent) && name.parent.name === name) return undefined;
  const shared = sourcesOf('libs/protocol/src/statements/', new RegExp(`export \\w+ ${name.text}\\b`));
  return [name.getSourceFile(), ...shared].map((file) => findDeclaration(file, name.text)).find(Boolean);
}

function typeOf(schema: Schema, name?: string): string {
  const variants = schema.anyOf ?? schema.oneOf;
  if (variants) return [...new Set(variants.map((each) => typeOf(each, name)))].join(' or ');
  const values = schema.enum ?? (schema.const === undefined ? undefined : [schema.const]);
  if (values && name === undefined) return values.map((value) => code(JSON.stringify(value))).join(', ');
  if (schema.type === 'array')
    return `array${range(schema.minItems, schema.maxItems)} of ${typeOf(schema.items as Schema, name)}`;
  if (name !== undefined && schema.type !== 'null') return `[${name}](#value-types)`;
  if (schema.type === 'string') return stringType(schema);
  return `${String(schema.type)}${range(schema.minimum, schema.maximum)}`;
}

function stringType({ pattern = '', format, minLength, maxLength }: Schema): string {
  // The pattern of `base64urlOf`: whole groups of four characters, then a tail for one or two more bytes.
  const [, characters, tail = ''] = /^\^\[A-Za-z0-9_-\]\{(\d+)\}(.*)\$$/.exec(pattern) ?? [];
  if (characters === undefined) return format ?? `string${range(minLength, maxLength)}`;
  return `${(Number(characters) / 4) * 3 + (tail === '' ? 0 : tail.includes('{2}') ? 2 : 1)} bytes`;
}

function range(min?: number, max?: number): string {
  if (max === undefined || max === Number.MAX_SAFE_INTEGER) return '';
  return min === undefined ? ` (up to ${max})` : ` (${min} to ${max})`;
}
