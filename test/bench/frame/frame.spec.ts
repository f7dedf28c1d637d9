import { describe, expect, it } from '@jest/globals';
import { median } from './median.js';
import { type Row, rowOf } from './row.js';
import { runSections } from './run-sections.js';
import type { Section } from './section.js';
import { formatTable } from './table.js';

const figure = (value: number, name = 'enrolment', unit = 'ms') => ({ name, value, unit });

describe('when a median is taken', () => {
  it.each([
    [[3], 3],
    [[9, 1, 2], 2],
    [[4, 1, 2, 100], 3],
    [[10, 9], 9.5],
  ])('of %j it is %d', (samples, expected) => {
    expect(median(samples)).toBe(expected);
  });

  it('does not reorder the samples', () => {
    const samples = [3, 1, 2];
    median(samples);
    expect(samples).toEqual([3, 1, 2]);
  });

  it('throws RangeError for no samples', () => {
    expect(() => median([])).toThrow(RangeError);
  });
});

describe('when a figure is judged', () => {
  const argon = figure(100, 'two Argon2id calls');

  it.each([
    [180, { atMost: 1.8 }, '≤ 1.8', true],
    [180.1, { atMost: 1.8 }, '≤ 1.8', false],
    [50, { atLeast: 0.5 }, '≥ 0.5', true],
    [49.9, { atLeast: 0.5 }, '≥ 0.5', false],
  ])('compares %d, relative to a baseline of 100, with the goal %j', (value, goal, text, met) => {
    expect(rowOf(figure(value), argon, goal)).toEqual({
      name: 'enrolment',
      value,
      unit: 'ms',
      against: 'two Argon2id calls',
      ratio: value / 100,
      goal: text,
      met,
    });
  });

  it('applies the goal to the absolute value when there is no baseline', () => {
    expect(rowOf(figure(257, 'idle memory', 'MB'), null, { atMost: 256 })).toMatchObject({ ratio: null, met: false });
  });

  it('gives no verdict without a goal', () => {
    expect(rowOf(figure(5), argon)).toMatchObject({ ratio: 0.05, goal: null, met: null });
  });

  it('throws for mismatched units, a zero baseline and a NaN value', () => {
    expect(() => rowOf(figure(5), figure(5, 'memory', 'MB'))).toThrow('memory in MB');
    expect(() => rowOf(figure(5), figure(0, 'none'))).toThrow('none must be above zero');
    expect(() => rowOf(figure(Number.NaN))).toThrow('enrolment must be a number');
  });
});

describe('when rows are shown', () => {
  it('formats them as an aligned table', () => {
    const argon = rowOf(figure(221.7, 'two Argon2id calls'));
    const rows = [
      argon,
      rowOf(figure(310.2), argon, { atMost: 1.8 }),
      rowOf(figure(500, 'late'), argon, { atMost: 1.8 }),
    ];
    expect(formatTable(rows).split('\n')).toEqual([
      '| Figure             | Value | Unit | Ratio | Goal  | Met    | Against            |',
      '| ------------------ | ----- | ---- | ----- | ----- | ------ | ------------------ |',
      '| two Argon2id calls | 222   | ms   |       |       |        |                    |',
      '| enrolment          | 310   | ms   | 1.40  | ≤ 1.8 | yes    | two Argon2id calls |',
      '| late               | 500   | ms   | 2.26  | ≤ 1.8 | **no** | two Argon2id calls |',
    ]);
  });

  it('puts the cells of one line together, with their ratios, and a missed goal in bold', () => {
    const cell = (Feature: string, Through: string, column: string, row: Row) => ({
      ...row,
      cell: { line: { Feature, Through }, column },
    });
    const rows = [
      cell('Veto', 'cli', 'ms', rowOf(figure(100))),
      cell('Veto', 'cli', 'kB', rowOf(figure(7, 'bytes', 'kB'))),
      cell('Kit', 'cli', 'ms', rowOf(figure(200))),
      cell('Veto', 'cli', 'ms at 10×', rowOf(figure(1300), figure(100), { atMost: 12 })),
      cell('Veto', 'portal', 'ms', rowOf(figure(300))),
    ];
    expect(formatTable(rows).split('\n')).toEqual([
      '| Feature | Through | ms  | ms at 10×       | kB  |',
      '| ------- | ------- | --- | --------------- | --- |',
      '| Veto    | cli     | 100 | **1300 (13.0)** | 7   |',
      '| Veto    | portal  | 300 |                 |     |',
      '| Kit     | cli     | 200 |                 |     |',
    ]);
  });
});

describe('when sections run', () => {
  const quiet = { quick: true, say: () => undefined };

  it('continues after a failed section, and reports the failure', async () => {
    const sections = [
      { name: 'broken', measure: () => Promise.reject(new Error('no such thing')) },
      { name: 'sound', measure: () => Promise.resolve([rowOf(figure(1))]) },
    ];
    const { rows, failures } = await runSections(sections, { ...quiet, limitMs: 1000 });
    expect(rows).toHaveLength(1);
    expect(failures).toEqual([{ name: 'broken', reason: 'no such thing' }]);
  });

  it("keeps the rows of a section's parts when another part and then the section fail", async () => {
    const measure: Section['measure'] = async (_, part) => {
      await part('first', async () => [rowOf(figure(1))]);
      await part('second', () => Promise.reject(new Error('no such engine')));
      await part('third', async () => [rowOf(figure(3))]);
      throw new Error('cannot close');
    };
    const { rows, failures } = await runSections([{ name: 'device', measure }], { ...quiet, limitMs: 60_000 });
    expect(rows.map(({ value }) => value)).toEqual([1, 3]);
    expect(failures).toEqual([
      { name: 'device, second', reason: 'no such engine' },
      { name: 'device', reason: 'cannot close' },
    ]);
  });

  it('abandons a section at the time limit, and starts no later one', async () => {
    const begun: string[] = [];
    const endless = (name: string) => ({
      name,
      measure: () => {
        begun.push(name);
        return new Promise<never>(() => undefined);
      },
    });
    const { failures } = await runSections([endless('first'), endless('second')], { ...quiet, limitMs: 10 });
    const reason = 'the time for all figures is up';
    expect(failures).toEqual([
      { name: 'first', reason },
      { name: 'second', reason },
    ]);
    expect(begun).toEqual(['first']);
  });
});
