import { audit } from '../invariants/audit.js';
import { readHoldings } from '../invariants/holdings.js';
import { checkMail } from '../invariants/mail.js';
import { checkOutlook } from '../invariants/outlook.js';
import type { Life } from '../life.js';
import { voidApprovals } from '../oracle/quorums.js';
import { until } from '../world/federation.js';
import type { Guardian } from '../world/guardian.js';
import { skip, sleep } from '../world/virtual-time.js';
import { command, EVERYBODY, NO_ARGS } from './command.js';

const hasRecordGap = async (guardian: Guardian): Promise<boolean> =>
  (await guardian.operate('GET', '/afresh')).paused !== null;

/** Lets the jobs run that nodes repeat every minute. */
export async function passMinutes(minutes: number): Promise<void> {
  for (let passed = 0; passed < minutes; passed++) {
    skip(61_000);
    await sleep(3000);
  }
}

/**
 * Destroys machines at once, and restores each from its `shareFile`. Their operators declare the former machines destroyed.
 * If nobody is left, the oracle forgets the vetoes and check-ins after the newest file; scripts avoid other acts there.
 *
 * @param declaring - the others come back on these guardians' acknowledgements
 */
export async function restoreByDeclaration(life: Life, lost: readonly Guardian[], declaring = lost): Promise<void> {
  const { federation } = life;
  checkMail(life);
  for (const guardian of lost) await guardian.discard();
  const remembering = federation.up.length;
  if (remembering === 0) forgetAfter(life, Math.max(...lost.map(({ shareFile }) => shareFile!.at)));
  if (remembering < federation.size.q) (federation.history.fires ??= []).push({ from: Date.now(), to: Infinity });
  for (const guardian of lost) {
    guardian.downSince = null;
    await guardian.restore();
  }
  for (const guardian of declaring) {
    const status = () => guardian.operate('GET', '/federation');
    await until(`${guardian.name} to reach its peers`, async () => (await status()).putBack?.generation !== null);
    if ((await status()).putBack !== null)
      await guardian.operate('POST', '/node/claim-instance', { formerDestroyed: true });
  }
  for (const guardian of lost) await federation.untilReady(guardian);
  await passMinutes(2);
  await noteLosses(life, lost);
  await checkOutlook(life);
}

function forgetAfter(life: Life, time: number): void {
  for (const acts of life.owners.flatMap(({ checkIns, claims }) => [checkIns, ...claims.map(({ vetoes }) => vetoes)]))
    acts.splice(0, acts.length, ...acts.filter(({ at }) => at <= time));
}

/** Tells the oracle which versions the restored guardians lack. */
export async function noteLosses(life: Life, restored: readonly Guardian[]): Promise<void> {
  const { n, t } = life.federation.size;
  for (const guardian of restored) {
    const holdingOf = await readHoldings(life, guardian);
    for (const version of life.versions.filter((each) => holdingOf(each) !== 'intact' && !each.isErased)) {
      version.damagedOn.set(guardian, Date.now());
      version.isLost ||= version.damagedOn.size > n - t;
    }
  }
}

/** As few operators as necessary restart all waits, and the other nodes have to follow. */
export async function resume(life: Life): Promise<void> {
  const { up, size, history } = life.federation;
  checkMail(life);
  const paused: Guardian[] = [];
  for (const guardian of up) if (await hasRecordGap(guardian)) paused.push(guardian);
  for (const guardian of paused.slice(0, Math.max(0, size.q - (up.length - paused.length))))
    await guardian.operate('POST', '/afresh');
  for (const each of history.fires?.filter(({ to }) => to === Infinity) ?? []) {
    each.to = Date.now();
    for (const owner of life.owners) voidApprovals(life.situationOf(owner), each.from);
  }
  await passMinutes(3);
  for (const guardian of up)
    if (await hasRecordGap(guardian)) life.fail('liveness', `${guardian.name} is still paused`);
  await checkOutlook(life);
}

/** Restores guardians by declaration, and restarts all waits. */
export async function rebuild(life: Life, lost: readonly Guardian[]): Promise<void> {
  await restoreByDeclaration(life, lost);
  await resume(life);
}

/** Every machine burns, and is restored from its share file. The nodes stay paused until {@link restartAllWaits}. For scripts. */
export const fire = command({
  name: 'fire',
  weight: 0,
  args: NO_ARGS,
  targets: ({ federation, reshare }) =>
    reshare === null && federation.guardians.every(({ shareFile }) => shareFile !== null) ? EVERYBODY : [],
  async run(life) {
    const { guardians, size } = life.federation;
    await restoreByDeclaration(life, guardians, guardians.slice(0, size.q));
    await audit(life);
  },
});

export const restartAllWaits = command({
  name: 'restart-all-waits',
  weight: 0,
  args: NO_ARGS,
  targets: () => EVERYBODY,
  async run(life) {
    await resume(life);
    await audit(life);
  },
});

/** q operators drop the renewals that restores have lost. For scripts. */
export const dropRenewals = command({
  name: 'drop-renewals',
  weight: 0,
  args: NO_ARGS,
  targets: () => EVERYBODY,
  async run(life) {
    const { up, size } = life.federation;
    for (const guardian of up.slice(-size.q)) {
      // Fewer than q change nothing.
      await audit(life);
      await guardian.operate('POST', '/afresh/drop-renewals');
      await life.settle();
    }
    for (const { versions, deletions } of life.items) {
      const at = versions.findLastIndex(({ isLost }) => !isLost);
      const isDeleted = deletions.some((each) => each.at > versions.at(-1)!.at);
      if (at < 0 || isDeleted || versions.splice(at + 1).length === 0) continue;
      versions[at]!.broughtBackAt = Date.now();
      // Promise 6: the renewal has cancelled them.
      deletions.length = 0;
    }
    await passMinutes(2);
    await audit(life);
  },
});
