// Scripted lives of an owner with Fedimint wallets.
import * as the from './commands/index.js';
import {
  addWallet,
  deleteFromCopy,
  joinFederation,
  MEMORABLE,
  protectAgain,
  restoreInOtherApp,
  restoreWallets,
  startWallet,
} from './commands/wallet.js';
import { concludeClaims } from './random-life.js';
import type { Script } from './run-life.js';
import { inherit, on, QUORUM, replace, script, terms, veto, wait } from './script-steps.js';

const [FIRST, SECOND] = ["Ada's item 2", "Ada's item 3"];
const join = (wallet: string, how = 'right') => on(wallet, joinFederation, { how });
const start = on(FIRST, startWallet);
const restore = on('Ada', restoreWallets);
const enrolled = [
  on('Ada', the.enrol, { terms: terms({ memorable: MEMORABLE }), withWill: false }),
  on('Ada', addWallet, { terms: terms({ waitingDays: 60 }), withWill: true }),
];

export const WALLET_LIVES: Readonly<Record<string, Script>> = {
  'wallets-restored-and-inherited': script(
    '3-of-4',
    ...enrolled,
    on('Ada', addWallet, { terms: terms({ delayDays: 3 }), withWill: false }),
    join(FIRST, 'typo'),
    join(FIRST),
    join(SECOND, 'interrupted'),
    wait(8),
    replace(2),
    start,
    join(SECOND),
    on('Ada', the.loseDevice),
    on('Ada', the.claimAsOwner, QUORUM),
    restore,
    wait(2),
    restore,
    start,
    wait(2),
    restore,
    join(FIRST),
    start,
    on('Ada', the.die),
    inherit('Ada'),
    wait(31),
    concludeClaims,
  ),
  'wallet-after-trial-recovery': script(
    '2-of-3',
    ...enrolled,
    on('Ada', the.claimAsOwner, QUORUM),
    concludeClaims,
    on(FIRST, protectAgain),
    join(SECOND),
  ),
  'wallet-deleted-elsewhere': script(
    '2-of-3',
    ...enrolled,
    on(FIRST, deleteFromCopy),
    wait(35),
    on(FIRST, protectAgain),
    wait(130),
    join(SECOND),
  ),
  'wallet-opened-in-other-app': script(
    '2-of-3',
    ...enrolled,
    on('Ada', the.claimAsOwner, QUORUM),
    wait(2),
    on('Ada', restoreInOtherApp),
    join(FIRST),
  ),
  'wallet-notices-and-typos': script(
    '2-of-3',
    ...enrolled,
    on('Ada', the.claimAsImpostor, QUORUM),
    start,
    start,
    veto('Ada'),
    start,
    wait(1),
    on('Ada', the.reportDeath),
    start,
    wait(1),
    start,
    on(FIRST, the.changePlan, terms({ delayDays: 20 })),
    join(FIRST),
    on('G3', the.goOffline),
    start,
    on('G3', the.comeBack),
    join(FIRST, 'typo'),
    join(FIRST, 'typo'),
    join(FIRST, 'typo'),
    join(FIRST),
    on('Ada', the.claimAsOwner, QUORUM),
    wait(2),
    on("Ada's claim 2", restoreWallets),
    wait(19),
    on("Ada's claim 2", restoreWallets),
    join(FIRST),
  ),
};
