// Lives in which an owner's family, device or plans change.
import * as the from './commands/index.js';
import { changeName } from './commands/change-name.js';
import { changePlanChecked, renewChecked } from './commands/checked-changes.js';
import { replaceBeneficiary } from './commands/replace-beneficiary.js';
import { restoreAll } from './commands/restore-all.js';
import { failItem, startAppAfterRemoval } from './commands/unfinished-item.js';
import { concludeClaims } from './random-life.js';
import type { Script } from './run-life.js';
import { addWill, enrolWill, inherit, on, opened, QUORUM, replace, script, terms, wait } from './script-steps.js';

const TWO_CHILDREN = [enrolWill('Ada'), addWill('Ada', { executors: ['Finn'] }), wait(40)];

export const LIFE_EVENT_SCRIPTS: Readonly<Record<string, Script>> = {
  'marriage-and-two-children': script(
    '2-of-3',
    ...TWO_CHILDREN,
    on('Ada', changeName, terms()),
    replace(1),
    on('Ada', the.die),
    inherit('Ada'),
    inherit('Ada', 'Finn'),
    concludeClaims,
    opened([1], [2]),
  ),
  'marriage-and-lost-phone': script(
    '2-of-3',
    ...TWO_CHILDREN,
    on('Ada', changeName, terms()),
    on('Ada', the.loseDevice),
    on('Ada', the.claimAsOwner, QUORUM),
    concludeClaims,
    on("Ada's item 2", replaceBeneficiary, { heir: 'Eva' }),
    wait(31),
    on('Ada', the.die),
    inherit('Ada'),
    concludeClaims,
    opened([1, 2], [1, 2]),
  ),
  'beneficiary-just-replaced': script(
    '2-of-3',
    ...TWO_CHILDREN,
    on("Ada's item 2", replaceBeneficiary, { heir: 'Eva' }),
    on('Ada', the.die),
    inherit('Ada', 'Finn'),
    inherit('Ada'),
    concludeClaims,
    opened([], [1]),
  ),
  'last-heir-removed-with-a-guardian-down': script(
    '3-of-4',
    ...TWO_CHILDREN,
    on('', the.goOffline),
    on("Ada's item 1", the.removeBeneficiaries),
    on('Ada', the.die),
    inherit('Ada'),
    inherit('Ada', 'Finn'),
    concludeClaims,
    opened([], [2]),
  ),
  'heir-removed-while-items-wait': script(
    '2-of-3',
    enrolWill('Ada'),
    on('Ada', failItem, { terms: terms(), step: 'stage' }),
    on('Ada', failItem, { terms: terms(), step: 'commit' }),
    wait(1),
    on('Ada', replaceBeneficiary, { heir: 'Finn' }),
    on('Ada', startAppAfterRemoval),
    wait(31),
    on('Ada', the.die),
    inherit('Ada'),
    inherit('Ada', 'Finn'),
    concludeClaims,
    opened([], [1]),
  ),
  'checked-changes': script(
    '2-of-3',
    enrolWill('Ada'),
    on('Ada', changePlanChecked, terms({ silenceDays: 180 })),
    wait(8),
    replace(1),
    on('Ada', changePlanChecked, terms()),
    on('Ada', renewChecked, { terms: terms(), isSameSecret: false }),
    on('Ada', the.claimAsOwner, QUORUM),
    wait(2),
    on("Ada's claim 1", the.recover, { isDefault: true, isAll: false }),
    on('Ada', renewChecked, { terms: terms(), isSameSecret: true }),
    on('Ada', the.die),
    inherit('Ada'),
    concludeClaims,
  ),
  'three-backups-restored-across-reshare': script(
    '2-of-3',
    enrolWill('Ada'),
    addWill('Ada', { memorable: 'seven herons by the mill' }),
    addWill('Ada', { memorable: 'seven herons by the mill' }),
    on('Ada', the.loseDevice),
    on('Ada', the.claimAsOwner, QUORUM),
    wait(8),
    on('Ada', restoreAll, { opens: 2 }),
    replace(1),
    wait(8),
    on('Ada', restoreAll, { opens: 1 }),
    on('Ada', the.die),
    inherit('Ada'),
    concludeClaims,
  ),
};
