// @tier ci
import { beforeAll, describe, expect, it } from '@jest/globals';
import { join } from 'node:path';
import type ts from 'typescript';
import { ROOT } from '#scripts/processes.mjs';
import { compareExports } from './compare-exports.js';
import { createProgram } from './compiler.js';

const fn = (signature: string): string => `export declare function f${signature};`;
const schema = (name: string, shape: string): string =>
  `import { z } from 'zod'; export declare const ${name}: z.ZodObject<{ ${shape} }>;`;
const BRANDED = 'declare const brand: unique symbol; type Id = string & { [brand]: true };';
const key = (members: string): string => `export declare class Key { #private; ${members} } ${fn('(key: Key): Key')}`;

const COMPATIBLE: [change: string, old: string, now: string][] = [
  ['a new export', fn('(): void'), `${fn('(): void')} export type B = 1;`],
  ['a new optional parameter', fn('(a: string): void'), fn('(a: string, b?: number): void')],
  ['a new optional member of an argument', fn('(a: { x: 1 }): void'), fn('(a: { x: 1; y?: 2 }): void')],
  ['a parameter that takes more', fn('(a: string): void'), fn('(a?: string | number): void')],
  ['a new member of a result', fn('(): Promise<{ x: 1 }[]>'), fn('(): Promise<{ x: 1; y: 2 }[]>')],
  ['a result that is no longer null', fn('(): string | null'), fn('(): string')],
  ['parameters written as a tuple', fn('(a: 1, b?: 2): void'), fn('(...args: [a: 1, b?: 2, c?: 3]): void')],
  ['a new overload', fn('(a: string): 1'), `${fn('(a: number): 2')} ${fn('(a: string): 1')}`],
  ['a new error code', fn("(): { code: 'A' | 'B' }"), fn("(): { code: 'A' | 'B' | 'C' }")],
  [
    'a new name in a list',
    "export declare const L: readonly ['a', 'c'];",
    "export declare const L: readonly ['a', 'b', 'c'];",
  ],
  ['a new argument to a callback', fn('(on: (a: 1) => void): void'), fn('(on: (a: 1, b: 2) => void): void')],
  ['a new method of a class that is passed back', key('a(): void;'), key('a(): void; b(): void;')],
  ['an unchanged brand', `${BRANDED} ${fn('(id: Id): Id')}`, `${BRANDED} ${fn('(id: Id): Id')}`],
  [
    'a new member of a response',
    schema('anAnswer', 'a: z.ZodString'),
    schema('anAnswer', 'a: z.ZodString; b: z.ZodString'),
  ],
  [
    'a member of a request that became optional',
    schema('aRequest', 'a: z.ZodString'),
    schema('aRequest', 'a: z.ZodOptional<z.ZodString>'),
  ],
];

const INCOMPATIBLE: [reported: string, old: string, now: string][] = [
  ['f: removed', fn('(): void'), 'export {};'],
  ['T: removed', 'export type T = 1;', 'export {};'],
  ['Key: no longer a value', 'export declare class Key {}', 'declare class Key {} export type { Key };'],
  ['f(1): removed', fn('(a: 1, b?: 2): void'), fn('(a: 1): void')],
  ['f(1): now required', fn('(...args: [a: 1]): void'), fn('(...args: [a: 1, b: 2]): void')],
  ['f(1): now required', fn('(a: 1): void'), fn('(a: 1, b: 2): void')],
  ['f(0): no longer string', fn('(a: string): void'), fn('(a: number): void')],
  ['f(0): no longer string', fn('(a: string): void'), fn("(a: 'x'): void")],
  ['f(0): now needs a branded value', fn('(a: string): void'), `${BRANDED} ${fn('(a: Id): void')}`],
  ['f(0): no longer takes a read-only array', fn('(a: readonly 1[]): void'), fn('(a: 1[]): void')],
  ['f(0).y: removed', fn('(a: { x: 1; y?: 2 }): void'), fn('(a: { x: 1 }): void')],
  ['f(0).y: now required', fn('(a: { x: 1 }): void'), fn('(a: { x: 1; y: 2 }): void')],
  ['f(0)(0).x: removed', fn('(on: (a: { x: 1 }) => void): void'), fn('(on: (a: { y: 1 }) => void): void')],
  ['f()<0>[].y: removed', fn('(): Promise<{ x: 1; y: 2 }[]>'), fn('(): Promise<{ x: 1 }[]>')],
  ['f()<0>.y: removed', fn('(): Promise<{ x: 1; y?: 2 }>'), fn('(): Promise<{ x: 1 }>')],
  ['f().x: now optional', fn('(): { x: 1 }'), fn('(): { x?: 1 }')],
  ['f(): may now be null', fn('(): string'), fn('(): string | null')],
  ['f(): no longer string', fn('(): string'), fn('(): Promise<string>')],
  ['f(0).x: removed', fn('<T extends { x: 1 }>(a: T): void'), fn('<T extends { y?: 1 }>(a: T): void')],
  ['Code: no longer "B"', "export type Code = 'A' | 'B';", "export type Code = 'A' | 'C';"],
  ['U.y: removed', "export type U = { k: 'a' } | { k: 'b'; y: 1 };", "export type U = { k: 'a'; y: 1 } | { k: 'b' };"],
  ['Key.b: removed', key('a(): void; b(): void;'), key('a(): void; private b;')],
  ['Key new(0): now required', key('constructor();'), key('constructor(a: 1);')],
  ['Key new: no longer callable', key('constructor();'), key('private constructor();')],
  ['anAnswer.b: removed', schema('anAnswer', 'a: z.ZodString; b: z.ZodString'), schema('anAnswer', 'a: z.ZodString')],
  [
    'aRequest.b: now required',
    schema('aRequest', 'a: z.ZodString'),
    schema('aRequest', 'a: z.ZodString; b: z.ZodString'),
  ],
];

describe('when two versions of a module are compared', () => {
  const texts = [...COMPATIBLE, ...INCOMPATIBLE].flatMap(([, old, now]) => [old, now]);
  const pathOf = (text: string, version: string) => join(ROOT, 'test', `${version}-${texts.indexOf(text)}.d.ts`);
  let program: ts.Program;
  beforeAll(() => {
    const files = texts.flatMap((text) =>
      ['old', 'now'].map((version) => [pathOf(text, version), `${text} export {};`] as const),
    );
    program = createProgram([], new Map(files));
  });
  const breaksOf = (old: string, now: string): string[] =>
    compareExports(program, pathOf(old, 'old'), pathOf(now, 'now')).flatMap(({ name, breaks }) =>
      breaks.map((each) => `${name}${each}`),
    );

  it.each(COMPATIBLE)('accepts %s', (_, old, now) => {
    expect(breaksOf(old, now)).toEqual([]);
  });

  it.each(INCOMPATIBLE)('reports %s', (reported, old, now) => {
    expect(breaksOf(old, now)).toContain(reported);
  });
});
