// @tier ci
/** Programs written against a release keep working: nothing of its recorded surface may be removed. */
import { beforeAll, describe, expect, it, jest } from '@jest/globals';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '#scripts/processes.mjs';
import {
  EARLY_RELEASE,
  findBrokenExports,
  findNewlyRequired,
  findUnrecordedExports,
  findUnrecordedLines,
  getNewestRecord,
  listReleases,
  LISTS,
  readLists,
  readRecordedList,
  recordSurface,
  type Lists,
} from './surface/snapshot.js';

jest.setTimeout(600_000);

let current: Lists;
beforeAll(async () => {
  current = await readLists(ROOT);
});

const removedFrom = (release: string, list: keyof Lists): string[] => {
  const present = new Set(current[list]);
  return readRecordedList(release, list).filter((line) => !present.has(line));
};

describe('when the surface of a release is recorded', () => {
  it('keeps the first release', () => {
    expect(listReleases()).toContain('ef02b19f');
  });

  it('notices an old or new flag that an existing command starts to require', () => {
    expect(current.required).toContain('wardkeep emergency recover --out');
    expect(current.required).not.toContain('wardkeep emergency recover --heirs');
    const breaking = ['wardkeep emergency recover --heirs', 'wardkeep activity --new-flag'];
    const harmless = ['wardkeep emergency recover --out', 'wardkeep new-command --out'];
    expect(findNewlyRequired('ef02b19f', [...breaking, ...harmless])).toEqual(breaking);
  });

  it('rejects overwriting a record, or writing outside the records folder', async () => {
    await expect(recordSurface(ROOT, 'ef02b19f')).rejects.toThrow('already recorded');
    await expect(recordSurface(ROOT, '../ef02b19f')).rejects.toThrow('not a release name');
  });
});

describe('the newest record, which `npm run release:surface` writes', () => {
  it('has every public export, with its members and arguments', () => {
    expect(findUnrecordedExports(getNewestRecord())).toEqual([]);
  });

  it.each([...LISTS])('has every line of %s.txt', (list) => {
    expect(findUnrecordedLines(getNewestRecord(), list, current[list])).toEqual([]);
  });

  it('would be reported as incomplete if it were that of an earlier release', () => {
    expect(findUnrecordedExports('c13e4993')).toContain('@wardkeep/protocol parsePaperCode');
    expect(findUnrecordedLines('c13e4993', 'commands', current.commands)).toContain('wardkeep guardian doctor');
  });
});

describe.each(listReleases().filter((name) => name !== EARLY_RELEASE))('the public surface of %s', (release) => {
  it('has lost no export, and no signature has changed incompatibly', () => {
    const broken = findBrokenExports(release);
    expect(broken.flatMap(({ entry, name, breaks }) => breaks.map((each) => `${entry} ${name}${each}`))).toEqual([]);
  });

  it('has no command with a newly required flag', () => {
    expect(findNewlyRequired(release, current.required)).toEqual([]);
  });

  it.each([...LISTS])('has lost no line of %s.txt', (list) => {
    expect(removedFrom(release, list)).toEqual([]);
  });
});

describe(`the public surface of the early format, ${EARLY_RELEASE}`, () => {
  const page = readFileSync(join(ROOT, 'docs/reference/deprecated.md'), 'utf8');
  /** The code spans of one section. In a table only those of the first column count. */
  const listedUnder = (heading: string): string[] => {
    const section = page.split(/^## /m).find((each) => each.startsWith(`${heading}\n`)) ?? '';
    const spans = section.replace(/^(\|[^|]*)\|.*$/gm, '$1').matchAll(/`([^`]+)`/g);
    return [...new Set([...spans].map(([, name]) => name!))].sort();
  };
  let broken: ReturnType<typeof findBrokenExports>;
  beforeAll(() => {
    broken = findBrokenExports(EARLY_RELEASE);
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
    expect(removedFrom(EARLY_RELEASE, list)).toEqual([]);
  });
});
