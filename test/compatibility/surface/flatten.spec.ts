import { join } from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { compareExports } from './compare-exports.js';
import { createProgram } from './compiler.js';
import { flattenDeclarations } from './flatten.js';

type Files = Record<string, string>;
const pathOf = (...names: string[]): string => join(import.meta.dirname, ...names);
const placed = (folder: string, files: Files) =>
  Object.entries(files).map(([name, text]) => [pathOf(folder, name), text] as const);
const flatten = (files: Files): Files =>
  flattenDeclarations(createProgram([], new Map(placed('source', files))), {
    'index.d.ts': pathOf('source/index.d.ts'),
  });

const library = (module: string, internals = ''): Files => ({
  'index.d.ts': `
    import * as other from './${module}.js';
    interface Options { at: Date }
    export declare function open(options: Options): import('./${module}.js').Box<other.Date>;
    export declare const all: typeof other;
    export { close as shut, type Box } from './${module}.js';`,
  [`${module}.d.ts`]: `
    declare const brand: unique symbol;
    interface Options { force: boolean }
    export interface Date { day: number; [brand]: true }
    export declare class Box<T> { value: T }
    export declare function close(options: Options): void;
    ${internals}
    export {};`,
});

describe('flattened declarations', () => {
  it('have the types of their source, although names clash with each other and with a global', () => {
    const files = new Map([...placed('source', library('a')), ...placed('flat', flatten(library('a')))]);
    const program = createProgram([], files);
    const [source, flat] = [pathOf('source/index.d.ts'), pathOf('flat/index.d.ts')];
    expect([...compareExports(program, source, flat), ...compareExports(program, flat, source)]).toEqual([]);
  });

  it('stay the same when a file moves or gains an internal declaration', () => {
    expect(flatten(library('z/moved', 'export type Internal = 1;'))).toEqual(flatten(library('a')));
  });
});
