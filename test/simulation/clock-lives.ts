// Lives in which every device has a wrong clock.
import * as the from './commands/index.js';
import { jumpPhoneClocks } from './commands/jump-phone-clocks.js';
import { concludeClaims } from './random-life.js';
import { enrol, enrolWill, inherit, on, QUORUM, replace, script, terms, veto, wait } from './script-steps.js';

const withClocksOff = (minutes: number) =>
  script(
    '3-of-4',
    enrolWill('Ada'),
    on('everybody', jumpPhoneClocks, { minutes }),
    enrol('Ben'),
    wait(2),
    replace(2),
    inherit('Ada'),
    on('Ada', the.checkUp),
    veto('Ada'),
    on('Ada', the.renew, terms()),
    on('Ben', the.claimAsOwner, QUORUM),
    concludeClaims,
    on('Ben', the.remove),
    wait(10),
    on('Ada', the.die),
    inherit('Ada'),
    concludeClaims,
  );

export const CLOCK_LIVES = { 'phones-ahead': withClocksOff(60_000), 'phones-behind': withClocksOff(-60_000) };
