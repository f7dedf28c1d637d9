import { describe, expect, it } from '@jest/globals';
import { memoize } from './memoize.js';

describe('memoize', () => {
  it('computes each value once while it is cached, and evicts the least recently used', () => {
    const checked: string[] = [];
    const verify = memoize((text) => (checked.push(text), { text }), 2);
    const a = verify('a');
    expect([verify('b'), verify('a')]).toEqual([{ text: 'b' }, a]);
    expect(verify('a')).toBe(a);
    verify('c');
    verify('b');
    expect(checked).toEqual(['a', 'b', 'c', 'b']);
  });

  it('does not cache a call that throws', () => {
    let calls = 0;
    const verify = memoize(() => {
      calls += 1;
      throw new Error('no');
    }, 2);
    for (let times = 0; times < 2; times++) expect(() => verify('a')).toThrow('no');
    expect(calls).toBe(2);
  });
});
