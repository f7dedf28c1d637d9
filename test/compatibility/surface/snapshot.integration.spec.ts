// @tier full
import { afterEach, beforeAll, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ROOT } from '#scripts/processes.mjs';
import { digestOf } from '../release-set.js';
import {
  CURRENT_RECORD,
  findNewlyRequired,
  findUnrecordedExports,
  findUnrecordedLines,
  LISTS,
  readLists,
  updateRecord,
  type Lists,
} from './snapshot.js';

jest.setTimeout(600_000);

let current: Lists;
beforeAll(async () => {
  current = await readLists(ROOT);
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
