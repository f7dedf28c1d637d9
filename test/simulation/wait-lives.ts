// Short lives in which an owner needs her time to object (promises 2 and 4).
import * as the from './commands/index.js';
import type { Script } from './run-life.js';
import { enrolWill, on, opened, QUORUM, script, wait } from './script-steps.js';

const USUAL = { delayDays: null };

export const WAIT_LIVES: Readonly<Record<string, Script>> = {
  'impostor-while-mail-is-refused': script(
    '3-of-4',
    enrolWill('Ada', USUAL),
    on('Ada', the.fillMailbox),
    on('Ada', the.claimAsImpostor, QUORUM),
    wait(2),
    wait(4),
    opened([]),
  ),
};
