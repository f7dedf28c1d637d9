/** What a caller can see of a type. */
import ts from 'typescript';
import { kindOf } from './compiler.js';

export const isOptional = (symbol: ts.Symbol): boolean => (symbol.flags & ts.SymbolFlags.Optional) !== 0;
export const isNullish = (type: ts.Type): boolean => ['null', 'undefined'].includes(kindOf(type));
export const isForeign = (symbol: ts.Symbol | undefined): boolean =>
  symbol?.declarations?.every((each) => each.getSourceFile().fileName.includes('/node_modules/')) ?? false;
export const isBrand = (name: string): boolean => name.startsWith('__@');

const isPrivate = (declaration: ts.Declaration | undefined): boolean =>
  declaration !== undefined && (ts.getCombinedModifierFlags(declaration) & ts.ModifierFlags.Private) !== 0;

/** The constructors that a caller may use. */
export const constructorsOf = (type: ts.Type): readonly ts.Signature[] =>
  type.getConstructSignatures().filter(({ declaration }) => !isPrivate(declaration));

/** By name, without private members and those of built-in base types. The compiler's number in a brand's name is dropped. */
export function publicProperties(type: ts.Type): ReadonlyMap<string, ts.Symbol> {
  const isHidden = ({ name, valueDeclaration }: ts.Symbol): boolean =>
    name === 'prototype' || name.includes('#private') || isPrivate(valueDeclaration);
  const visible = type.getProperties().filter((property) => !isHidden(property) && !isForeign(property));
  return new Map(visible.map((property) => [property.name.replace(/@\d+$/, ''), property]));
}
