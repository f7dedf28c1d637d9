// Scripted lives of owners whose items are under a former name, and of an heir whom the plan names.
import { claimWithoutProof, marry, proveName } from './commands/former-name.js';
import * as the from './commands/index.js';
import { checkClaimantMail } from './invariants/cases.js';
import { concludeClaims } from './random-life.js';
import type { Script } from './run-life.js';
import {
  addWill,
  enrol,
  enrolWill,
  inheritWithMail,
  on,
  opened,
  QUORUM,
  replace,
  script,
  wait,
  terms,
} from './script-steps.js';
import { changeNameTo } from './commands/change-name.js';

export const NAME_LIVES: Readonly<Record<string, Script>> = {
  'former-name': script(
    '2-of-3',
    enrol('Ada'),
    on('Ada', marry),
    on('Ada', the.loseDevice),
    on('Ada', the.claimAsOwner, QUORUM),
    concludeClaims,
    opened([1]),
  ),
  'renamed-after-first-recovery': script(
    '2-of-3',
    enrol('Ada'),
    addWill('Ada', { delayDays: 3 }),
    on('Ada', the.stealDevice),
    on('Ada', the.claimAsOwner, QUORUM),
    wait(2),
    on('Ada', the.recover, { isDefault: true, isAll: true }),
    on("Ada's item 2", the.rename, terms()),
    on('Ada', the.viewClaim),
    wait(2),
    opened([1]),
  ),
  'own-script': script(
    '2-of-3',
    enrolWill('Ada'),
    on(
      'Ada',
      changeNameTo(() => 'ኃይሌ'),
      terms({ memorable: 'ሰማዩ ሰፊ ነው።' }),
    ),
    on('G2', the.saveShareFile),
    on('G2', the.restore),
    on('Ada', the.claimAsOwner, QUORUM),
    replace(2),
    concludeClaims,
  ),
  'added-name': script(
    '2-of-3',
    enrolWill('Ada'),
    on('Ada', marry),
    on('G2', the.saveShareFile),
    on('Ada', claimWithoutProof, QUORUM),
    on('Ada', the.checkUp),
    on('Ada', the.die),
    wait(35),
    on('Ada', proveName),
    on('G2', the.restore),
    on('Ada', proveName),
    on('Ada', the.match),
    replace(2),
    on('Ada', the.awaitDeadline, { side: 'before' }),
    concludeClaims,
  ),
  'heirs-mail-count': script(
    '2-of-3',
    enrolWill('Ada'),
    on('Ada', the.die),
    inheritWithMail('Ada', 'heir.ada.1.first@example.org'),
    ...[1, 7, 7, 9, 7, 1, 1, 1].map(wait),
    concludeClaims,
    wait(1),
    async (life) => checkClaimantMail(life, 'heir.ada.1.first@example.org', 4),
  ),
};
