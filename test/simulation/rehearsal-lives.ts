// Scripted lives in which an owner and a thief rehearse.
import * as the from './commands/index.js';
import { checkRehearsalMail } from './commands/rehearse.js';
import type { Script } from './run-life.js';
import { enrol, on, QUORUM, replace, script, wait } from './script-steps.js';

export const REHEARSAL_LIVES: Readonly<Record<string, Script>> = {
  rehearsals: script(
    '3-of-4',
    enrol('Ada'),
    on('Ada', the.rehearse, { isRight: false, times: 1 }),
    on('Ada', the.rehearse, { isRight: true, times: 1 }),
    wait(8),
    replace(2),
    on('Ada', the.rehearse, { isRight: false, times: 1 }),
    on('Ada', the.rehearse, { isRight: true, times: 1 }),
    on('Ada', the.stealDevice),
    on('Ada', the.rehearse, { isRight: false, times: 1 }),
    on('Ada', the.rehearse, { isRight: false, times: 1 }),
    wait(1),
    checkRehearsalMail,
  ),
  'rehearsals-by-thief': script(
    '2-of-3',
    enrol('Ada'),
    on('G2', the.saveShareFile),
    on('G1', the.goOffline),
    on('Ada', the.rehearse, { isRight: true, times: 1 }),
    on('Ada', the.stealDevice),
    on('Ada', the.rehearse, { isRight: false, times: 2 }),
    wait(0.01),
    wait(1),
    on('G1', the.comeBack),
    checkRehearsalMail,
    on('G2', the.restore),
    on('G3', the.goOffline),
    on('Ada', the.rehearse, { isRight: false, times: 2 }),
    on('G3', the.comeBack),
    on('Ada', the.claimAsOwner, QUORUM),
    wait(4),
    checkRehearsalMail,
    on("Ada's claim 1", the.recover, { isDefault: true, isAll: false }),
    on('Ada', the.rehearse, { isRight: true, times: 1 }),
  ),
};
