// Scripted lives in which guardians meet the owner, or an impostor, around a claim of her death (promise 5).
import * as the from './commands/index.js';
import { concludeClaims } from './random-life.js';
import type { Script } from './run-life.js';
import { addWill, enrolWill, inherit, on, opened, QUORUM, replace, script, terms, wait } from './script-steps.js';

const claim = on('Ada', the.claimAsOwner, QUORUM);
const onlyWill = on('Ada', the.enrol, { terms: terms(), withWill: true, form: 'will' } as const);

export const MEETING_LIVES: Readonly<Record<string, Script>> = {
  'met-alive-during-inheritance': script(
    '2-of-3',
    onlyWill,
    on('Ada', the.loseDevice),
    inherit('Ada'),
    wait(1),
    claim,
    on('Ada', the.matchWills),
    wait(35),
    opened([], []),
  ),
  'met-again-during-inheritance': script(
    '2-of-3',
    onlyWill,
    on('Ada', the.loseDevice),
    claim,
    wait(3),
    inherit('Ada'),
    wait(1),
    on('Ada', the.matchWills),
    wait(35),
    opened([], []),
  ),
  'met-alive-between-two-wills': script(
    '2-of-3',
    enrolWill('Ada'),
    addWill('Ada', { waitingDays: 60 }),
    inherit('Ada'),
    wait(31),
    on('Ada', the.recover, { isDefault: true, isAll: true }),
    replace(2),
    claim,
    wait(31),
    opened([1], []),
  ),
  'impostor-met-after-her-death': script(
    '2-of-3',
    enrolWill('Ada'),
    on('Ada', the.die),
    wait(5),
    on('Ada', the.claimAsImpostor, QUORUM),
    inherit('Ada'),
    concludeClaims,
    opened([], [1]),
  ),
};
