// @tier ci
/** Programs written against a release keep working: nothing of its recorded surface may be removed. */
import { beforeAll, describe, expect, it, jest } from '@jest/globals';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '#scripts/processes.mjs';
import {
  CURRENT_RECORD,
  EARLY_RECORD,
  findBreaks,
  findBrokenExports,
  findRemovedLines,
  findUnrecordedExports,
  findUnrecordedLines,
  LISTS,
  readLists,
  type Lists,
} from './surface/snapshot.js';

jest.setTimeout(600_000);

let current: Lists;
beforeAll(async () => {
  current = await readLists(ROOT);
});

describe('the current record, which `npm run release:surface` writes', () => {
  it('has no export, command, field, route or variable that this checkout breaks', () => {
    expect(findBreaks(CURRENT_RECORD, current)).toEqual([]);
  });

  it('has every public export, with its members and arguments', () => {
    expect(findUnrecordedExports(CURRENT_RECORD)).toEqual([]);
  });

  it.each([...LISTS])('has every line of %s.txt', (list) => {
    expect(findUnrecordedLines(CURRENT_RECORD, list, current[list])).toEqual([]);
  });
});

describe('the public surface of the early format', () => {
  const page = readFileSync(join(ROOT, 'docs/reference/deprecated.md'), 'utf8');
  /** The code spans of one section. In a table only those of the first column count. */
  const listedUnder = (heading: string): string[] => {
    const section = page.split(/^## /m).find((each) => each.startsWith(`${heading}\n`)) ?? '';
    const spans = section.replace(/^(\|[^|]*)\|.*$/gm, '$1').matchAll(/`([^`]+)`/g);
    return [...new Set([...spans].map(([, name]) => name!))].sort();
  };
  let broken: ReturnType<typeof findBrokenExports>;
  beforeAll(() => {
    broken = findBrokenExports(EARLY_RECORD);
  });

  it('has lost exactly the exports that deprecated.md lists as removed', () => {
    const removed = broken.filter(({ breaks }) => breaks.some((each) => /^: (entry point )?removed$/.test(each)));
    expect(removed.map(({ name }) => name).sort()).toEqual(listedUnder('Removed exports'));
  });

  it('has no incompatible change that deprecated.md does not explain', () => {
    const exports = new Set(['Removed exports', 'Changed arguments'].flatMap(listedUnder));
    const members = new Set(listedUnder('Changed members'));
    const isExplained = (change: string): boolean =>
      [/\.(\w+): /, /no longer "(\w+)"/].some((pattern) => members.has(pattern.exec(change)?.[1] ?? ''));
    const changes = broken
      .filter(({ name }) => !exports.has(name))
      .flatMap(({ name, breaks }) => breaks.map((each) => `${name}${each}`));
    expect(changes.filter((each) => !isExplained(each))).toEqual([]);
  });

  it.each([...LISTS])('has lost no line of %s.txt', (list) => {
    expect(findRemovedLines(EARLY_RECORD, list, current[list])).toEqual([]);
  });
});
