// A short random life: one owner, and two rounds of claims with random events before, during and after their waits.
import fc from 'fast-check';
import { type Command, perform, toArbitrary } from './commands/command.js';
import * as the from './commands/index.js';
import { concludeClaims } from './random-life.js';
import type { Script } from './run-life.js';
import type { Size } from './world/federation.js';

const OWNER = [the.addItem, the.renew, the.changePlan, the.failRenewal];
const BEFORE = [...OWNER, the.stealDevice, the.die, the.fillMailbox, the.failCommit, the.changeTerms, the.wait];
const CLAIMS = [the.claimAsOwner, the.claimAsHeir, the.claimAsHeir, the.claimAsHeir];
const DURING = [
  ...[...OWNER, the.veto, the.veto, the.checkIn, the.remove, the.claimAsImpostor, the.changeTerms, the.jumpClock],
  ...[
    the.approve,
    the.withdrawApproval,
    the.hold,
    the.emptyMailbox,
    the.awaitDeadline,
    the.goOffline,
    the.comeBack,
    the.reportDeath,
  ],
];
const AFTER = [...OWNER, the.veto, the.checkUp, the.wait];

const some = (count: number, among: readonly Command[]) =>
  fc.array(fc.oneof(...among.map(toArbitrary)), { minLength: 1, maxLength: count, size: 'max' });

const ROUND = fc.tuple(
  fc.tuple(
    some(6, BEFORE),
    some(4, CLAIMS),
    some(4, DURING),
    some(1, [the.awaitDeadline]),
    some(4, DURING),
    some(1, [the.override]),
    some(1, [the.match]),
  ),
  some(3, AFTER),
);

/** Most faults need several events around one claim, which are rare in a long life. Reshares are left out for their cost. */
export const SHORT_LIFE: fc.Arbitrary<Script> = fc
  .tuple(fc.constantFrom<Size>('2-of-3', '2-of-3', '2-of-3', '2-of-3', '3-of-4'), the.enrol.args, ROUND, ROUND)
  .map(([size, { terms }, ...rounds]) => ({
    size,
    async play(life) {
      const setUp = () => ({ model: life, real: life });
      await perform(life, the.enrol, 'Ada', { terms, withWill: true });
      for (const [steps, afterwards] of rounds) {
        await fc.asyncModelRun(setUp, steps.flat());
        await concludeClaims(life);
        await fc.asyncModelRun(setUp, afterwards);
      }
    },
  }));
