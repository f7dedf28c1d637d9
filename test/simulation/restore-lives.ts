// Short lives in which a guardian is restored from a share file that the owner's later changes have outdated.
import * as the from './commands/index.js';
import { concludeClaims } from './random-life.js';
import type { Script } from './run-life.js';
import { addWill, enrol, enrolWill, inherit, on, QUORUM, script, type Step, terms, wait } from './script-steps.js';

const saveG4 = on('G4', the.saveShareFile);

const recoveredAfterRestore = (...before: Step[]) =>
  script(
    '3-of-4',
    ...before,
    on('G4', the.restore),
    on('Ada', the.loseDevice),
    on('Ada', the.claimAsOwner, QUORUM),
    wait(2),
    on('Ada', the.recover, { isDefault: true, isAll: true }),
  );

export const RESTORE_LIVES: Readonly<Record<string, Script>> = {
  'recovered-item-renewed-after-restore': script(
    '2-of-3',
    on('Ada', the.enrol, { terms: terms(), withWill: true, form: 'will' } as const),
    on('G1', the.saveShareFile),
    addWill('Ada'),
    on('Ada', the.claimAsOwner, QUORUM),
    concludeClaims,
    on('G1', the.restore),
    on("Ada's item 2", the.renew, terms()),
    wait(1),
    inherit('Ada'),
    on('Ada', the.veto, { pick: 1, isCut: false }),
    wait(31),
  ),
  'enrolled-directly-after-restore': script(
    '2-of-3',
    enrol('Ada'),
    on('G1', the.saveShareFile),
    on('G1', the.restore),
    addWill('Ada'),
  ),
  'plan-changed-then-restore-and-repair': script(
    '2-of-3',
    enrolWill('Ada'),
    on('G1', the.saveShareFile),
    on('Ada', the.claimAsOwner, QUORUM),
    concludeClaims,
    wait(400),
    on('Ada', the.changePlan, terms({ waitingDays: 7 })),
    on('G1', the.restore),
    wait(45),
    on('Ada', the.claimAsOwner, QUORUM),
  ),
  'recovered-before-repair': recoveredAfterRestore(enrol('Ada'), saveG4, on('Ada', the.renew, terms())),
  'recovered-while-one-lacks-the-backup': recoveredAfterRestore(saveG4, enrol('Ada')),
  'item-erased-then-two-restores': script(
    '2-of-3',
    on('Ada', the.enrol, { terms: terms({ silenceDays: 180 }), withWill: true, form: 'will' } as const),
    on('G1', the.saveShareFile),
    on('G2', the.saveShareFile),
    wait(150),
    on('Ada', the.addItem, { terms: terms(), withWill: false }),
    on("Ada's item 2", the.remove),
    on("Ada's item 2", the.erase),
    wait(121),
    wait(1),
    on('G1', the.restore),
    on('G2', the.restore),
    inherit('Ada'),
    wait(35),
    wait(30),
  ),
};
