// A short random life: one owner, and random events before, during and after the wait of a claim on her.
import * as fc from 'fast-check';
import { VOTERS, type Voters } from './commands/approve.js';
import { claimable, heirsOf, open } from './commands/claim.js';
import { type Command, perform, toArbitrary, command, NO_ARGS } from './commands/command.js';
import * as the from './commands/index.js';
import { audit } from './invariants/audit.js';
import { willsLeftTo } from './invariants/wills.js';
import { hasWill, STRANGER } from './people.js';
import { concludeClaims } from './random-life.js';
import type { Script } from './run-life.js';
import type { Size } from './world/federation.js';

/** Commands by weight. Those that follow up on an earlier event weigh most, because they are seldom possible. */
type Menu = Readonly<Record<number, readonly Command[]>>;

const BEFORE: Menu = {
  1: [
    the.failRenewal,
    the.failCommit,
    the.remove,
    the.plant,
    the.goOffline,
    the.renew,
    the.changeTerms,
    the.addSentence,
  ],
  2: [the.changePlan, the.die, the.wait, the.removeBeneficiaries, the.erase, the.dropSentence],
  4: [the.addItem, the.fillMailbox, the.stealDevice, the.plantByName, the.enrolNamesake, the.updateUnattended],
};
/** A claim that all approve and only time holds back, so that a wrong date shows. */
const CLAIM_AS_NAMED = command({
  name: 'claim-as-named-heir',
  weight: 1,
  args: NO_ARGS,
  targets: (life) => claimable(life).filter(({ items }) => items.some(hasWill)),
  run(life, owner) {
    const will = owner.items[0]!.policies.findLast(({ isByThief }) => !isByThief)!.will;
    return open(life, owner, heirsOf(owner, will?.executors[0] ?? STRANGER, true), { by: 'all', first: 0 });
  },
});
const CLAIM: Menu = {
  1: [the.claimAsImpostor, the.claimAsNamesake, the.claimForDeadNamesake, the.claimAsPlanter],
  2: [the.claimAsOwner, the.claimAsHeir],
  5: [CLAIM_AS_NAMED],
};
const SOME_DAYS = { ...the.wait, args: fc.record({ days: fc.constantFrom(2, 5, 5, 21) }) };
const PAUSE: Menu = { 1: [the.awaitDeadline], 4: [SOME_DAYS] };
const DURING: Menu = {
  1: [
    the.addItem,
    the.renew,
    the.changePlan,
    the.removeBeneficiaries,
    the.erase,
    the.failRenewal,
    the.checkIn,
    the.checkInAlive,
    the.renewAlive,
    the.remove,
    the.plant,
    the.plantByName,
    the.dropSentence,
    the.addSentence,
    the.hold,
    the.pause,
    the.bounce,
    the.reportDeath,
    the.viewClaim,
    the.guess,
    the.rehearse,
    the.awaitDeadline,
  ],
  2: [the.approve, the.continueClaim, the.partition],
  4: [the.updateUnattended, the.matchBackups, the.withdrawApproval, the.changeTerms, the.jumpClock],
  9: [the.veto, the.comeBack, the.undoDeletion],
  40: [the.emptyMailbox],
};
const RESHARE: Menu = { 1: [the.spam, the.stall, the.plantOddParts, the.replace], 2: [the.stealNode], 3: [the.resize] };
const AFTER: Menu = {
  1: [the.addItem, the.addDevice, the.erase, the.veto, the.checkUp, the.wait, the.continueClaim],
  2: [the.renew],
  9: [the.comeBack],
};

/** Once every claim is vetoed, only a new one can show what the veto has changed. */
const afterVeto = (each: Command): Command => ({
  ...each,
  targets: (life, args) => (life.liveClaims.every(({ vetoes }) => vetoes.length > 0) ? each.targets(life, args) : []),
});

/** A stolen device matters only once it is used. */
const byThief = (each: Command): Command => ({
  ...each,
  targets: (life, args) => (life.owners[0]!.device.holder === 'thief' ? each.targets(life, args) : []),
});

/** The defaults matter only to a claim on an item that has no waiting period of its own. */
const SHORTEN_DEFAULTS: typeof the.changeTerms = {
  ...the.changeTerms,
  args: fc.constant({ recovery: 7, inheritance: 7 }),
  targets: (life, days) =>
    life.openClaims.length > 0 && life.items.some(({ policies }) => policies.at(-1)!.will?.waitingDays === null)
      ? the.changeTerms.targets(life, days)
      : [],
};

/** Draws several commands, of which the first that is possible runs. */
function oneOf(menu: Menu, percent = 100) {
  const weighted = Object.entries(menu).flatMap(([weight, commands]) =>
    commands.map((each) => ({ weight: Number(weight), arbitrary: toArbitrary(each) })),
  );
  const drawn = fc.noShrink(fc.array(fc.oneof(...weighted), { minLength: 8, maxLength: 8 }));
  return fc.tuple(fc.nat(100), drawn).map(([chance, commands]) => (chance > 100 - percent ? commands : []));
}

const UNTIL_CLAIM = fc.tuple(
  oneOf(BEFORE),
  oneOf(BEFORE, 50),
  oneOf({ 1: [the.changePlan, the.renew, the.remove].map(byThief) }),
  oneOf({ 1: [byThief(the.die)] }, 50),
);
const FIRST_CLAIM = oneOf({ ...CLAIM, 20: [byThief(the.claimAsOwner)] });
const UNTIL_DUE = fc.tuple(
  oneOf(PAUSE),
  oneOf(DURING),
  oneOf(RESHARE, 20),
  oneOf(DURING),
  oneOf(CLAIM, 10),
  oneOf({ 1: [the.claimAsOwner, CLAIM_AS_NAMED].map(afterVeto) }),
  oneOf({ 1: [the.match] }),
  oneOf({ 1: [the.matchBackups] }),
);

const votersOf = (by: Voters['by']) => VOTERS.map((voters) => ({ ...voters, by }));
const SLOW_HEIR = the.claimAsHeir.args.map((heirs) => ({ ...heirs, voters: { ...heirs.voters, by: 'one' } }));

/** A node fails between a claim's first approval and its quorum. Other claims are mostly approved at once, which leaves no time for that. */
const SLOW_CLAIM = fc.tuple(
  oneOf({ 1: [{ ...the.claimAsHeir, args: SLOW_HEIR }], 2: [{ ...the.claimAsOwner, args: votersOf('one') }] }),
  oneOf({ 1: [the.crash, the.partition], 4: [the.jumpClock] }),
  oneOf({ 1: [{ ...the.approve, args: votersOf('all') }] }),
);
const SOMETIMES_SLOW = fc.tuple(fc.nat(5), SLOW_CLAIM).map(([draw, steps]) => (draw === 5 ? steps : null));

/** Events during and after the wait of a will, if a recovery has one to take over. */
const WILL_TAKE_OVER = fc.tuple(
  oneOf({ 1: [the.matchWills] }),
  oneOf(DURING, 70),
  oneOf({ 1: [the.takeOverWills] }),
  oneOf({ 1: [the.takeOverWills] }),
  oneOf({ 1: [the.changePlan, the.useReplacedKey, the.checkUp, the.renew] }),
);

/** A third of the lives begin in suite 1. They switch before the step of this number, or never if they have fewer. */
const SWITCH = fc
  .tuple(fc.nat(2), fc.nat(16), oneOf({ 1: [the.refresh, the.replace] }))
  .map(([draw, at, reshare]) => (draw === 2 ? { at, reshare } : null));

const SIZE = fc.nat(19).map((draw): Size => (draw < 17 ? '2-of-3' : draw < 19 ? '3-of-4' : '3-of-5'));

/** Most faults need several events around one claim, which are rare in a long life. */
export const SHORT_LIFE: fc.Arbitrary<Script> = fc
  .tuple(
    SIZE,
    the.enrol.args,
    UNTIL_CLAIM,
    FIRST_CLAIM,
    UNTIL_DUE,
    oneOf(AFTER, 60),
    oneOf({ 1: [SHORTEN_DEFAULTS] }, 40),
    SOMETIMES_SLOW,
    WILL_TAKE_OVER,
    SWITCH,
  )
  .map(([size, item, before, claim, during, last, terms, slowClaim, wills, change]) => ({
    size,
    beginsInSuite1: change !== null,
    async play(life) {
      const take = async (drawn: typeof last) => drawn.find((each) => each.check(life))?.run(life, life);
      await perform(life, the.enrol, 'Ada', { ...item, withWill: true });
      for (const [at, step] of [...before, ...(slowClaim ?? [claim]), ...during, terms].entries()) {
        if (at === change?.at) {
          await life.upgrade();
          await take(change.reshare);
        }
        await take(step);
      }
      await audit(life);
      await concludeClaims(life);
      await take(last);
      if (life.liveClaims.some((each) => willsLeftTo(each).length > 0)) for (const step of wills) await take(step);
      await audit(life);
    },
  }));
