// The bad outcomes that the trust model makes unavoidable. Each is excused only by the very act that caused it.
import type { Act, Truth } from './truth.js';
import { type Claim, dueOf, peopleOf, type Name, type Person } from './world.js';

export type Risk =
  | 'nobody reported the theft while she lived'
  | 'guardians signed too late a date'
  | 'guardians signed too early a date in spite of the warning'
  | 'her last choice cannot be told from the thief’s';

/** Why no report covers some of the thief's acts; null if there are none. */
function riskOfUnknown(truth: Truth, acts: readonly Act[], names?: readonly Name[]): Risk | null {
  if (acts.length === 0) return null;
  const reports = truth.reportsUnder(names).filter(({ claim }) => claim.diedAt === undefined);
  return acts.every((act) => reports.some(({ key }) => key === act.key))
    ? 'guardians signed too late a date'
    : 'nobody reported the theft while she lived';
}

/** Why a claim may get an item against her last choice; null if it must not. */
export function excuseRelease(truth: Truth, claim: Claim, item: string): Risk | null {
  const namesHim = ({ heir = null }: Act): boolean => dueOf(heir).includes(claim.claimant);
  // She may have added him to conditions in which the thief had brought the day forward.
  const isEarly = (act: Act): boolean =>
    peopleOf(truth.lastChoice(item)).includes(claim.claimant) && dueOf(act.heir ?? null).length > 0;
  const unknown = riskOfUnknown(
    truth,
    truth.unknownThefts(item).filter((act) => namesHim(act) || isEarly(act)),
  );
  if (unknown !== null) return unknown;
  if (truth.isCarriedAfterLateDate(item) && truth.openThefts(item).some(namesHim))
    return 'guardians signed too late a date';
  const conditions = truth.actsOn(item).filter(({ heir }) => heir !== undefined);
  const isRestored = truth
    .permissionsFor(claim)
    .filter((each) => truth.favoured.has(each.claim))
    .flatMap(({ since }) => conditions.findLast(({ at }) => at <= since) ?? [])
    .some(namesHim);
  return isRestored ? 'guardians signed too early a date in spite of the warning' : null;
}

/** Why her heir may be stopped, although guardians have followed the recipe; null if he must get the item. */
export function excuseStop(truth: Truth, heir: Person, item: string): Risk | null {
  const namesHim = (act: Act): boolean => dueOf(act.heir ?? null).includes(heir);
  // A will that she has taken over also keeps its former conditions, until she renews it.
  const replaces = (act: Act, { key }: Act): boolean =>
    !truth.lastVersion(item).isWill || act.key === key || act.version !== undefined;
  const isNamedAfter = (theft: Act): boolean =>
    truth.actsOn(item).some((act) => act.by === 'Ada' && act.at > theft.at && namesHim(act) && replaces(act, theft));
  // With a second key he can repeat what a report has voided, which guardians cannot tell from her building on it.
  const repeatsReported = (act: Act): boolean =>
    peopleOf(act.heir ?? null).includes('Thief') &&
    truth.actsOn(item).some((each) => each.by === 'Thief' && truth.reportsCovering(each).length > 0);
  const shutsHimOut = (act: Act): boolean =>
    act.version !== undefined ||
    act.isDeletion === true ||
    repeatsReported(act) ||
    !(namesHim(act) || isNamedAfter(act));
  const names = [truth.lastVersion(item).name];
  const unknown = riskOfUnknown(truth, truth.unknownThefts(item, names).filter(shutsHimOut), names);
  if (unknown !== null) return unknown;
  return truth.hasBuiltOnTheft(item) || truth.isEntangled(item)
    ? 'her last choice cannot be told from the thief’s'
    : null;
}
