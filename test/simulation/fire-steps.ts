// The steps of the lives in `fire-lives.ts`.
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
import { actOf, addVersion, draftPolicy } from './commands/owner-key.js';
import type { Life } from './life.js';
import { identityOf, newestOf } from './people.js';
import { on, QUORUM, terms } from './script-steps.js';

export const burn = on('everybody', fire);
export const restartWaits = on('everybody', restartAllWaits);
export const drop = on('everybody', dropRenewals);
export const claim = (name: string) => on(name, the.claimAsOwner, QUORUM);
export const takeOverWill = (when: string) => on('Ada', the.takeOverWills, { when });

export const save = (count?: number) => async (life: Life) => {
  for (const guardian of life.federation.guardians.slice(0, count)) await guardian.saveShareFile();
  await life.settle();
};
export const burnFirst = (count: number) => (life: Life) =>
  restoreByDeclaration(life, life.federation.guardians.slice(0, count));

export const restoreInTurn = (count: number) => async (life: Life) => {
  const restored = life.federation.guardians.slice(0, count);
  for (const guardian of restored) {
    await guardian.restore();
    await life.federation.untilCaughtUp(guardian);
  }
  await passMinutes(2);
  await noteLosses(life, restored);
};

/** The first owner opens the app that signed a veto which the fire has forgotten. Her veto is final again (promise 3). */
export async function checkUpWithVeto(life: Life): Promise<void> {
  const [owner] = life.owners;
  await on(owner!.name, the.checkUp)(life);
  owner!.claims.at(-1)!.vetoes.push(actOf(owner!.items[0]!));
  await life.settle();
}

/**
 * The first owner's veto reaches only the first guardians, and burns with them before the others are back. The oracle is not
 * told of it: a fire may forget a veto, if every wait starts again (promise 11).
 */
export const burnWithVeto = (count: number) => async (life: Life) => {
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
export const isMailed = (address: string, text: string) => async (life: Life) => {
  const { guardians, site } = life.federation;
  const since = Math.max(...guardians.filter(({ wasRestored }) => wasRestored).map(({ heldSince }) => heldSince));
  await passMinutes(1);
  if (!site.network.mail.some(({ to, subject, at }) => at > since && to.startsWith(address) && subject.includes(text)))
    life.fail('notice', `${address} got no mail that says "${text}"`);
};

export const shows = (condition: string, count: number) => async (life: Life) => {
  let found = 0;
  for (const guardian of life.federation.up) {
    const { raised, pending } = await guardian.operate('GET', '/conditions');
    found += [...raised, ...pending].filter(({ id }) => id === condition).length;
  }
  if (found !== count) life.fail('status', `${found} guardians show ${condition}, and not ${count}`);
};

/** What the first owner's newest claim shows for its backups. */
export const isTold = (expected: string) => async (life: Life) => {
  const { device, name } = life.owners[0]!.claims.at(-1)!;
  const { backups, unavailable = [] } = await life.onDevice(device, (context) => claimStatus(context));
  const told = [
    ...backups.map((each) => (each.isOlder ? 'older' : each.status)),
    ...unavailable.map((each) => each.reason),
  ].join();
  if (told !== expected) life.fail('status', `${name} is told "${told}", and not "${expected}"`);
};

/** The first owner's check-up shows that her backup needs saving, and she renews it as the apps do. */
export async function renewWithConsent(life: Life): Promise<void> {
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
export async function repairWaits(life: Life): Promise<void> {
  const { up } = life.federation;
  await passMinutes(2);
  for (const guardian of up) await guardian.operate('POST', '/backup-health/repair');
  await passMinutes(2);
  const { reshares } = await up[0]!.operate('GET', '/reshares');
  if (reshares.length > 0) life.fail('liveness', 'a repair began although it has to ask about a lost renewal');
}
