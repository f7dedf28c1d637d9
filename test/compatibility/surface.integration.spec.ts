// @tier ci
/** Programs written against a release keep working: nothing of its recorded surface may be removed. */
import { afterEach, beforeAll, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ROOT } from '#scripts/processes.mjs';
import { digestOf } from './release-set.js';
import {
  CURRENT_RECORD,
  EARLY_RECORD,
  findBreaks,
  findBrokenExports,
  findNewlyRequired,
  findRemovedLines,
  findUnrecordedExports,
  findUnrecordedLines,
  LISTS,
  readLists,
  updateRecord,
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

describe('when the surface is recorded again', () => {
  let record: string;
  beforeEach(() => {
    record = mkdtempSync(join(tmpdir(), 'wardkeep-surface-'));
    cpSync(CURRENT_RECORD, record, { recursive: true });
  });
  afterEach(() => rmSync(record, { recursive: true }));
  const edit = (file: string, from: string | RegExp, to: string): void =>
    writeFileSync(join(record, file), readFileSync(join(record, file), 'utf8').replace(from, to));

  it('adds an export and a command that the record lacks', () => {
    edit('exports.d.txt', /^export import parsePaperCode .*\n/m, '');
    edit('commands.txt', 'wardkeep guardian doctor\n', '');
    const missing = () => [
      ...findUnrecordedExports(record),
      ...findUnrecordedLines(record, 'commands', current.commands),
    ];
    expect(missing()).toEqual(['@wardkeep/protocol parsePaperCode', 'wardkeep guardian doctor']);
    updateRecord(record, current);
    expect(missing()).toEqual([]);
  });

  it('names each incompatible change, and leaves the record as it was', () => {
    edit('exports.d.txt', 'export import parsePaperCode ', 'export import readPaperCode ');
    edit('exports.d.txt', 'function inviteVia(invite: string, address: string)', 'function inviteVia(invite: string)');
    for (const list of LISTS) edit(`${list}.txt`, /^/, `one of the ${list}\n`);
    edit('required.txt', 'wardkeep emergency recover --out\n', '');
    const before = digestOf(record);
    const breaks = [
      '@wardkeep/protocol readPaperCode: removed',
      ...['', '/browser', '/portable'].map((entry) => `@wardkeep/client${entry} inviteVia(1): now required`),
      ...LISTS.map((list) => `one of the ${list}: removed`),
      'wardkeep emergency recover --out: now required',
    ];
    expect(() => updateRecord(record, current)).toThrow(breaks.join('\n  '));
    expect(digestOf(record)).toBe(before);
  });

  it('notices an old or new flag that an existing command starts to require', () => {
    expect(current.required).toContain('wardkeep emergency recover --out');
    expect(current.required).not.toContain('wardkeep emergency recover --heirs');
    const breaking = ['wardkeep emergency recover --heirs', 'wardkeep activity --new-flag'];
    const harmless = ['wardkeep emergency recover --out', 'wardkeep new-command --out'];
    expect(findNewlyRequired(record, [...breaking, ...harmless])).toEqual(breaking);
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
