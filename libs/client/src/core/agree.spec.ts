import { describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { groupByAgreement } from './agree.js';

const own = (value: string): string => value;

describe('groupByAgreement', () => {
  it('groups equal values, largest group first', () => {
    const said = [3, 1, 2].map((index) => ({ index, value: 'x' })).concat([{ index: 4, value: 'y' }]);
    expect(groupByAgreement(said, own).map(({ key, indexes }) => [key, indexes])).toEqual([
      ['x', [1, 2, 3]],
      ['y', [4]],
    ]);
  });

  it('counts a guardian that repeats itself once', () => {
    const said = [1, 1, 1, 2].map((index) => ({ index, value: 'x' }));
    expect(groupByAgreement(said, own).map(({ indexes }) => indexes)).toEqual([[1, 2]]);
  });

  it("keeps each guardian's own value within a group", () => {
    const said = [
      { index: 2, value: { key: 'a', at: 20 } },
      { index: 1, value: { key: 'a', at: 10 } },
    ];
    const [group] = groupByAgreement(said, ({ key }) => key);
    expect([...(group?.values ?? [])].map(([index, { at }]) => [index, at])).toEqual([
      [2, 20],
      [1, 10],
    ]);
  });

  it('finds at most one majority group, the same in any order', async () => {
    await fc.assert(
      fc.property(fc.array(fc.constantFrom('x', 'y', 'z'), { minLength: 1, maxLength: 9 }), (values) => {
        const said = values.map((value, at) => ({ index: at + 1, value }));
        const need = Math.floor(values.length / 2) + 1;
        const large = (of: typeof said) => groupByAgreement(of, own).filter(({ indexes }) => indexes.length >= need);
        expect(large(said).length).toBeLessThanOrEqual(1);
        expect(large([...said].reverse()).map(({ key }) => key)).toEqual(large(said).map(({ key }) => key));
      }),
    );
  });
});
