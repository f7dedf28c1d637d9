// Scripted lives in which guardians approve on a copy of the death certificate.
import { claimWithCopy, showOriginal } from './commands/death-check.js';
import * as the from './commands/index.js';
import { concludeClaims } from './random-life.js';
import type { Script } from './run-life.js';
import { addWill, enrolWill, on, QUORUM, replace, script, wait } from './script-steps.js';

export const DEATH_CHECK_LIVES: Readonly<Record<string, Script>> = {
  'late-original': script(
    '2-of-3',
    enrolWill('Ada'),
    addWill('Ada'),
    on('Ada', the.die),
    on('G1', the.saveShareFile),
    on('Ada', claimWithCopy, QUORUM),
    wait(35),
    on('Ada', showOriginal),
    wait(5),
    on('G1', the.restore),
    replace(2),
    on('Ada', the.awaitDeadline, { side: 'before' }),
    concludeClaims,
    wait(400),
  ),
  'original-after-reshare': script(
    '2-of-3',
    enrolWill('Ada'),
    on('Ada', claimWithCopy, QUORUM),
    replace(1),
    wait(35),
    on('Ada', showOriginal),
    on('Ada', the.checkUp),
    on('Ada', the.awaitDeadline, { side: 'before' }),
    concludeClaims,
  ),
  'original-before-theft': script(
    '2-of-3',
    enrolWill('Ada'),
    on('Ada', claimWithCopy, QUORUM),
    on('Ada', showOriginal),
    on('G3', the.stealNode, QUORUM),
    wait(35),
    on('Ada', showOriginal),
    on('Ada', the.awaitDeadline, { side: 'before' }),
    concludeClaims,
  ),
};
