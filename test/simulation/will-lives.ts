// Scripted lives in which a recovery takes over wills.
import assert from 'node:assert/strict';
import * as the from './commands/index.js';
import type { Terms } from './commands/owner-key.js';
import type { Life } from './life.js';
import { concludeClaims } from './random-life.js';
import type { Script } from './run-life.js';
import { enrol, inherit, on, opened, QUORUM, replace, script, terms, veto, wait } from './script-steps.js';

const will = (changes?: Partial<Terms>) => ({ terms: terms(changes), withWill: true, form: 'will' }) as const;
const takeOver = (when: 'now' | 'before' | 'after') => on('Ada', the.takeOverWills, { when });

/** Keeps a script from passing because nothing happened. */
const expectTaken = (count: number) => async (life: Life) =>
  assert.equal(life.owners[0]!.claims.flatMap(({ takenWills }) => takenWills).length, count);

const expectMail =
  (...wanted: RegExp[]) =>
  async ({ federation, owners }: Life) => {
    const mail = federation.site.network.mail.filter(({ to }) => to === owners[0]!.claims[0]!.address);
    for (const each of wanted) assert.match(mail.map(({ subject }) => subject).join('\n'), each);
  };

const recoveredSeed = [
  on('Ada', the.stealDevice),
  on('Ada', the.claimAsOwner, QUORUM),
  wait(2),
  on('Ada', the.recover, { isDefault: true, isAll: true }),
];

export const WILL_SCRIPTS: Readonly<Record<string, Script>> = {
  'wills-follow-a-backup': script(
    '3-of-4',
    enrol('Ada'),
    on('Ada', the.addItem, will()),
    on('Ada', the.addItem, will({ waitingDays: 60 })),
    ...recoveredSeed,
    wait(10),
    replace(2),
    takeOver('before'),
    wait(1),
    wait(1),
    takeOver('now'),
    expectTaken(1),
    on("Ada's item 2", the.useReplacedKey),
    wait(31),
    on("Ada's item 1", the.checkUp),
    expectTaken(2),
    expectMail(/Your will can move/, /get your will back/),
    on("Ada's item 2", the.changePlan, terms({ waitingDays: 60 })),
    on("Ada's item 3", the.renew, terms({ executors: ['Finn'] })),
    replace(2),
    on("Ada's item 2", the.checkUp),
    wait(35),
    on('Ada', the.die),
    inherit('Ada'),
    concludeClaims,
  ),
  'will-vetoed-after-recovery': script(
    '3-of-4',
    enrol('Ada'),
    on('Ada', the.addItem, will()),
    ...recoveredSeed,
    wait(20),
    veto('Ada'),
    wait(11),
    takeOver('now'),
    expectTaken(0),
  ),
  'recovered-will-renewed-for-her-heir': script(
    '2-of-3',
    on('Ada', the.enrol, will()),
    wait(1),
    on('Ada', the.stealDevice),
    on('Ada', the.changePlan, terms()),
    on('Ada', the.claimAsOwner, QUORUM),
    on('Ada', the.matchWills),
    takeOver('before'),
    takeOver('after'),
    expectTaken(1),
    on('Ada', the.renew, terms()),
    wait(40),
    on('Ada', the.die),
    inherit('Ada', 'Thief'),
    inherit('Ada'),
    concludeClaims,
    opened([], [], [1]),
  ),
  'will-across-restores': script(
    '2-of-3',
    enrol('Ada'),
    on('Ada', the.addItem, will()),
    on('G2', the.saveShareFile),
    ...recoveredSeed,
    on('G1', the.saveShareFile),
    wait(10),
    on('G1', the.restore),
    takeOver('before'),
    takeOver('after'),
    expectTaken(1),
    on('G2', the.restore),
    wait(2),
    on("Ada's item 2", the.useReplacedKey),
    on("Ada's item 2", the.checkUp),
  ),
  'will-taken-over-in-an-outage': script(
    '3-of-4',
    on('Ada', the.enrol, will()),
    wait(1),
    on('G4', the.goOffline),
    on('Ada', the.claimAsOwner, QUORUM),
    on('Ada', the.matchWills),
    takeOver('after'),
    expectTaken(1),
    on('Ada', the.changePlan, terms({ waitingDays: 60 })),
    wait(40),
    on('G4', the.comeBack),
    on('Ada', the.checkUp),
    on('Ada', the.renew, terms({ executors: ['Finn'] })),
  ),
  'heir-poses-as-owner': script(
    '3-of-4',
    on('Ada', the.enrol, will({ lockYears: 1 })),
    wait(1),
    on('Ada', the.loseDevice),
    on('Ada', the.claimAsImpostor, QUORUM),
    on('Ada', the.matchWills),
    wait(40),
    replace(2),
    takeOver('before'),
    takeOver('after'),
    expectTaken(1),
    on('Ada', the.changePlan, terms({ waitingDays: 7 })),
    on('Ada', the.die),
    wait(35),
    inherit('Ada', 'Thief'),
    inherit('Ada'),
    wait(65),
    concludeClaims,
  ),
};
