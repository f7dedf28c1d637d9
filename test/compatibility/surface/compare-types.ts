/**
 * Finds the changes between two versions of a type that break a program written against the older one.
 *
 * Assignability alone cannot decide this. It rejects additions (a new error code, a new member of a result that is passed back in),
 * accepts the removal of an optional member, and treats two versions of a class or brand as unrelated. So the compiler resolves both
 * types and judges the leaves, and this module walks their structure.
 */
import ts from 'typescript';
import { kindOf, membersOf } from './compiler.js';
import {
  constructorsOf,
  isBrand,
  isForeign,
  isNullish,
  isOptional,
  parametersOf,
  publicProperties,
} from './members.js';

/**
 * The side that creates values of a type: the package (`output`) or the caller (`input`). An exported type (`named`) may be either, so only
 * removals count there; the functions that use it decide the rest.
 */
export type Direction = 'input' | 'output' | 'named';

type Breaks = readonly string[];

const OPPOSITE = { input: 'output', output: 'input', named: 'named' } as const;

const under = (step: string, breaks: Breaks): Breaks => breaks.map((each) => `${step}${each}`);

/** Compares types of one program. Each break is a path and what happened there, as in `(0).label: now required`. */
export class TypeComparison {
  readonly #known = new Map<ts.Type, Map<ts.Type, Partial<Record<Direction, Breaks>>>>();

  constructor(private readonly checker: ts.TypeChecker) {}

  compare(old: ts.Type, now: ts.Type, direction: Direction): Breaks {
    if (old === now) return [];
    const ofOld = this.#known.get(old) ?? new Map<ts.Type, Partial<Record<Direction, Breaks>>>();
    const known = ofOld.get(now) ?? {};
    this.#known.set(old, ofOld.set(now, known));
    if (known[direction] === undefined) {
      // A recursive type is assumed compatible where it meets itself.
      known[direction] = [];
      known[direction] = this.#unions(this.#bound(old), this.#bound(now), direction);
    }
    return known[direction];
  }

  /** A generic type stands for its constraint. */
  #bound(type: ts.Type): ts.Type {
    if (!(type.flags & (ts.TypeFlags.InstantiableNonPrimitive | ts.TypeFlags.Index))) return type;
    return this.checker.getBaseConstraintOfType(type) ?? this.checker.getUnknownType();
  }

  #unions(old: ts.Type, now: ts.Type, direction: Direction): Breaks {
    if (direction !== 'output' && kindOf(now) === 'unknown') return [];
    if (direction !== 'input' && (kindOf(old) === 'unknown' || old.flags & ts.TypeFlags.Void)) return [];
    const [before, after] = [
      membersOf(old).map((each) => this.#bound(each)),
      membersOf(now).map((each) => this.#bound(each)),
    ];
    const kept = before.filter((each) => direction === 'input' || !isNullish(each));
    const breaks = kept.flatMap((each) => this.#closest(each, after, direction));
    if (direction !== 'output') return [...new Set(breaks)];
    const added = after.filter((each) => !before.some((other) => kindOf(other) === kindOf(each)));
    return [...new Set([...breaks, ...added.map((each) => `: may now be ${kindOf(each)}`)])];
  }

  /** Compares one member of a union with its best counterpart. */
  #closest(old: ts.Type, candidates: readonly ts.Type[], direction: Direction): Breaks {
    let best: Breaks | undefined;
    for (const now of candidates) {
      if (kindOf(now) !== kindOf(old) || (candidates.length > 1 && this.#isOtherVariant(old, now))) continue;
      const breaks =
        kindOf(old) === 'object' ? this.#objects(old, now, direction) : this.#primitives(old, now, direction);
      if (breaks.length === 0) return breaks;
      if (best === undefined || breaks.length < best.length) best = breaks;
    }
    return best ?? [this.#lost(old)];
  }

  #lost = (type: ts.Type): string => `: no longer ${this.checker.typeToString(type).slice(0, 60)}`;

  #isOtherVariant(old: ts.Type, now: ts.Type): boolean {
    if (kindOf(old) !== 'object') return false;
    return old.getProperties().some((property) => {
      const [tag, other] = [this.checker.getTypeOfSymbol(property), now.getProperty(property.name)];
      const otherTag = tag.isStringLiteral() && other !== undefined ? this.checker.getTypeOfSymbol(other) : undefined;
      return otherTag?.isStringLiteral() === true && otherTag !== tag;
    });
  }

  #primitives(old: ts.Type, now: ts.Type, direction: Direction): Breaks {
    const plain = (type: ts.Type) =>
      (type.isIntersection() ? type.types.find((part) => kindOf(part) !== 'object') : undefined) ?? type;
    const [from, to] = [plain(old), plain(now)];
    // A limit may change its value.
    const isLimit = direction === 'output' && from.isNumberLiteral();
    const isNarrower = direction === 'output' && this.checker.isTypeAssignableTo(to, from);
    const isSame = ['undefined', 'symbol'].includes(kindOf(old)) || this.checker.isTypeAssignableTo(from, to);
    if (!isLimit && !isNarrower && !isSame) return [this.#lost(old)];
    if (direction === 'input' && now.isIntersection() && !old.isIntersection()) return [': now needs a branded value'];
    return direction === 'output' && old.isIntersection() && !now.isIntersection() ? [': lost its brand'] : [];
  }

  #objects(old: ts.Type, now: ts.Type, direction: Direction): Breaks {
    if (old === now) return [];
    const { checker } = this;
    if (old.getProperty('_zod') !== undefined) return this.schemas(old, now, '_output', direction);
    const isList = (type: ts.Type) => checker.isArrayType(type) || checker.isTupleType(type);
    if (isList(old) && isList(now)) return this.#lists(old, now, direction);
    const isBuiltIn = (type: ts.Type) => isForeign(type.getSymbol()) && !type.getSymbol()?.name.startsWith('__');
    if (isBuiltIn(old) || isBuiltIn(now)) return this.#builtIns(old, now, direction);
    // A caller does not write out an instance or a branded value: it passes on what the package gave it.
    const isOpaque =
      ((old.getSymbol()?.flags ?? 0) & ts.SymbolFlags.Class) !== 0 ||
      old.getProperties().some(({ name }) => isBrand(name));
    const actual = isOpaque && direction === 'input' ? 'named' : direction;
    return [
      ...this.#properties(old, now, actual),
      ...this.#signatures(old.getCallSignatures(), now.getCallSignatures(), actual),
      ...under(' new', this.#signatures(constructorsOf(old), constructorsOf(now), actual)),
    ];
  }

  /** Compares what two zod schemas accept (`_input`) or return (`_output`). */
  schemas(old: ts.Type, now: ts.Type, side: '_input' | '_output', direction: Direction): Breaks {
    const [before, after] = [old.getProperty(side), now.getProperty(side)];
    if (before === undefined) return [];
    if (after === undefined) return [': no longer a schema'];
    return this.compare(this.checker.getTypeOfSymbol(before), this.checker.getTypeOfSymbol(after), direction);
  }

  #typeArguments = (type: ts.Type): readonly ts.Type[] =>
    (type as ts.ObjectType).objectFlags & ts.ObjectFlags.Reference
      ? this.checker.getTypeArguments(type as ts.TypeReference)
      : [];

  #lists(old: ts.Type, now: ts.Type, direction: Direction): Breaks {
    const [before, after] = [this.#typeArguments(old), this.#typeArguments(now)];
    const isMutable = (type: ts.Type) => type.getProperty('push') !== undefined;
    if (direction === 'output' && isMutable(old) && !isMutable(now)) return [': now read-only'];
    if (direction === 'input' && !isMutable(old) && isMutable(now)) return [': no longer takes a read-only array'];
    const isPositional =
      this.checker.isTupleType(old) && this.checker.isTupleType(now) && !before.every((each) => each.isLiteral());
    if (isPositional)
      return before.flatMap((each, at) =>
        under(`[${at}]`, after[at] ? this.compare(each, after[at], direction) : [': removed']),
      );
    // A constant list of names may grow anywhere.
    const elements = now.getNumberIndexType() ?? this.checker.getNeverType();
    return under('[]', this.compare(old.getNumberIndexType() ?? this.checker.getNeverType(), elements, direction));
  }

  #builtIns(old: ts.Type, now: ts.Type, direction: Direction): Breaks {
    const [from, to] = direction === 'output' ? [now, old] : [old, now];
    const nameOf = (type: ts.Type) => type.getSymbol()?.name ?? '';
    const isRelated = [nameOf(from), `Readonly${nameOf(from)}`].includes(nameOf(to));
    if (!isRelated) return this.checker.isTypeAssignableTo(from, to) ? [] : [this.#lost(old)];
    const after = this.#typeArguments(now);
    return this.#typeArguments(old).flatMap((each, at) =>
      under(`<${at}>`, this.compare(each, after[at] ?? each, direction)),
    );
  }

  #properties(old: ts.Type, now: ts.Type, direction: Direction): Breaks {
    const [before, after] = [publicProperties(old), publicProperties(now)];
    const breaks = [...before].flatMap(([name, property]) => {
      const other = after.get(name);
      if (other === undefined) return [`.${name}: removed`];
      if (direction === 'output' && !isOptional(property) && isOptional(other)) return [`.${name}: now optional`];
      if (isBrand(name) || (direction === 'input' && isOptional(property) && !isOptional(other))) return [];
      const [type, otherType] = [this.checker.getTypeOfSymbol(property), this.checker.getTypeOfSymbol(other)];
      return under(`.${name}`, this.compare(type, otherType, direction));
    });
    if (direction === 'input') {
      for (const [name, property] of after) {
        const former = before.get(name);
        if (!isOptional(property) && (former === undefined || isOptional(former)))
          breaks.push(`.${name}: now required`);
      }
    }
    const [index, otherIndex] = [old.getStringIndexType(), now.getStringIndexType()];
    if (index === undefined) return breaks;
    return [...breaks, ...under('[key]', otherIndex ? this.compare(index, otherIndex, direction) : [': removed'])];
  }

  #signatures(before: readonly ts.Signature[], after: readonly ts.Signature[], direction: Direction): Breaks {
    return before.flatMap((old) => {
      const tried = after.map((now) => this.#signature(old, now, direction));
      return tried.toSorted((a, b) => a.length - b.length)[0] ?? [': no longer callable'];
    });
  }

  #signature(old: ts.Signature, now: ts.Signature, direction: Direction): Breaks {
    const [before, after] = [parametersOf(this.checker, old), parametersOf(this.checker, now)];
    const breaks = before.flatMap(({ type }, at) =>
      under(`(${at})`, after[at] ? this.compare(type, after[at].type, OPPOSITE[direction]) : [': removed']),
    );
    // A caller's callback may be given more arguments than it names.
    if (direction === 'output') {
      for (const [at, { isRequired }] of after.entries())
        if (isRequired && before[at]?.isRequired !== true) breaks.push(`(${at}): now required`);
    }
    return [...breaks, ...under('()', this.compare(old.getReturnType(), now.getReturnType(), direction))];
  }
}
