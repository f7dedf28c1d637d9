import fc from 'fast-check';
import { checkRedundancy } from '../invariants/redundancy.js';
import type { Life } from '../life.js';
import { standingOverrides, standsFor } from '../oracle/decisions.js';
import { DAY, HOUR } from '../oracle/history.js';
import { windowOf } from '../oracle/window.js';
import { type RealClaim, targetOf } from '../people.js';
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

/** Shortly before the first guardian may serve a claim, or shortly after the last one has to. Null if there is no such day ahead. */
export function dueDate(life: Life, claim: RealClaim, side: Side): number | null {
  const bound = side === 'before' ? 'earliest' : 'latest';
  const overrides = standingOverrides(life.situationOf(claim.owner), claim.kind, bound).map(
    ({ effectiveAt }) => effectiveAt,
  );
  const then = { ...life.situationOf(claim.owner), now: Math.max(Date.now(), ...overrides) };
  const window = windowOf(then, { claim, version: targetOf(claim), bound, stands: standsFor(then, claim.kind, bound) });
  if (typeof window === 'string') return null;
  const date = Math.max(window.from, ...overrides) + (side === 'before' ? -2 : 2) * HOUR;
  return date > Date.now() ? date : null;
}

/** Time passes up to one side of a claim's deadline, where a wrong date shows. */
export const awaitDeadline = command({
  name: 'await-deadline',
  weight: 16,
  args: fc.record({ side: fc.constantFrom<Side>('before', 'after', 'after') }),
  targets: (life, { side }) => life.openClaims.filter((claim) => dueDate(life, claim, side) !== null),
  async run(life, claim, { side }) {
    await life.passUntil(dueDate(life, claim, side)!);
  },
});
