// Short lives in which an owner needs her time to object (promises 2 and 4).
import * as the from './commands/index.js';
import type { Script } from './run-life.js';
import { enrolWill, inherit, on, opened, QUORUM, script, terms, wait } from './script-steps.js';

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
  'renewed-during-false-death-claim': script(
    '3-of-4',
    enrolWill('Ada', USUAL),
    inherit('Ada'),
    wait(28),
    on('Ada', the.renew, terms(USUAL)),
    wait(3),
    wait(26),
    opened([]),
  ),
  'renewed-during-recovery': script(
    '2-of-3',
    enrolWill('Ada', { delayDays: 20 }),
    on('Ada', the.claimAsImpostor, QUORUM),
    wait(19),
    on('Ada', the.renew, terms({ delayDays: 20 })),
    wait(2),
    wait(17),
    opened([]),
  ),
};
