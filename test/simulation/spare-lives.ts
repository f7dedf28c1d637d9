// Short lives in which an owner enrols without a spare, because a guardian is down.
import { checkUp } from '@wardkeep/client/internal';
import { fire, passMinutes, restartAllWaits } from './commands/fire.js';
import * as the from './commands/index.js';
import { audit } from './invariants/audit.js';
import { readHoldings } from './invariants/holdings.js';
import { newestOf } from './people.js';
import { concludeClaims } from './random-life.js';
import type { Script } from './run-life.js';
import { inherit, on, opened, QUORUM, replace, script, type Step, terms, veto, wait } from './script-steps.js';
import { checkRedundancy } from './invariants/redundancy.js';

const CONSENT = { terms: terms({ withoutSpare: true }), withWill: true };
const claim = on('Ada', the.claimAsOwner, QUORUM);

/** The owner and every guardian are told of exactly the items that only t guardians hold (promises 10 and 11). */
const withoutSpare =
  (expected: number): Step =>
  async (life) => {
    await passMinutes(6);
    await audit(life);
    const { up, size } = life.federation;
    const owner = life.owners[0]!;
    const holdings = await Promise.all(up.map((guardian) => readHoldings(life, guardian)));
    const short = owner.items.filter(
      (item) => holdings.filter((of) => of(newestOf(item)) === 'intact').length <= size.t,
    );
    if (short.length !== expected) life.fail('redundancy', `${short.length} items have no spare, and not ${expected}`);
    owner.contacts.push(Date.now());
    const { backups } = await life.onDevice(owner.device, (device) => checkUp(device));
    const told = backups.filter(({ hasNoSpare }) => hasNoSpare).length;
    if (told !== expected) life.fail('check-up', `it reports ${told} items without a spare, and not ${expected}`);
    for (const guardian of up) {
      const { raised, pending } = await guardian.operate('GET', '/conditions');
      const shown = [...raised, ...pending].find(({ id }) => id === 'no-spare')?.count ?? 0;
      if (shown !== expected) life.fail('conditions', `${guardian.name} shows ${shown} items without a spare`);
    }
  };

const save: Step = async (life) => {
  for (const guardian of life.federation.up) await guardian.saveShareFile();
  await life.settle();
};

/** Ada enrols a wallet and a will while G1 is down. Its share file has neither. */
const enrolled = [
  save,
  on('G1', the.goOffline),
  on('Ada', the.enrol, CONSENT),
  on('Ada', the.addItem, { ...CONSENT, form: 'will' }),
  withoutSpare(2),
];
const returns = [on('G1', the.comeBack), withoutSpare(0)];
/** With G2 offline, the heir needs the spare. */
const inheritsWithSpare = [on('G2', the.goOffline), inherit('Ada'), concludeClaims, opened([1, 2])];

export const SPARE_LIVES: Readonly<Record<string, Script>> = {
  'spare-arrives-after-a-year': script(
    '3-of-4',
    ...enrolled,
    wait(365),
    withoutSpare(2),
    ...returns,
    ...inheritsWithSpare,
  ),
  'spare-never-arrives': script('3-of-4', ...enrolled, wait(200), inherit('Ada'), concludeClaims, opened([1, 2])),
  'spare-arrives-after-veto': script(
    '3-of-4',
    ...enrolled,
    inherit('Ada'),
    veto('Ada'),
    ...returns,
    wait(65),
    opened([]),
  ),
  'spare-then-renewal-and-newcomers': script(
    '2-of-3',
    ...enrolled,
    ...returns,
    on('Ada', the.renew, terms()),
    replace(2),
    claim,
    concludeClaims,
    opened([1]),
  ),
  'spare-from-newcomer': script('3-of-4', ...enrolled, replace(1), withoutSpare(0), ...inheritsWithSpare),
  'spare-from-smaller-federation': script(
    '3-of-4',
    ...enrolled,
    on('everybody', the.resize, { n: 3, t: 2, q: 2 }),
    withoutSpare(0),
    ...inheritsWithSpare,
  ),
  'spare-repairs-a-holder': script(
    '3-of-4',
    ...enrolled,
    ...returns,
    on('G3', the.restore),
    wait(34),
    checkRedundancy,
    withoutSpare(0),
    ...inheritsWithSpare,
  ),
  'spare-arrives-after-fire': script(
    '3-of-4',
    ...enrolled,
    save,
    on('everybody', fire),
    on('everybody', restartAllWaits),
    withoutSpare(0),
    ...inheritsWithSpare,
  ),
};
