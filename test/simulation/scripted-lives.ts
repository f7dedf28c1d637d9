// Short lives that each reproduce one fault of an earlier release. They use the same commands and the same oracle as random lives.
import type { ReshareStage } from '@wardkeep/protocol/internal';
import { open } from './commands/claim.js';
import { type Command, perform } from './commands/command.js';
import * as the from './commands/index.js';
import type { Terms } from './commands/owner-key.js';
import { checkClaimantMail, checkExtendedWait } from './invariants/cases.js';
import { checkConditions } from './invariants/conditions.js';
import type { Life } from './life.js';
import { concludeClaims } from './random-life.js';
import type { Script } from './run-life.js';
import type { Size } from './world/federation.js';

type Step = (life: Life) => Promise<void>;

const script = (size: Size, ...steps: Step[]): Script => ({
  size,
  async play(life) {
    for (const step of steps) await step(life);
  },
});

const on =
  <Target extends { name: string }, Args>(name: string, command: Command<Target, Args>, args = {} as Args): Step =>
  (life) =>
    perform(life, command, name, args);

const terms = (changes: Partial<Terms> = {}): Terms => ({
  ...{ delayDays: 1, executors: ['Eva'], waitingDays: 30, silenceDays: 0, lockYears: 0 },
  ...changes,
});
const QUORUM = { by: 'quorum', first: 0 } as const;

const enrol = (name: string) => on(name, the.enrol, { terms: terms(), withWill: false });
const enrolWill = (name: string, changes?: Partial<Terms>) =>
  on(name, the.enrol, { terms: terms(changes), withWill: true });
const inherit = (name: string, claimant = 'Eva') =>
  on(name, the.claimAsHeir, { claimant, isFraud: false, voters: QUORUM });
const EVA = { kind: 'inheritance', claimant: 'Eva' } as const;
const inheritWithMail = (name: string, address: string) =>
  on(
    name,
    { ...the.claimAsHeir, run: (life, owner) => open(life, owner, EVA, QUORUM, address) },
    { claimant: EVA.claimant, isFraud: false, voters: QUORUM },
  );
const wait = (days: number) => on('everybody', the.wait, { days });
const replace = (count: number, until: ReshareStage = 'done') => on('everybody', the.replace, { count, until });

/** A will is locked for five years. After the death a thief names himself, and guardians override the key. */
const overriddenWill = [
  enrolWill('Ada'),
  wait(40),
  on('Ada', the.changePlan, terms({ lockYears: 5 })),
  wait(40),
  on('Ada', the.die),
  wait(1),
  on('Ada', the.stealDevice),
  on('Ada', the.changePlan, terms()),
  inherit('Ada'),
  on('Ada', the.override),
  wait(10),
];

/** A deletion is pending and a loosened policy is waiting, and both would take effect at once if they were dated back. */
const misreported = (lie: 'omits' | 'backdates' | 'postdates') =>
  script(
    '3-of-4',
    enrolWill('Ada', { lockYears: 1 }),
    enrol('Ben'),
    wait(300),
    on('Ada', the.changePlan, terms({ waitingDays: 7 })),
    on('Ben', the.remove),
    on('G1', the.misreport, { lie }),
    wait(1),
    replace(2),
    on('Ada', the.die),
    inherit('Ada'),
    wait(2),
    on('Ada', the.awaitDeadline, { side: 'before' }),
    concludeClaims,
  );

export const SCRIPTS: Readonly<Record<string, Script>> = {
  'override-then-replace': script(
    '2-of-3',
    ...overriddenWill,
    replace(2),
    wait(95),
    wait(95),
    inherit('Ada', 'Thief'),
    wait(130),
    concludeClaims,
  ),
  'override-two-epochs-ago': script(
    '2-of-3',
    ...overriddenWill,
    replace(1),
    wait(95),
    replace(2),
    inherit('Ada', 'Thief'),
    wait(130),
  ),
  'override-by-newcomers': script(
    '2-of-3',
    enrolWill('Ada'),
    on('Ada', the.die),
    on('Ada', the.stealDevice),
    inherit('Ada'),
    on('Ada', the.veto),
    replace(2),
    on('Ada', the.override),
    concludeClaims,
  ),
  'certified-two-epochs-ago': script(
    '2-of-3',
    enrolWill('Ada', { lockYears: 1 }),
    on('Ada', the.die),
    inherit('Ada'),
    replace(1),
    wait(200),
    replace(2),
    concludeClaims,
  ),
  'approved-by-earlier-generation': script(
    '2-of-3',
    enrolWill('Ada', { lockYears: 1 }),
    on('G1', the.saveShareFile),
    on('Ada', the.die),
    inherit('Ada'),
    on('G1', the.restore),
    wait(200),
    replace(2),
    concludeClaims,
  ),
  'mail-to-claimant': script(
    '2-of-3',
    enrolWill('Ada'),
    on('G1', the.saveShareFile),
    on('Ada', the.die),
    inheritWithMail('Ada', 'eva@claimant.example'),
    wait(1),
    on('G1', the.restore),
    replace(2),
    wait(65),
    wait(1),
    async (life) => checkClaimantMail(life, 'eva@claimant.example'),
    concludeClaims,
  ),
  'unnoticed-outage': script(
    '2-of-3',
    enrol('Ada'),
    on('G1', the.saveShareFile),
    on('G3', the.goOffline),
    checkConditions,
    on('G3', the.comeBack),
    on('G1', the.restore),
    checkConditions,
    on('G2', the.goOffline),
    checkConditions,
    replace(1),
    checkConditions,
  ),
  'mail-bounced': script(
    '2-of-3',
    enrolWill('Ada'),
    on('Ada', the.die),
    inheritWithMail('Ada', 'eva@claimant.example'),
    wait(1),
    on('Ada', the.bounce, { first: 0, count: 2 }),
    wait(1),
    on('G1', the.saveShareFile),
    on('G1', the.restore),
    wait(35),
    async (life) => checkExtendedWait(life, 'eva@claimant.example'),
    wait(25),
    wait(1),
    async (life) => checkClaimantMail(life, 'eva@claimant.example'),
    concludeClaims,
  ),
  'plan-changed-during-dealing': script(
    '2-of-3',
    enrolWill('Ada'),
    replace(2, 'dealing'),
    on('Ada', the.changePlan, terms({ executors: ['Eva', 'Finn'] })),
    wait(1),
    on('Ada', the.die),
    inherit('Ada'),
    concludeClaims,
  ),
  'replaced-plan': script(
    '2-of-3',
    enrol('Ada'),
    on('Ada', the.stealDevice),
    on('Ada', the.changePlan, terms()),
    replace(2),
    on('Ada', the.claimAsImpostor, QUORUM),
  ),
  evidence: script('2-of-3', enrolWill('Ada'), on('Ada', the.die), inherit('Ada'), replace(2), wait(1), concludeClaims),
  'evidence-missed': script(
    '2-of-3',
    enrolWill('Ada'),
    on('Ada', the.die),
    on('G3', the.goOffline),
    inherit('Ada'),
    on('G3', the.comeBack),
    concludeClaims,
  ),
  'claim-during-freeze': script(
    '2-of-3',
    enrolWill('Ada'),
    on('Ada', the.die),
    replace(1, 'stopping'),
    inherit('Ada'),
    wait(1),
    concludeClaims,
  ),
  'version-left-behind': script(
    '2-of-3',
    enrol('Ada'),
    on('Ada', the.renew, terms()),
    on('Ada', the.destroy, { piece: 'share', isDropped: true }),
    replace(2),
    on('Ada', the.claimAsImpostor, QUORUM),
    wait(2),
  ),
  'guesses-across-epochs': script(
    '2-of-3',
    enrol('Ada'),
    on('Ada', the.claimAsImpostor, QUORUM),
    wait(2),
    on('Ada', the.guess, { times: 4 }),
    replace(1, 'dealing'),
    on('Ada', the.guess, { times: 2 }),
    wait(1),
    replace(2),
    on('Ada', the.guess, { times: 11 }),
  ),
  'enrolled-after-share-file': script(
    '2-of-3',
    on('G1', the.saveShareFile),
    enrol('Ada'),
    on('G1', the.restore),
    wait(35),
  ),
  'renewed-after-share-file': script(
    '2-of-3',
    enrol('Ada'),
    on('G1', the.saveShareFile),
    on('Ada', the.renew, terms()),
    wait(2),
    on('G1', the.restore),
    on('Ada', the.claimAsImpostor, QUORUM),
    wait(2),
  ),
  'erased-after-share-file': script(
    '2-of-3',
    enrol('Ada'),
    on('G1', the.saveShareFile),
    on('Ada', the.remove),
    wait(35),
    on('G1', the.restore),
    on('Ada', the.claimAsOwner, QUORUM),
    wait(2),
    wait(130),
    wait(2),
  ),
  'payload-corrupt-everywhere': script(
    '2-of-3',
    enrol('Ada'),
    on('Ada', the.renew, terms()),
    on('Ada', the.destroy, { piece: 'payload', isDropped: false }),
    on('Ada', the.checkUp),
  ),
  'payload-lost-then-replace': script(
    '2-of-3',
    ...['Ada', 'Ben'].map(enrol),
    on('Ada', the.renew, terms()),
    on('Ada', the.destroy, { piece: 'payload', isDropped: false }),
    replace(1),
  ),
  'payload-repaired': script('2-of-3', enrol('Ada'), on('Ada', the.flipBit, { piece: 'payload', first: 0 }), wait(35)),
  'two-flipped-bits': script(
    '2-of-3',
    ...['Ada', 'Ben', 'Cleo'].map(enrol),
    on('Ada', the.flipBit, { piece: 'share', first: 0 }),
    on('Ben', the.flipBit, { piece: 'share', first: 1 }),
    replace(1),
    on('Ada', the.claimAsOwner, QUORUM),
    concludeClaims,
  ),
  'renewed-then-replace': script(
    '2-of-3',
    enrolWill('Ada', { executors: ['Finn'], waitingDays: 7 }),
    wait(40),
    on('Ada', the.renew, terms({ lockYears: 1 })),
    wait(130),
    replace(2),
    on('Ada', the.die),
    inherit('Ada', 'Finn'),
    inherit('Ada'),
    wait(35),
    concludeClaims,
  ),
  'heirs-added-then-replace': script(
    '2-of-3',
    enrol('Ada'),
    on('Ada', the.addHeirs, terms()),
    wait(130),
    replace(2),
    on('Ada', the.die),
    inherit('Ada'),
    concludeClaims,
  ),
  'deletion-undone-then-replace': script(
    '2-of-3',
    enrol('Ada'),
    on('Ada', the.remove),
    wait(1),
    on('Ada', the.undoDeletion, terms()),
    replace(2),
    wait(8),
    on('Ada', the.claimAsOwner, QUORUM),
    concludeClaims,
  ),
  'reports-withheld-after-outage': script(
    '2-of-3',
    enrol('Ada'),
    on('Ada', the.remove),
    on('G3', the.goOffline),
    wait(1),
    on('Ada', the.claimAsOwner, QUORUM),
    wait(8),
    on('everybody', the.loseReports, { days: 2 }),
    concludeClaims,
  ),
  'offline-during-aborted-reshare': script(
    '2-of-3',
    enrol('Ada'),
    on('G1', the.goOffline),
    replace(1, 'dealing'),
    on('everybody', the.callOff),
    wait(5),
    on('G1', the.comeBack),
  ),
  'reports-omitted': misreported('omits'),
  'reports-backdated': misreported('backdates'),
  'reports-postdated': misreported('postdates'),
  'reports-withheld': script(
    '2-of-3',
    ...overriddenWill,
    on('everybody', the.loseReports, { days: 10 }),
    concludeClaims,
  ),
};
