import { describe, expect, it } from '@jest/globals';
import { FederationSize } from '../membership/federation-size.js';
import { findAwaitedGuardians } from './awaited-guardians.js';

/** One letter for each guardian: `g` has a gap, `w` has none, and `-` is silent. */
function awaitedOf(states: string, contacts?: ReadonlyMap<number, string>) {
  const guardians = states.split('').map((_, at) => ({ index: at + 1, name: 'Ada', contact: 'on the card' }));
  const config = { guardians, size: FederationSize.defaults(states.length) };
  const gaps = states.split('').flatMap((state, at) => (state === '-' ? [] : [[at + 1, state === 'g'] as const]));
  return findAwaitedGuardians(new Map(gaps), config, contacts);
}

describe('findAwaitedGuardians', () => {
  it.each([
    ['ggg-', [1, 2, 3], 3],
    ['wgg-', [2, 3], 2],
    ['wggg', [2, 3, 4], 2],
    ['wwg-', [3], 1],
    ['wg--', [2, 3, 4], 2],
    ['ggg', [1, 2, 3], 2],
    ['wg-', [2], 1],
  ])('with %s names guardians %j, of whom %i are needed', (states, indexes, needed) => {
    expect(awaitedOf(states)).toMatchObject({ guardians: indexes.map((index) => ({ index })), needed });
  });

  it.each(['wwww', 'wwwg', 'ww--', '----', 'wwg'])('leaves the date standing with %s', (states) => {
    expect(awaitedOf(states)).toBeNull();
  });

  it('gives the latest contact', () => {
    expect(awaitedOf('wg-', new Map([[2, '+41 44 000']]))?.guardians).toMatchObject([{ contact: '+41 44 000' }]);
  });
});
