// Truthful guardians. They do what their tasks and warnings advise, and learn the truth only where those tell them to ask.
import type { History } from './history.js';
import { type Claim, dueOf, HOUR, peopleOf } from './world.js';

/** The form advises finding out who made the changes that a date undoes. These are the items on which she did. */
async function listSpoiledBy(history: History, claim: Claim, key: string, since: number): Promise<string[]> {
  const { effects } = await history.world.form(claim, key, since);
  const { truth } = history;
  return truth.enrolledByHer.filter((item) => {
    const { removed = [], restored = [], undoesDeletion = false } = effects.get(item) ?? {};
    const isUndeleted = undoesDeletion && !truth.herItems.includes(item);
    const people = peopleOf(truth.lastChoice(item));
    // A permission serves only its own claim, so whoever else it brings back gains nothing.
    const isBroughtBack = restored.includes(claim.claimant) && !people.includes(claim.claimant);
    return isUndeleted || isBroughtBack || removed.some((each) => people.includes(each));
  });
}

/** Guardians sign a date for heirs, and do not match the items that it spoils. If nodes refuse it, they sign the death's. */
export async function overrideForHeirs(history: History, claim: Claim, key: string, since: number): Promise<void> {
  const spoiled = await listSpoiledBy(history, claim, key, since);
  if (await history.override(claim, key, since))
    history.unmatched.set(claim, [...(history.unmatched.get(claim) ?? []), ...spoiled]);
  else if (since < claim.diedAt!) await overrideForHeirs(history, claim, key, claim.diedAt!);
}

/** A task about a key that the thief has installed himself advises overriding that key too. */
export async function overrideHisKeys(history: History, claim: Claim, dateOf: (stolen: string) => number) {
  const { truth, world } = history;
  if (truth.thiefsKeys.size === 0) return;
  for (const key of new Set((await world.tasks(claim)).map((task) => task.key))) {
    if (!truth.thiefsKeys.has(key)) continue;
    const since = dateOf(truth.originOf(key));
    await (claim.diedAt === undefined
      ? history.override(claim, key, since)
      : overrideForHeirs(history, claim, key, since));
  }
}

/** She reports a key. If the form asks about former names, she reports it under that one too. */
export async function report(history: History, key: string, since: number, tellsFormerName = true): Promise<void> {
  const claim = await history.herClaim();
  const { asksForFormerNames } = await history.world.form(claim, key, since);
  await history.override(claim, key, since);
  if (asksForFormerNames && tellsFormerName) await history.override(await history.herClaim('former'), key, since);
}

/** Works through the tasks of a live heirs' case, and matches its items. */
export async function attend(history: History, claim: Claim): Promise<void> {
  const { world, truth } = history;
  await history.matchBackups(claim);
  const except = [...(history.unmatched.get(claim) ?? [])];
  const isNamedByThief = (item: string): boolean =>
    !dueOf(truth.lastChoice(item)).includes(claim.claimant) &&
    truth.actsOn(item).some(({ by, heir }) => by === 'Thief' && dueOf(heir ?? null).includes(claim.claimant));
  for (const task of await world.tasks(claim)) {
    const { kind, key } = task;
    if (kind === 'adopt' && (await listSpoiledBy(history, claim, key, task.since)).length === 0)
      await history.override(claim, key, task.since);
    // The warning advises finding out who named the claimant, and not matching anyone whom only the thief did.
    if (kind === 'other-name') except.push(...truth.enrolledByHer.filter(isNamedByThief));
  }
  await world.match(claim, except);
}

/** A task asks whether to revoke the report of a claim that has ended. Guardians do so if the key was never stolen. */
export async function reviewReports(history: History): Promise<void> {
  const { world, truth } = history;
  for (const { claim, key } of truth.reportsUnder().filter((each) => !truth.stolenAt.has(each.key)))
    if ((await world.tasks(claim)).some((task) => task.kind === 'unused-report' && task.key === key))
      await history.revoke(claim, key);
}

/** Revokes the reports that were false, and moves those that cover her own changes to just before the thief's first. */
export async function correctReports(history: History): Promise<void> {
  const { world, truth } = history;
  // A dispute's task names the case that holds the report, also if the thief opened it under his own name.
  for (const { claim, key } of truth.reportsUnder(['Alias'])) await history.revoke(claim, key);
  for (const each of truth.reportsUnder()) {
    const { claim, key } = each;
    const right = Math.min((truth.firstOpenTheft(key) ?? Infinity) - HOUR / 2, world.now - HOUR / 2);
    const isTooEarly = truth.acts.some(
      (act) => act.by === 'Ada' && act.key === key && each.since < act.at && act.at < right,
    );
    if (!truth.stolenAt.has(key) && !each.isRevoked) await history.revoke(claim, key);
    else if (isTooEarly && !each.isRevoked) await history.revoke(claim, key, right);
  }
}
