import { expect, it } from '@jest/globals';
import { DEFAULT_INHERITANCE } from '../../backups/build-policy.js';
import { TERMS } from '../heirs/heirs.fixture.js';
import { looserForHeirs, strictest } from './heirs-terms.js';

const waiting = (waitingSeconds: number | undefined) => ({ ...DEFAULT_INHERITANCE, waitingSeconds });

it.each([
  [undefined, undefined, false],
  [undefined, 1_000_000_000, true],
  [60, undefined, true],
  [0, undefined, false],
])(
  'judges a change of the waiting period from %s to %s, where the default can change: looser is %s',
  (earlier, later, isLooser) => {
    expect(looserForHeirs(waiting(later), waiting(earlier))).toEqual(isLooser ? ['waitingSeconds'] : []);
  },
);

it('keeps the heirs of one policy if the other names nobody', () => {
  const named = [{ digest: 'ben', guardianIndex: null }];
  const forBen = { ...TERMS, named, asksNamed: true };
  const forAnyone = { ...TERMS, named: [], asksNamed: false };
  expect([strictest(forBen, forAnyone), strictest(forAnyone, forBen)]).toEqual([forBen, forBen]);
});

it('keeps the demands of the recovery path if either set of conditions has them', () => {
  const throughRecovery = { ...TERMS, isThroughRecovery: true };
  expect([strictest(TERMS, throughRecovery), strictest(throughRecovery, TERMS)]).toEqual([
    throughRecovery,
    throughRecovery,
  ]);
});
