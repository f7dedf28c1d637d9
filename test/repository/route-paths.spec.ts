import { describe, expect, it } from '@jest/globals';
import { ALL_ROUTES } from '@wardkeep/operator';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '#scripts/processes.mjs';

const DECLARATIONS = /^libs\/(protocol\/src\/api|operator\/src)\/routes\//;
/** The start of a path, with or without its first slash. The bare prefix `/v1/` names no route, and `wardkeep/v1/` begins a hash's label. */
const PATH = /\b(?:admin|peer|ceremony)\/v1\b|(?<!'wardkeep\/)\bv1\/[a-z$]|\bhealth\/(?:live|ready)\b|\bopenapi\.json/;
const COMMENT = /^\s*(?:\/\/|\/?\*)/;

const listSources = (folder: string): string[] =>
  readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' }).map((path) => join(folder, path));

const LINES = ['apps', 'libs']
  .flatMap((group) => readdirSync(join(ROOT, group)).flatMap((name) => listSources(join(group, name, 'src'))))
  // The crypto package makes no request, and its age labels contain `v1/`.
  .filter(
    (path) => /\.tsx?$/.test(path) && !/\.(?:spec|fixture)\.|\/(?:testing|generated)\/|^libs\/crypto\//.test(path),
  )
  .flatMap((path) =>
    readFileSync(join(ROOT, path), 'utf8')
      .split('\n')
      .map((text) => ({ path, text })),
  );

describe('the paths of routes', () => {
  it('all have a form that this check recognises', () => {
    expect(ALL_ROUTES.map(({ path }) => path).filter((path) => !PATH.test(path))).toEqual([]);
  });

  it('are spelled out once each, and only in their declarations', () => {
    const spelled = LINES.filter(({ text }) => PATH.test(text) && !COMMENT.test(text));
    expect(spelled.filter(({ path }) => !DECLARATIONS.test(path))).toEqual([]);
    expect(spelled).toHaveLength(ALL_ROUTES.length);
  });

  it('have a schema for exactly their parameters', () => {
    const declared = ALL_ROUTES.map(({ path, params = {} }) => [path, Object.keys(params)]);
    expect(declared).toEqual(ALL_ROUTES.map(({ path }) => [path, path.match(/(?<=:)\w+/g) ?? []]));
  });
});
