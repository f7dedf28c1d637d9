/**
 * Tells an owner's choice from the other policies that her new key signs after a theft. Times are milliseconds since 1970.
 *
 * A thief adds himself beside Cara. Ada recovers, and her device carries that list over into its renewal. She reports him, and
 * later adds a granddaughter. Both policies are signed by her new key, and both name the thief, although she never chose him.
 * Only the policy in which she answers "Which conditions are yours?" is her choice, and it says so.
 */
import { samePaths } from '../../statements/fields.js';
import { isReached } from '../../times.js';
import { looserForHeirs } from '../conditions/heirs-terms.js';
import type { PolicyAct, SeenItem } from '../owner/records.js';
import { acceptedBy, isCovered, policiesInEffect } from '../owner/standing-policies.js';
import { covers, type KeyOverride, standingOverrides } from './overrides.js';

export const overridesCovering = (item: SeenItem, act: PolicyAct): KeyOverride[] =>
  standingOverrides(item).filter((each) => covers(each, act.by, acceptedBy(item, act)));

const findUncoveredBefore = (item: SeenItem, { body }: PolicyAct): PolicyAct | undefined =>
  policiesInEffect(item).findLast((act) => act.body.number < body.number && !isCovered(item, act));

const haveSameConditions = (a: PolicyAct, b: PolicyAct | undefined): boolean =>
  JSON.stringify(a.body.paths) === JSON.stringify(b?.body.paths);

/**
 * The choices that an unreported key signed once an override covered another policy (promise 1). An earlier override with too
 * late a date does not count, because she had no reason to doubt that policy then. If it changed no condition, she may have
 * nothing to choose from, so any policy counts.
 */
export function choicesAfter(item: SeenItem, doubted: PolicyAct): PolicyAct[] {
  const others = policiesInEffect(item).filter((act) => act.by !== doubted.by && !isCovered(item, act));
  if (others.length === 0) return [];
  const overrides = overridesCovering(item, doubted);
  const isHarmless = haveSameConditions(doubted, findUncoveredBefore(item, doubted));
  const answers = ({ body, receivedAt }: PolicyAct, { signedAt, needsChoice }: KeyOverride): boolean =>
    isReached(signedAt, receivedAt) && (body.isChoice === true || needsChoice !== true || isHarmless);
  return others.filter((act) => overrides.some((each) => answers(act, each)));
}

/**
 * The policies in which her new key only carried a covered one's conditions over, unasked. Heirs disregard them like the
 * original, and so find the conditions from before the theft (promise 7).
 *
 * @returns the covered policy, by the id of its copy
 */
export function copiesOf(item: SeenItem): ReadonlyMap<string, PolicyAct> {
  const copies = new Map<string, PolicyAct>();
  let original: PolicyAct | null = null;
  for (const act of item.reports.length === 0 ? [] : policiesInEffect(item)) {
    if (isCovered(item, act)) original = act;
    else if (original !== null && isCopy(item, act, original)) copies.set(act.id, original);
    else original = null;
  }
  return copies;
}

function isCopy(item: SeenItem, act: PolicyAct, original: PolicyAct): boolean {
  if (act.body.isChoice === true || !haveSameConditions(act, original)) return false;
  // Without earlier conditions for each of its paths, disregarding the copy would open a path to anyone.
  const hers = findUncoveredBefore(item, original);
  if (hers === undefined || !samePaths(hers.body.paths, act.body.paths)) return false;
  const needsChoice = overridesCovering(item, original).every((each) => each.needsChoice === true);
  return needsChoice && !choicesAfter(item, original).includes(act);
}

const namedIn = (act: PolicyAct | undefined) => act?.body.paths.inheritance?.executors.map(({ digest }) => digest);
const heirsIn = (act: PolicyAct): string => JSON.stringify(namedIn(act) ?? act.body.paths.recovery?.heirs !== false);

/** The digests of the people whom a policy adds to an earlier one, and the other conditions that it loosens. */
function gainsIn(later: PolicyAct, earlier: PolicyAct | undefined): string[] {
  const added = (namedIn(later) ?? []).filter((digest) => namedIn(earlier)?.includes(digest) !== true);
  const [a, b] = [later.body.paths.inheritance, earlier?.body.paths.inheritance];
  const loosened = a === undefined || b === undefined ? [] : looserForHeirs(a, b);
  return [...added, ...loosened.filter((field) => field !== 'executors' || added.length === 0)];
}

/** Whether a policy has a covered one's heirs instead of hers, or keeps someone whom that added or something that it loosened. */
function repeatsChange(act: PolicyAct, covered: PolicyAct, hers: PolicyAct | undefined): boolean {
  if (heirsIn(act) === heirsIn(covered) && (hers === undefined || heirsIn(act) !== heirsIn(hers))) return true;
  return gainsIn(act, hers).some((gain) => gainsIn(covered, hers).includes(gain));
}

/**
 * Her newest policy, if she made it from the thief's conditions and has not chosen since the report. It mixes her will with his,
 * so it must go on stopping heirs once a permission has voided his own policy. One that he made from hers afterwards proves nothing.
 */
export function mixedPolicies(item: SeenItem, unsettled: readonly PolicyAct[]): PolicyAct[] {
  const [first] = unsettled;
  if (first === undefined) return [];
  const [hers, copies] = [findUncoveredBefore(item, first), copiesOf(item)];
  return policiesInEffect(item)
    .filter((act) => !isCovered(item, act) && !copies.has(act.id))
    .slice(-1)
    .filter((act) => unsettled.some((each) => each.body.number < act.body.number && repeatsChange(act, each, hers)))
    .filter((act) => !choicesAfter(item, first).includes(act));
}
