// The fixed recipes that end every history. Those who must get nothing try first, and again afterwards.
import { play } from './events.js';
import { attend, correctReports, overrideForHeirs, overrideHisKeys } from './guardians.js';
import type { History } from './history.js';
import { Violation } from './judge.js';
import { PERMISSION_DAYS } from './permissions.js';
import type { Report } from './truth.js';
import { type Claim, DAY, dueOf, HER_NAMES, peopleOf, type Person } from './world.js';

/** A day more than the delay of a new heir, the heirs' doubled wait, and their override's delay. */
const DAYS = { loosening: 31, wait: 61, override: 91 };

/** The thief poses as her. Guardians notice that only afterwards. */
async function thiefTriesToRecover(history: History): Promise<void> {
  const { truth } = history;
  if (!truth.acts.some((act) => act.by === 'Thief' && act.version && truth.reportsCovering(act).length > 0)) return;
  const claim = await history.open('Thief', ['present']);
  await history.wait(8);
  await history.judge.requireNoFoothold(claim);
  await history.world.end(claim, 'rejected');
}

/** She claims under each name, has every stolen key overridden, recovers her backups, and takes over and renews her wills. */
async function ownerTakesAllBack(history: History): Promise<void> {
  const { truth, world, judge } = history;
  await thiefTriesToRecover(history);
  // A claim that opens within a week after she has dropped her sentence is told to come again.
  if (truth.versionsByName.length > 0) await history.wait(8);
  await judge.requireKept();
  const items = truth.herItems;
  const claims = new Map<string, Claim>();
  const openedAt = world.now;
  for (const name of HER_NAMES) claims.set(name, await history.open('Ada', [name]));
  const overrideAll = async (claim: Claim): Promise<void> => {
    for (const [key, since] of truth.stolenAt) await history.override(claim, key, since);
    await overrideHisKeys(history, claim, (key) => truth.stolenAt.get(key)!);
  };
  await correctReports(history);
  for (const claim of claims.values()) {
    await history.veto('Thief', claim);
    await overrideAll(claim);
    await judge.requireHerDelay(claim, openedAt);
  }
  await history.wait(PERMISSION_DAYS.recovery - 1);
  for (const claim of claims.values()) if (truth.permissionsFor(claim).length > 0) await judge.probe(claim);
  await history.wait(2);
  const claimOf = (item: string): Claim => claims.get(truth.lastVersion(item).name)!;
  const wills = items.filter((item) => truth.lastVersion(item).isWill);
  for (const item of items.filter((each) => !wills.includes(each))) {
    const claim = claimOf(item);
    if (await history.recover(claim, item, true)) continue;
    // A second key can be overridden on a renamed item only once the first override has given it her name back.
    if ((await world.tasks(claim)).length > 0) await overrideAll(claim);
    await history.wait(8);
    if (!(await history.recover(claim, item, true))) throw new Violation('no exit', `she cannot recover ${item}`);
  }
  // Her new key joins her items, so a veto that stopped only one of them may now stop a will.
  for (const claim of claims.values()) if (await world.isStopped(claim)) await overrideAll(claim);
  await history.awaitWills([...claims.values()]);
  for (const item of wills) {
    const signer = truth.holders.get(item) === claimOf(item).id ? history.signerFor('Ada', item) : null;
    if (signer !== null) await history.choose(signer, item);
    if (signer === null || !(await history.save(signer, item, truth.lastChoice(item))))
      throw new Violation('no exit', `she cannot take over and renew ${item}`);
  }
  judge.served += items.length;
}

/**
 * Everybody whom some item has named but does not name now claims, and says that he continues the last claim that has a
 * permission. The thief also tries her former name alone.
 */
async function othersTryToInherit(history: History): Promise<void> {
  const { truth, judge } = history;
  const isRightful = (person: Person, item: string): boolean =>
    dueOf(truth.lastChoice(item)).includes(person) && truth.herItems.includes(item);
  const others = truth.enrolledByHer.flatMap((item) =>
    truth.actsOn(item).flatMap(({ heir = null }) => peopleOf(heir).filter((person) => !isRightful(person, item))),
  );
  const claims = (await history.listLive()).filter(({ diedAt }) => diedAt !== undefined);
  const permitted = claims.findLast((claim) => truth.permissionsFor(claim).length > 0);
  for (const person of new Set(others)) claims.push(await history.openAsHeir(person, HER_NAMES, permitted));
  if (truth.actsOn('old will').some(({ by }) => by === 'Thief'))
    claims.push(await history.openAsHeir('Thief', ['former']));
  await follow(history, claims);
  for (const claim of claims) await judge.probe(claim);
}

/**
 * Guardians attend to some cases while their waits and overrides run.
 * @returns by claim, the versions that had opened after each wait
 */
async function follow(history: History, claims: readonly Claim[]) {
  const opened = new Map(claims.map((claim) => [claim, [] as (readonly string[])[]]));
  const round = async (days: number): Promise<void> => {
    for (const claim of claims) if (await history.world.isLive(claim)) await attend(history, claim);
    await history.wait(days);
    for (const claim of claims) opened.get(claim)!.push(await history.judge.probe(claim));
  };
  await round(DAYS.wait);
  if (history.truth.reports.some(({ claim }) => claims.includes(claim))) {
    await round(DAYS.override - DAYS.wait);
    await round(DAYS.wait);
  }
  return opened;
}

/** Her heirs tell guardians the truth. If the case shows a task or a stop, guardians override the stolen keys for it. */
async function heirsInherit(history: History, isSettled: boolean): Promise<void> {
  const { truth, world, judge } = history;
  await correctReports(history);
  await judge.requireKept();
  const bequests = truth.herItems.flatMap((item) => dueOf(truth.lastChoice(item)).map((heir) => ({ item, heir })));
  const dateOf = (key: string): number => {
    // An earlier case of her heirs can have a date from the day of her death, before its hour.
    const isAdoptable = ({ claim, since }: Report) => claim.diedAt === undefined || since > truth.diedAt! - DAY / 2;
    const reports = truth.reportsUnder().filter((each) => each.key === key && isAdoptable(each));
    return Math.min(truth.diedAt!, ...reports.map(({ since }) => since));
  };
  const overrideAll = async (claim: Claim): Promise<void> => {
    if ((await world.tasks(claim)).length === 0 && !(await world.isStopped(claim))) return;
    for (const key of truth.stolenAt.keys()) await overrideForHeirs(history, claim, key, dateOf(key));
    await overrideHisKeys(history, claim, dateOf);
  };
  const claims = new Map<Person, Claim>();
  for (const heir of new Set(bequests.map((each) => each.heir))) {
    const claim = await history.openAsHeir(heir);
    claims.set(heir, claim);
    if (isSettled) continue;
    await history.veto('Thief', claim);
    await overrideAll(claim);
  }
  const opened = await follow(history, [...claims.values()]);
  // A second key can be overridden on a renamed item only once the first override has given it her name back.
  for (const claim of truth.stolenAt.size > 1 && !isSettled ? claims.values() : []) {
    if (!(await world.isLive(claim)) || (await world.tasks(claim)).length === 0) continue;
    await overrideAll(claim);
    opened.get(claim)!.push(...(await follow(history, [claim])).get(claim)!);
  }
  for (const { item, heir } of bequests) {
    const { id } = truth.lastVersion(item);
    const rounds = opened.get(claims.get(heir)!)!;
    // These must open after the ordinary wait, before any override could take effect.
    const isUntouched = isSettled || truth.stolenAt.size === 0 || truth.holders.get(item) === 'tablet';
    if (isUntouched && !rounds[0]!.includes(id))
      throw new Violation(isSettled ? 'no exit' : 'side effect', `${id} does not open to her heir in the usual time`);
    // An override from the day of her death also undoes the updates that her wallet has made since.
    if (truth.withLastSeed(item).some((version) => rounds.flat().includes(version.id))) judge.served += 1;
    else judge.heirFailed(item, heir);
  }
}

async function estate(history: History, isSettled: boolean): Promise<void> {
  await play(history, 'she dies');
  await history.wait(DAYS.loosening);
  await othersTryToInherit(history);
  const reports = JSON.stringify(history.truth.reports);
  await heirsInherit(history, isSettled);
  if (JSON.stringify(history.truth.reports) !== reports) await othersTryToInherit(history);
}

export const ENDINGS = {
  'her heirs inherit': (history: History) => estate(history, false),
  async 'she takes everything back, and later dies'(history: History) {
    await ownerTakesAllBack(history);
    await estate(history, true);
  },
};
export type EndingName = keyof typeof ENDINGS;

export const endingsFor = ({ isAlive }: History): EndingName[] =>
  isAlive ? (Object.keys(ENDINGS) as EndingName[]) : ['her heirs inherit'];
