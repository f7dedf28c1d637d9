import { describe, expect, it } from '@jest/globals';
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { ROOT } from '#scripts/processes.mjs';
import { listFiles } from '#scripts/stamp.mjs';

const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8');

/** The names in an entry point's own `export { … }` lists. A type keeps its `type`. */
const namesIn = (source: string): string[] =>
  [...read(source).matchAll(/^export (type )?\{([^}]*)\}/gm)].flatMap(([, type = '', list]) =>
    (list!.match(/(type )?\w+/g) ?? []).map((name) => type + name),
  );

/** Every `exports` entry of the packed libraries that is not below `internal`, with its source file. */
const ENTRY_POINTS = ['crypto', 'protocol', 'client'].flatMap((name) => {
  const { exports } = JSON.parse(read(`libs/${name}/package.json`)) as { exports: Record<string, { types: string }> };
  return Object.entries(exports)
    .filter(([path]) => !path.startsWith('./internal'))
    .map(([path, { types }]) => ({
      specifier: join('@wardkeep', name, path),
      source: join('libs', name, types.replace('dist', 'src').replace('.d.ts', '.ts')),
    }));
});
const PUBLIC = ENTRY_POINTS.flatMap(({ specifier, source }) => namesIn(source).map((name) => ({ specifier, name })));

describe('the public entry points', () => {
  it('export the names of public-names.txt, and no others', () => {
    const listed = read('test/repository/public-names.txt').trim().split('\n');
    expect(PUBLIC.map(({ specifier, name }) => `${specifier} ${name}`).sort()).toEqual(listed);
  });

  it('name each export, except that the portable one includes the main one', () => {
    const wholeFiles = ENTRY_POINTS.flatMap(({ source }) =>
      [...read(source).matchAll(/^export (?:type )?\* .*'(.*)'/gm)].map(([, path]) => join(dirname(source), path!)),
    );
    expect(wholeFiles).toEqual(['libs/client/src/index.js']);
  });

  it('export only error classes, types, and the values that the user docs show', () => {
    const pages = listFiles(ROOT, ['libs', 'docs/guides', 'docs/examples', 'docs/reference'], /\.(md|js)$/);
    const shown = new Set(pages.flatMap((path) => read(path).match(/\w+/g) ?? []));
    expect(PUBLIC.filter(({ name }) => !/^type |Error$/.test(name) && !shown.has(name))).toEqual([]);
  });

  it("are not imported by Wardkeep's own programs and libraries", () => {
    const sources = listFiles(ROOT, ['libs', 'apps'], /(?<!\.spec)\.tsx?$/);
    const importsOne = (path: string) => /(from |import\()'@wardkeep\/(crypto|protocol|client)'/.test(read(path));
    expect(sources.length).toBeGreaterThan(1000);
    expect(sources.filter(importsOne)).toEqual([]);
  });
});
