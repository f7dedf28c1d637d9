// Lives in which nodes send copies. `--seed` draws the events, and the moment of the fire.
import { systemRng } from '@wardkeep/crypto/internal';
import type { ReshareStage } from '@wardkeep/operator';
import { type Command, execute } from './commands/command.js';
import { passMinutes, rebuild } from './commands/fire.js';
import * as the from './commands/index.js';
import { beginReshare } from './commands/reshare.js';
import { cutDownload, STORAGE_MISHAPS } from './copy-mishaps.js';
import { SurvivalCheck } from './invariants/survival.js';
import type { Life } from './life.js';
import { HOUR } from './oracle/history.js';
import { isThere } from './people.js';
import { concludeClaims } from './random-life.js';
import type { Script } from './run-life.js';
import { enrol, on, QUORUM, terms } from './script-steps.js';
import { Copies } from './world/copies.js';
import type { Size } from './world/federation.js';
import { sleep } from './world/virtual-time.js';

const EVENTS = 14;
const pick = <T>(choices: readonly T[]): T => choices[systemRng.bytes(1)[0]! % choices.length]!;

async function attempt<Target extends { name: string }, Args>(life: Life, command: Command<Target, Args>, args: Args) {
  const targets = command.targets(life, args);
  if (targets.length > 0) await execute(life, command, pick(targets), args);
}

async function restore(life: Life, check: SurvivalCheck): Promise<void> {
  const targets = the.restore.targets(life, {});
  if (targets.length === 0) return;
  const guardian = pick(targets);
  check.noteRestore(guardian);
  await execute(life, the.restore, guardian, {});
}

async function passHours(life: Life, hours: number): Promise<void> {
  life.record('hours', String(hours));
  await life.passUntil(Date.now() + hours * HOUR);
  await passMinutes(2);
}

/** Checks the answer throughout a reshare. */
async function reshare(life: Life, check: SurvivalCheck, leaving: number): Promise<void> {
  life.record('reshare', `${leaving} leaving`);
  await beginReshare(life, leaving, 'proposed');
  for (let tries = 0; tries < 60 && !life.reshare!.isOver; tries++) {
    await check.run();
    await sleep(pick([200, 700, 1500]));
  }
  await life.finishReshare();
}

/** A guardian that is down would go by an earlier report for a day, so mishaps wait until all are up. */
async function mishap(life: Life, copies: Copies): Promise<void> {
  const { up, guardians } = life.federation;
  if (up.length < guardians.length) return;
  const guardian = pick(up);
  const [name, happen] = copies.isDownloader(guardian)
    ? ['cut-download', cutDownload]
    : pick(Object.entries(STORAGE_MISHAPS));
  life.record(name, guardian.name);
  await happen(life, copies, guardian);
}

/** Each guardian that is up does her chore: a download, or a drill. */
async function doChores(life: Life, copies: Copies): Promise<void> {
  life.record('chores', 'everybody');
  for (const guardian of life.federation.up)
    await (copies.isDownloader(guardian) ? copies.download(guardian) : copies.drill(guardian));
  await passMinutes(2);
}

async function live(life: Life, copies: Copies, check: SurvivalCheck): Promise<void> {
  const events: (() => unknown)[] = [
    () => attempt(life, the.addItem, { terms: terms(), withWill: false }),
    () => attempt(life, the.renew, terms()),
    () => attempt(life, the.renew, terms()),
    () => attempt(life, the.goOffline, {}),
    () => attempt(life, the.comeBack, {}),
    () => restore(life, check),
    () => copies.full.add(pick(life.federation.guardians).name),
    () => reshare(life, check, pick([0, 1])),
  ];
  for (let count = 0; count < EVENTS; count++) {
    await attempt(life, the.saveShareFile, {});
    await pick(events)();
    await copies.setUp();
    if (copies.hasDownloader) await pick([mishap, doChores])(life, copies);
    await check.run();
    await passHours(life, pick([1, 6, 13, 13, 50]));
    await check.run();
  }
}

/** Every machine burns, possibly during a reshare, and the guardians restore their newest copies. */
async function burn(life: Life, copies: Copies, check: SurvivalCheck, stage: ReshareStage | null): Promise<void> {
  const { guardians, current, site } = life.federation;
  if (stage !== null) await beginReshare(life, 1, stage);
  await check.run();
  life.record('fire', 'everybody');
  const { surviving } = copies;
  life.reshare?.abandon();
  await life.federation.stop();
  life.reshare = null;
  site.network.isReshareSlow = false;
  for (const guardian of guardians) await copies.fetch(guardian, current.epoch, surviving);
  await rebuild(life, guardians);
}

/** Promise 11: a backup that guardians took before they had any copies would not survive a fire. */
async function requireClosedToOwners(life: Life): Promise<void> {
  for (const guardian of life.federation.up)
    if (((await guardian.operate('GET', '/invites')).awaitedCopies ?? null) === null)
      life.fail('survival', `${guardian.name} admits owners, although no guardian has had a copy`);
}

const lifeOf = (size: Size, stages: readonly (ReshareStage | null)[], hasDownloader = false): Script => ({
  size,
  beginsWithoutCopies: true,
  async play(life) {
    const copies = new Copies(life.federation, hasDownloader);
    const check = new SurvivalCheck(life, copies);
    await requireClosedToOwners(life);
    await copies.setUp();
    if (hasDownloader) await doChores(life, copies);
    await passMinutes(3);
    for (const name of ['Ada', 'Ben']) await enrol(name)(life);
    await live(life, copies, check);
    copies.full.clear();
    await reshare(life, check, 0);
    await copies.setUp();
    for (const hours of [12, 12]) {
      if (hasDownloader) await doChores(life, copies);
      await passHours(life, hours);
    }
    await check.requireSettled();
    await burn(life, copies, check, pick(stages));
    for (const { name } of life.owners) await on(name, the.claimAsOwner, QUORUM)(life);
    await concludeClaims(life);
    for (const item of life.items)
      if (!isThere(item) || !item.owner.claims.some(({ releases }) => releases.some((each) => each.item === item)))
        life.fail('survival', `${item.name} was not recovered after the fire`);
  },
});

export const COPY_LIVES: Readonly<Record<string, Script>> = {
  'copies-then-fire': lifeOf('3-of-5', [null, 'proposed']),
  'copies-then-fire-in-reshare': lifeOf('2-of-3', ['dealing', 'stopping', 'moving']),
  'copies-and-downloads-then-fire': lifeOf('2-of-3', [null, 'proposed'], true),
};
