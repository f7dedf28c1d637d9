import * as fc from 'fast-check';
import { checkRedundancy } from '../invariants/redundancy.js';
import type { Life } from '../life.js';
import { DAY, HOUR } from '../oracle/history.js';
import { opensAt } from '../oracle/release.js';
import { type RealClaim, targetsOf } from '../people.js';
import { command, EVERYBODY } from './command.js';

/** Days pass, and some hours, so that no command falls on the very minute of a deadline. */
export const wait = command({
  name: 'wait',
  weight: 14,
  args: fc.record({ days: fc.constantFrom<number>(1, 2, 2, 5, 8, 8, 21, 35, 35, 95, 130, 410) }),
  targets: () => EVERYBODY,
  async run(life, _, { days }) {
    await life.passUntil(Date.now() + days * DAY + 3 * HOUR);
    await checkRedundancy(life);
  },
});

type Side = 'before' | 'after';

/** Shortly before the first guardian may serve a claim's next item, or shortly after the last one has to. Null if there is no such day ahead. */
export function dueDate(life: Life, claim: RealClaim, side: Side): number | null {
  const bound = side === 'before' ? 'earliest' : 'latest';
  const dates = targetsOf(claim).map((version) => {
    const each = life.federation.up.map((guardian) =>
      opensAt(life.situationOf(claim.owner, guardian), claim, version.item, version, bound),
    );
    return side === 'before' ? Math.min(...each) - HOUR : Math.max(...each);
  });
  const next = Math.min(...dates.filter((date) => date > Date.now()));
  return next === Infinity ? null : next + (side === 'before' ? 0 : HOUR);
}

/** Time passes up to one side of a claim's deadline, where a wrong date shows. */
export const awaitDeadline = command({
  name: 'await-deadline',
  weight: 28,
  args: fc.record({ side: fc.constantFrom<Side>('before', 'after', 'after') }),
  targets: (life, { side }) => life.liveClaims.filter((claim) => dueDate(life, claim, side) !== null),
  async run(life, claim, { side }) {
    await life.passUntil(dueDate(life, claim, side)!);
  },
});
