/** The public members of a type. */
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

/** The parameters of a signature, with a rest parameter of tuple type written out. */
export function parametersOf(
  checker: ts.TypeChecker,
  signature: ts.Signature,
): { type: ts.Type; isRequired: boolean }[] {
  return signature.parameters.flatMap((parameter) => {
    const [type, declaration] = [checker.getTypeOfSymbol(parameter), parameter.valueDeclaration];
    if (declaration === undefined || !ts.isParameter(declaration)) return [{ type, isRequired: true }];
    if (declaration.dotDotDotToken === undefined)
      return [{ type, isRequired: !checker.isOptionalParameter(declaration) }];
    if (!checker.isTupleType(type)) return [{ type, isRequired: false }];
    const tuple = type as ts.TupleTypeReference;
    return checker.getTypeArguments(tuple).map((each, at) => ({ type: each, isRequired: at < tuple.target.minLength }));
  });
}
