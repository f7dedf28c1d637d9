import { describe, expect, it } from '@jest/globals';
import {
  openKit,
  parsePaperKit,
  readKitCode,
  readKitLines,
  type KitSheet,
  type PaperKit,
} from '@wardkeep/protocol/internal';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '#scripts/processes.mjs';

interface Vector {
  readonly kit: PaperKit;
  /** Any two of them give it back. */
  readonly sheets: readonly KitSheet[];
}

const { kit, sheets } = JSON.parse(readFileSync(join(ROOT, 'test/vectors/wardkeep/paper-kit.json'), 'utf8')) as Vector;

/** What somebody has printed must be readable for ever. */
describe('when paper kit sheets of version 1 are combined', () => {
  it.each([
    [0, 1],
    [1, 2],
    [2, 0],
  ])('recovers the kit from scanned sheet %i and typed sheet %i', async (filmed, typed) => {
    const first = sheets[filmed]!.codes.reduce(readKitCode, null as never);
    const { read } = readKitLines(first, sheets[typed]!.lines.slice(0, 3).join('\n'));
    expect(read?.words).toEqual(sheets[0]!.words);
    expect(parsePaperKit((await openKit(read!)).kit)).toEqual(kit);
  });
});
