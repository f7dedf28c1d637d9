// Short lives in which more guardians are restored than the federation tolerates (promise 11).
import {
  claimStatus,
  checkUp,
  previewRenewal,
  renew,
  TooFewGuardiansError,
  veto as sendVeto,
} from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { dropRenewals, fire, noteLosses, passMinutes, restoreByDeclaration, restartAllWaits } from './commands/fire.js';
import * as the from './commands/index.js';
import { addVersion, draftPolicy } from './commands/owner-key.js';
import { beginReshare } from './commands/reshare.js';
import type { Life } from './life.js';
import { identityOf, newestOf } from './people.js';
import { concludeClaims } from './random-life.js';
import type { Script } from './run-life.js';
import { addWill, enrol, enrolWill, inherit, on, QUORUM, replace, script, terms, veto, wait } from './script-steps.js';
import { until } from './world/federation.js';

const burn = on('everybody', fire);
const restartWaits = on('everybody', restartAllWaits);
const drop = on('everybody', dropRenewals);
const claim = (name: string) => on(name, the.claimAsOwner, QUORUM);
const takeOverWill = (when: string) => on('Ada', the.takeOverWills, { when });

const save = (count?: number) => async (life: Life) => {
  for (const guardian of life.federation.guardians.slice(0, count)) await guardian.saveShareFile();
  await life.settle();
};
const burnFirst = (count: number) => (life: Life) =>
  restoreByDeclaration(life, life.federation.guardians.slice(0, count));

const restoreInTurn = (count: number) => async (life: Life) => {
  const restored = life.federation.guardians.slice(0, count);
  for (const guardian of restored) {
    await guardian.restore();
    await life.federation.untilCaughtUp(guardian);
  }
  await passMinutes(2);
  await noteLosses(life, restored);
};

/**
 * The first owner's veto reaches only the first guardians, and burns with them before the others are back. The oracle is not
 * told of it: a fire may forget a veto, if every wait starts again (promise 11).
 */
const burnWithVeto = (count: number) => async (life: Life) => {
  const { federation, owners } = life;
  const [lost, spared] = [federation.guardians.slice(0, count), federation.guardians.slice(count)];
  const [item, { claimId }] = [owners[0]!.items[0]!, owners[0]!.claims.at(-1)!];
  for (const guardian of spared) await federation.takeOffline(guardian);
  try {
    await life.onDevice(item.device, (device) => sendVeto(device, { claimId, backupId: item.backupId! }));
  } catch (error) {
    if (!(error instanceof TooFewGuardiansError)) throw error;
  }
  for (const guardian of lost) await federation.takeOffline(guardian);
  for (const guardian of spared) await federation.bringBack(guardian);
  await restoreByDeclaration(life, lost);
};

/** Somebody has had a mail since the last restore. */
const isMailed = (address: string, text: string) => async (life: Life) => {
  const { guardians, site } = life.federation;
  const since = Math.max(...guardians.filter(({ wasRestored }) => wasRestored).map(({ heldSince }) => heldSince));
  await passMinutes(1);
  if (!site.network.mail.some(({ to, subject, at }) => at > since && to.startsWith(address) && subject.includes(text)))
    life.fail('notice', `${address} got no mail that says "${text}"`);
};

const shows = (condition: string, count: number) => async (life: Life) => {
  let found = 0;
  for (const guardian of life.federation.up) {
    const { raised, pending } = await guardian.operate('GET', '/conditions?version=4');
    found += [...raised, ...pending].filter(({ id }) => id === condition).length;
  }
  if (found !== count) life.fail('status', `${found} guardians show ${condition}, and not ${count}`);
};

/** What the first owner's newest claim shows for its backups. */
const isTold = (expected: string) => async (life: Life) => {
  const { device, name } = life.owners[0]!.claims.at(-1)!;
  const { backups, unavailable = [] } = await life.onDevice(device, (context) => claimStatus(context));
  const told = [
    ...backups.map((each) => (each.isOlder ? 'older' : each.status)),
    ...unavailable.map((each) => each.reason),
  ].join();
  if (told !== expected) life.fail('status', `${name} is told "${told}", and not "${expected}"`);
};

/** The first owner's check-up shows that her backup needs saving, and she renews it as the apps do. */
async function renewWithConsent(life: Life): Promise<void> {
  const item = life.owners[0]!.items[0]!;
  const { backups } = await life.onDevice(item.device, (device) => checkUp(device));
  if (backups[0]?.healthy !== 0) life.fail('check-up', 'it counts holders of a version that was dropped');
  const { policy, paths, plan } = await draftPolicy(life, item, terms(), false);
  const { phrases, secret } = newestOf(item);
  const request = {
    backupId: item.backupId!,
    identity: identityOf(item.owner.name),
    memorable: phrases.recovery,
    secrets: [{ label: 'wallet', kind: 'text', bytes: SecretBytes.from(utf8(secret)) }],
    policy: paths.recovery,
    plan,
  };
  const { consent } = await life.onDevice(item.device, (device) => previewRenewal(device, request));
  const result = await life.onDevice(item.device, (device) => renew(device, { ...request, consent }));
  addVersion(life, item, { policy, secret, phrases }, result);
  await life.settle();
}

/** All operators agree to a repair, which begins only if no lost renewal would hold it up. */
async function repairWaits(life: Life): Promise<void> {
  const { up } = life.federation;
  await passMinutes(2);
  for (const guardian of up) await guardian.operate('POST', '/backup-health/repair');
  await passMinutes(2);
  const { reshares } = await up[0]!.operate('GET', '/reshares');
  if (reshares.length > 0) life.fail('liveness', 'a repair began although it has to ask about a lost renewal');
}

export const FIRE_LIVES: Readonly<Record<string, Script>> = {
  'fire-forgets-veto': script(
    '3-of-4',
    enrolWill('Ada'),
    addWill('Ada', { waitingDays: 7 }),
    inherit('Ada'),
    wait(1),
    save(),
    veto('Ada'),
    wait(35),
    burn,
    shows('releases-paused', 4),
    isTold(''),
    wait(10),
    restartWaits,
    shows('releases-paused', 0),
    isMailed('ada.1.', 'please repeat'),
    isMailed('ada.1.', 'believe that you have died'),
    wait(6),
    isMailed('', 'has started again'),
    wait(2),
    wait(20),
    veto('Ada'),
    wait(5),
  ),
  'fire-twice-then-newcomers': script(
    '2-of-3',
    enrol('Ada'),
    enrol('Ben'),
    claim('Ada'),
    wait(2),
    save(),
    burn,
    isTold('waiting'),
    wait(25),
    restartWaits,
    wait(5),
    save(),
    burn,
    save(),
    restoreInTurn(1),
    wait(3),
    restartWaits,
    restoreInTurn(1),
    replace(2),
    claim('Ben'),
    wait(6),
    wait(2),
    isTold('releasable'),
    concludeClaims,
  ),
  'fire-twice-from-the-same-files': script(
    '3-of-4',
    enrolWill('Ada'),
    enrol('Ben'),
    inherit('Ada'),
    claim('Ben'),
    save(),
    burn,
    on('Ada', the.checkUp),
    isTold(''),
    burn,
    restartWaits,
    on('Ada', the.checkUp),
    veto('Ada'),
    on('Ada', the.renew, terms()),
    wait(6),
    wait(2),
    replace(2),
    concludeClaims,
  ),
  'fire-then-reshare-while-paused': script(
    '2-of-3',
    enrol('Ada'),
    enrol('Ben'),
    claim('Ada'),
    on('Ben', the.remove),
    wait(2),
    save(),
    burn,
    replace(2),
    wait(10),
    wait(1),
    shows('releases-paused', 3),
    restartWaits,
    wait(6),
    wait(2),
    concludeClaims,
    wait(10),
    wait(2),
  ),
  'fire-again-after-reshare': script(
    '2-of-3',
    enrol('Ada'),
    claim('Ada'),
    wait(2),
    save(),
    burn,
    restartWaits,
    wait(2),
    replace(2),
    save(),
    burn,
    shows('releases-paused', 3),
    restartWaits,
    isMailed('ada.1.', 'please repeat'),
    wait(6),
    isMailed('', 'has started again'),
    concludeClaims,
  ),
  'fire-forgets-check-in': script(
    '2-of-3',
    enrolWill('Ada', { silenceDays: 180 }),
    wait(170),
    save(),
    on('Ada', the.checkIn),
    burn,
    restartWaits,
    wait(20),
    replace(2),
    inherit('Ada'),
    wait(150),
    wait(12),
  ),
  'fire-spares-enough': script(
    '3-of-4',
    enrol('Ada'),
    claim('Ada'),
    save(),
    wait(2),
    burnFirst(1),
    shows('releases-paused', 0),
    wait(1),
    isTold('releasable'),
  ),
  'fire-takes-every-holder-of-veto': script(
    '3-of-4',
    enrol('Ada'),
    claim('Ada'),
    save(),
    burnWithVeto(2),
    wait(2),
    shows('releases-paused', 4),
    restartWaits,
    isMailed('ada.1.', 'please repeat'),
    wait(6),
    wait(2),
    concludeClaims,
  ),
  'fire-spares-one': script(
    '2-of-3',
    enrol('Ada'),
    claim('Ada'),
    save(),
    wait(2),
    burnFirst(2),
    // The guardian that was spared cannot release alone, and is told so too.
    shows('releases-paused', 3),
    restartWaits,
    wait(6),
    wait(2),
    concludeClaims,
  ),
  'fire-survivors-keep-deleted-backup': script(
    '3-of-4',
    enrol('Ada'),
    on('Ada', the.remove),
    wait(115),
    save(),
    burnFirst(2),
    wait(10),
    wait(1),
    restartWaits,
    wait(1),
  ),
  'fire-survivors-keep-will': script(
    '3-of-4',
    enrol('Ada'),
    on('Ada', the.addItem, { terms: terms(), withWill: true, form: 'will' }),
    on('Ada', the.stealDevice),
    claim('Ada'),
    wait(2),
    on('Ada', the.recover, { isDefault: true, isAll: true }),
    wait(25),
    save(),
    burnFirst(2),
    wait(10),
    takeOverWill('now'),
    restartWaits,
    takeOverWill('now'),
    takeOverWill('after'),
  ),
  'fire-loses-renewal': script(
    '3-of-4',
    enrolWill('Ada'),
    enrol('Ben'),
    save(),
    on('Ada', the.renew, terms({ delayDays: 20 })),
    on('Ben', the.renew, terms()),
    save(1),
    burn,
    restartWaits,
    shows('renewals-lost', 4),
    drop,
    shows('renewals-lost', 0),
    isMailed('ada.1.', 'older version'),
    replace(2),
    on('Ben', the.renew, terms()),
    claim('Ada'),
    claim('Ben'),
    wait(19),
    isTold('older'),
    concludeClaims,
  ),
  'fire-leaves-veto-in-one-file': script(
    '3-of-4',
    enrolWill('Ada'),
    inherit('Ada'),
    save(),
    veto('Ada'),
    save(1),
    burn,
    restartWaits,
    wait(65),
  ),
  'fire-leaves-recovery-in-one-file': script(
    '3-of-4',
    enrol('Ada'),
    save(),
    claim('Ada'),
    concludeClaims,
    wait(125),
    wait(1),
    save(1),
    burn,
    restartWaits,
    drop,
    on('everybody', the.refresh, { until: 'done' }),
    renewWithConsent,
    // G1 had erased the older version, and with it the address that it would otherwise still warn.
    wait(35),
    claim('Ada'),
    concludeClaims,
  ),
  'fire-loses-two-renewals': script(
    '2-of-3',
    enrolWill('Ada'),
    save(),
    on('Ada', the.renew, terms()),
    on('Ada', the.renew, terms()),
    save(1),
    burn,
    restartWaits,
    drop,
    replace(1),
    claim('Ada'),
    concludeClaims,
    claim('Ada'),
    wait(2),
    isTold('releasable'),
  ),
  'fire-loses-removal-of-heirs': script(
    '2-of-3',
    enrolWill('Ada'),
    save(),
    on('Ada', the.removeHeirs, terms()),
    save(1),
    burn,
    restartWaits,
    drop,
    replace(1),
    claim('Ada'),
    concludeClaims,
  ),
  'restores-lose-renewal': script(
    '2-of-3',
    enrol('Ada'),
    save(),
    on('Ada', the.renew, terms()),
    restoreInTurn(2),
    wait(10),
    wait(1),
    claim('Ada'),
    wait(2),
    isTold('damaged'),
    replace(1),
    () => passMinutes(2),
    drop,
    isTold('expired'),
    claim('Ada'),
    wait(2),
    isTold('older'),
    concludeClaims,
  ),
  'drop-while-heirs-wait': script(
    '3-of-4',
    enrolWill('Ada'),
    inherit('Ada'),
    wait(1),
    save(),
    on('Ada', the.renew, terms()),
    save(1),
    burn,
    restartWaits,
    drop,
    () => passMinutes(2),
    isTold('expired'),
    isMailed('', 'need to open a new claim'),
  ),
  'theft-after-fire': script(
    '3-of-4',
    enrolWill('Ada'),
    inherit('Ada'),
    wait(1),
    save(),
    burn,
    restartWaits,
    (life) => life.federation.takeOffline(life.federation.guardians[2]!),
    (life) => beginReshare(life, 1, 'done', { isForTheft: true }),
    () => passMinutes(2),
    isMailed('', 'approve your claim again'),
    concludeClaims,
  ),
  'drop-during-wait': script(
    '2-of-3',
    enrol('Ada'),
    save(),
    on('Ada', the.renew, terms()),
    save(1),
    burn,
    restartWaits,
    claim('Ada'),
    drop,
    isTold('expired'),
  ),
  'restores-lose-recovery': script(
    '2-of-3',
    enrol('Ada'),
    save(),
    claim('Ada'),
    concludeClaims,
    restoreInTurn(2),
    drop,
    renewWithConsent,
    claim('Ada'),
    concludeClaims,
  ),
  'repair-awaits-lost-renewal': script(
    '3-of-4',
    enrol('Ada'),
    save(),
    enrol('Ben'),
    save(1),
    on('Ada', the.renew, terms()),
    restoreInTurn(2),
    repairWaits,
    shows('renewals-lost', 4),
    async (life) => {
      const { up } = life.federation;
      for (const guardian of up) await guardian.operate('POST', '/afresh/drop-renewals');
      await until('the repair', async () => (await up[0]!.operate('GET', '/federation')).config.epoch === 2);
    },
  ),
};
