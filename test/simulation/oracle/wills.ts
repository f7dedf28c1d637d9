// May this recovery take over this will today? It never opens one.
import { barredFrom, bindingWills, sinceOpened } from './conditions.js';
import {
  type Bound,
  type Claim,
  dateOf,
  DAY,
  type Decision,
  type Item,
  lastOf,
  PERIODS,
  type Reading,
  type Situation,
} from './history.js';
import { counts, keyOf, leadsTo } from './keys.js';
import { standingQuorumAt } from './quorums.js';
import { afterFire, afterPause } from './wait.js';

/** The wait of an owner who proves no secret. */
const MATCHED_WAIT = 90 * DAY;
/** A newcomer's own warning (promise 2). */
const LATE_WARNING = 7 * DAY;

export const willsOf = ({ owner }: Situation, { kind }: Claim): Item[] =>
  kind === 'recovery' ? owner.items.filter(({ form }) => form === 'will') : [];

/** The will's conditions are those that heirs would meet, who must gain nothing sooner by posing as the owner. */
const asHeirs = (reading: Reading): Reading => ({ ...reading, claim: { ...reading.claim, kind: 'inheritance' } });

function periodOf(reading: Reading): number {
  const { federation } = reading;
  const byDefault = Math.max(...sinceOpened(asHeirs(reading), federation.terms).map(({ inheritance }) => inheritance));
  const wills = bindingWills(asHeirs(reading));
  return Math.max(0, ...wills.map(({ waitingDays }) => waitingDays ?? byDefault)) * DAY;
}

/** When the claim opened a secret that the will's key had stored with a sentence. Room: a successor of that key may do as well. */
function provenAt({ owner, claim, item, now, bound }: Reading): number {
  const key = keyOf(item, now);
  const proofs = claim.releases
    .filter(({ version }) => !version.isByName)
    .filter(({ version, item: opened, at }) =>
      bound === 'earliest'
        ? leadsTo(owner, key, version.key)
        : version.key === key && opened.takeOvers.filter((each) => each.at >= at).length === 1,
    );
  return Math.min(...proofs.map(({ at }) => at));
}

function endOfWait(reading: Reading): number {
  const { claim, item, bound, guardian } = reading;
  const [heldSince, newest] = [Math.max(item.versions[0]!.at, lastOf(item.takeOvers)), item.versions.at(-1)!];
  const barred = barredFrom(asHeirs(reading));
  const quorumOf = (all: readonly Decision[]): number =>
    standingQuorumAt(
      reading,
      claim,
      all.filter((each) => !barred.includes(each.guardian)),
      bound,
    );
  const matches = claim.willMatches.filter((each) => each.item === item && each.at > heldSince);
  // Room: a reshare for theft voids approvals, and may void the meetings with them.
  const standing = matches.filter(({ at }) => bound === 'earliest' || at > (claim.voidedAt ?? 0));
  const endFrom = (start: number, period: number): number =>
    afterFire(
      reading,
      dateOf(reading, Math.max(start, quorumOf(claim.approvals), heldSince), bound),
      (at) => at + period,
    );

  if (claim.vetoes.some((veto) => counts(reading, veto))) return Infinity;
  if (newest.isRenamed === true || lastOf(item.deletions) > Math.max(newest.at, heldSince)) return Infinity;
  // Room: a renewal shows that the key is in use, and guardians may take it for an objection.
  const isRenewed =
    dateOf(reading, newest.at, 'latest') >
    Math.min(provenAt({ ...reading, bound: 'earliest' }), ...matches.map(({ at }) => at));
  if (bound === 'latest' && (newest.isLost || isRenewed)) return Infinity;
  const period = periodOf(reading);
  const end = Math.min(endFrom(provenAt(reading), period), endFrom(quorumOf(standing), Math.max(period, MATCHED_WAIT)));
  if (bound === 'earliest') return end;
  return Math.max(end, dateOf(reading, guardian?.heldSince ?? 0, bound) + LATE_WARNING);
}

/** From when a will may, or must, be handed to the claimant; Infinity if waiting is not enough. */
export function willDueAt(situation: Situation, claim: Claim, item: Item, bound: Bound): number {
  if (claim.isWithdrawn || claim.takenWills.some((each) => each.item === item)) return Infinity;
  const reading = { ...situation, claim, item, bound };
  return afterPause(reading, endOfWait(reading));
}

/** Until when the claimant is promised time to take a will over; -Infinity if it may never be due. */
export function willKeptUntil(situation: Situation, claim: Claim, item: Item): number {
  if (willDueAt(situation, claim, item, 'latest') === Infinity) return -Infinity;
  return willDueAt(situation, claim, item, 'earliest') + PERIODS.recovery.ready;
}

/** The latest end of any will's wait, whether or not something blocks it; -Infinity if none can have begun. */
export function longestWillWait(situation: Situation, claim: Claim): number {
  const links = [...claim.releases, ...claim.willMatches];
  const ends = (links.length === 0 ? [] : willsOf(situation, claim)).map((item) => {
    const days = [
      ...item.policies.map(({ will }) => will?.waitingDays ?? 0),
      ...situation.federation.terms.map(({ inheritance }) => inheritance),
    ];
    const start = lastOf([...links, ...claim.approvals, ...item.takeOvers, item.versions[0]!]);
    return dateOf(situation, start, 'latest') + Math.max(MATCHED_WAIT, Math.max(...days) * DAY);
  });
  return Math.max(...ends);
}
