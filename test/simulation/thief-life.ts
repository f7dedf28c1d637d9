// A random life with a thief: he uses the owner's phone, she or her heirs contest it, and after her death everybody claims.
import fc from 'fast-check';
import { matchAll } from './commands/approve.js';
import { type Command, perform } from './commands/command.js';
import * as the from './commands/index.js';
import { choose } from './commands/recover.js';
import { audit } from './invariants/audit.js';
import { THIEF } from './people.js';
import { concludeClaims } from './random-life.js';
import type { Script } from './run-life.js';
import { byThief, CLAIM_AS_NAMED, type Menu, oneOf } from './short-life.js';
import type { Size } from './world/federation.js';

const ALL = { by: 'all', first: 0 };
const given = (command: Command, ...choices: unknown[]): Command => ({ ...command, args: fc.constantFrom(...choices) });
const waitFor = (...choices: number[]): Command => given(the.wait, ...choices.map((days) => ({ days })));
const only = (command: Command, percent = 100) => oneOf({ 1: [command] }, percent);

const CLAIM_AS_THIEF = given(the.claimAsHeir, { claimant: THIEF, voters: ALL });
const AFTER_HER_DEATH: Command = {
  ...CLAIM_AS_NAMED,
  targets: (life) => CLAIM_AS_NAMED.targets(life, {}).filter(({ diedAt }) => diedAt !== null),
};
const RIGHTFUL_CLAIM: Menu = { 1: [given(the.claimAsOwner, ALL), AFTER_HER_DEATH] };

const HER_OWN: Menu = { 1: [the.addDevice, the.renew, the.saveShareFile], 2: [the.addItem, the.changePlan] };
const MISUSE: Menu = {
  1: [the.remove, the.rename, the.checkIn].map(byThief),
  2: [byThief(the.renew)],
  3: [the.changePlan, the.veto].map(byThief),
};
const MEANWHILE: Menu = {
  1: [the.goOffline, the.withdrawClaim, the.withdrawApproval, the.viewClaim, the.die, CLAIM_AS_THIEF],
  2: [the.pause, given(the.replace, { count: 2, until: 'done' }), waitFor(2, 5, 26)],
  5: [the.recover, the.comeBack, the.restore, the.correctOverride, the.matchWills],
};

/** In some lives an impostor has her own key overridden first. */
const FALSE_ALARM = fc.tuple(
  only(given(the.claimAsImpostor, ALL)),
  only(the.veto, 70),
  only(the.overrideFalsely),
  only(waitFor(2, 8, 50)),
  only(the.correctOverride),
);
const BEFORE = fc.tuple(oneOf(HER_OWN), only(waitFor(5, 40, 410)), oneOf(HER_OWN, 70));
const THEFT = fc.tuple(
  only(the.die, 25),
  only(the.stealDevice),
  oneOf(MISUSE),
  only(waitFor(2, 8, 35, 110), 70),
  oneOf(MISUSE, 40),
  oneOf(MEANWHILE, 40),
  oneOf(RIGHTFUL_CLAIM),
  oneOf(MISUSE, 70),
  oneOf(MEANWHILE, 50),
  only(the.override, 90),
  only(waitFor(2, 5, 8)),
  oneOf(MEANWHILE),
  oneOf(MISUSE, 30),
  oneOf(MEANWHILE, 50),
  only(the.override),
  only(the.awaitDeadline, 50),
  only(matchAll),
);
const ESTATE = fc.tuple(
  only(the.takeOverWills),
  only(choose, 80),
  oneOf({ 1: [the.useReplacedKey, the.checkUp, the.renew, the.correctOverride] }, 50),
  only(waitFor(5, 40, 130)),
  only(the.die),
  only(CLAIM_AS_THIEF),
  only(CLAIM_AS_NAMED),
  only(the.override, 50),
  only(waitFor(65, 95)),
  only(matchAll),
);

export const THIEF_LIFE: fc.Arbitrary<Script> = fc
  .tuple(fc.nat(7), the.enrol.args, BEFORE, fc.nat(4), FALSE_ALARM, THEFT, ESTATE)
  .map(([size, item, before, alarm, falseAlarm, theft, estate]) => ({
    size: (size === 7 ? '3-of-4' : '2-of-3') satisfies Size,
    async play(life) {
      await perform(life, the.enrol, 'Ada', item);
      for (const steps of [[...before, ...(alarm === 4 ? falseAlarm : []), ...theft], estate]) {
        for (const drawn of steps) await drawn.find((each) => each.check(life))?.run(life, life);
        await concludeClaims(life);
      }
      await audit(life);
    },
  }));
