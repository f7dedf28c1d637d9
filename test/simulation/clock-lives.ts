// Lives in which every device, or one guardian, has a wrong clock.
import * as the from './commands/index.js';
import { jumpPhoneClocks } from './commands/jump-phone-clocks.js';
import { DAY } from './oracle/history.js';
import { concludeClaims } from './random-life.js';
import {
  enrol,
  enrolWill,
  inherit,
  on,
  QUORUM,
  replace,
  script,
  type Step,
  terms,
  veto,
  wait,
} from './script-steps.js';
import { skip, sleep } from './world/virtual-time.js';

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

/** The first guardian's clock is 40 days ahead for two minutes, in which its peers take ten seconds to refuse a request. */
const failSlowlyWhileAhead: Step = async (life) => {
  const [ahead, ...peers] = life.federation.up;
  ahead!.clockOffset = 40 * DAY;
  for (const peer of peers) peer.lie = 'stalls';
  for (let round = 0; round < 12; round++) {
    await sleep(1000);
    skip(10_000);
  }
  await sleep(2000);
  ahead!.clockOffset = 0;
  for (const peer of peers) peer.lie = null;
  await life.passUntil(Date.now() + 120_000);
};

export const CLOCK_LIVES = {
  'phones-ahead': withClocksOff(60_000),
  'phones-behind': withClocksOff(-60_000),
  'slow-peers-while-ahead': script(
    '2-of-3',
    enrol('Ada'),
    failSlowlyWhileAhead,
    on('everybody', the.resize, { n: 4, t: 3, q: 3 }),
    on('Ada', the.claimAsOwner, QUORUM),
    concludeClaims,
  ),
};
