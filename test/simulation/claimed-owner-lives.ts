// Scripted lives in which the owner's device signs while a claim is open (promises 4, 5 and 8).
import * as the from './commands/index.js';
import { concludeClaims } from './random-life.js';
import type { Script } from './run-life.js';
import { enrol, enrolWill, inherit, on, opened, QUORUM, script, terms, wait } from './script-steps.js';

const falseClaim = [enrolWill('Ada'), inherit('Ada'), wait(28)];

export const CLAIMED_OWNER_LIVES: Readonly<Record<string, Script>> = {
  'checks-in-during-false-claim': script(
    '3-of-4',
    ...falseClaim,
    on('Ada', the.checkInAlive),
    on('Ada', the.renew, terms()),
    concludeClaims,
    opened([]),
  ),
  'renews-during-false-claim': script(
    '2-of-3',
    ...falseClaim,
    on('Ada', the.renewAlive, terms()),
    concludeClaims,
    opened([]),
  ),
  'renews-during-own-recovery': script(
    '2-of-3',
    enrol('Ada'),
    on('Ada', the.claimAsOwner, QUORUM),
    on('Ada', the.renewAlive, terms()),
    concludeClaims,
    opened([1]),
  ),
  'new-phone-after-release': script(
    '2-of-3',
    enrolWill('Ada'),
    inherit('Ada'),
    concludeClaims,
    on('Ada', the.addDevice, { terms: terms(), withWill: true }),
    on('Ada', the.match),
    wait(61),
    concludeClaims,
    opened([1]),
  ),
  'widower-taps-check-in': script(
    '2-of-3',
    enrolWill('Ada', { silenceDays: 60 }),
    wait(40),
    on('Ada', the.die),
    inherit('Ada'),
    wait(28),
    on('Ada', the.tapAsWidower),
    wait(3),
    on('Ada', the.recover, { isDefault: true, isAll: true }),
    opened([1]),
  ),
};
