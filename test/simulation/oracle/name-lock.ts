// What stands in for the sentence of a backup that has none (promises 1 and 2).
import { barredFrom } from './conditions.js';
import {
  type Claim,
  dateOf,
  DAY,
  type Item,
  lineageOf,
  MARGIN,
  PERIODS,
  type Reading,
  type Situation,
  type Version,
} from './history.js';
import { areLinked } from './keys.js';
import { quorumAt, standingQuorumAt } from './quorums.js';
import { afterFire } from './wait.js';

const SHORTEST_WAIT = 7 * DAY;

/** When q guardians had matched a version's item to the claim; 0 if the version has a sentence. */
export function matchedAt(reading: Reading, { isByName }: Version): number {
  const { claim, item, bound } = reading;
  if (isByName !== true) return 0;
  // Room: a guardian who is an executor may have no say in this match either.
  const barred = bound === 'latest' && claim.kind === 'inheritance' ? barredFrom(reading) : [];
  const matches = claim.backupMatches.filter((each) => each.item === item && !barred.includes(each.guardian));
  return standingQuorumAt(reading, claim, matches, bound);
}

/** Whoever has the device of a recovery needs no words, so it gets nothing once she has told guardians of a further loss. */
export function isLeftOnLostDevice(reading: Reading, version: Version): boolean {
  const { claim, item, bound, owner, now } = reading;
  if (version.isByName !== true || claim.kind !== 'recovery') return false;
  // Room: she may be claiming a renamed item under both names.
  if (bound === 'earliest' && item.versions.some(({ isRenamed }) => isRenamed)) return false;
  const own = claim.backupMatches.filter((each) => each.item === item).map(({ at }) => at);
  // Room: two claims that guardians matched side by side may both be on devices that she has.
  const since = bound === 'earliest' ? Math.max(...own) + MARGIN : Math.min(...own) - MARGIN;
  return owner.claims.some((other) => {
    const later = other.backupMatches.filter((each) => each.item === item && each.lostAt !== null && each.at > since);
    return other !== claim && quorumAt(reading, later, bound === 'earliest' ? 'latest' : 'earliest') <= now;
  });
}

/** The first of the versions without a sentence that lead up to this one, if it replaced one with a sentence. */
function findDrop({ versions }: Item, version: Version): Version | undefined {
  const last = versions.findLastIndex(({ at, isByName }) => at <= version.at && isByName !== true);
  return last < 0 ? undefined : versions[last + 1];
}

/** Room: until a dropped sentence takes effect for a claim, the last version with a sentence may stand in for the newer ones. */
export function mayOutlastDrop(reading: Reading, version: Version): boolean {
  const { claim, item, bound } = reading;
  const drop = findDrop(item, item.versions.at(-1)!);
  if (bound === 'latest' || drop === undefined || item.versions[item.versions.indexOf(drop) - 1] !== version)
    return false;
  return claim.openedAt < dateOf(reading, drop.at, 'latest') + PERIODS[claim.kind].loosening;
}

/** A version without a sentence waits a week whatever she chose, and dropping the sentence is a loosening. */
export function endOfNameWait(reading: Reading, version: Version, decidedAt: number): number {
  const { claim, item, bound } = reading;
  // Room: the week may still bind after she has added a sentence.
  if (!(bound === 'latest' ? item.versions : [version]).some(({ isByName }) => isByName)) return 0;
  const start = dateOf(reading, Math.max(decidedAt, version.at), bound);
  const week = afterFire(reading, start, (at) => at + SHORTEST_WAIT);
  const drop = version.isByName === true ? findDrop(item, version) : undefined;
  if (drop === undefined) return week;
  const loosenedAt = dateOf(reading, drop.at, bound) + PERIODS[claim.kind].loosening;
  // Room: like any condition, the sentence may go on binding a claim that opened before the end of the delay.
  return bound === 'latest' && lineageOf(claim).at(-1)!.openedAt < loosenedAt ? Infinity : Math.max(week, loosenedAt);
}

/** Whether the owner must be told not to keep using a version's seed. */
export function expectedDoubt(
  { owner }: Situation,
  claim: Claim,
  item: Item,
  version: Version,
): 'never' | 'may' | 'must' {
  if (version.isByName !== true) return 'never';
  const matches = claim.backupMatches.filter((each) => each.item === item);
  if (matches.every(({ ground }) => ground === 'contact')) return 'must';
  // Room: heirs cannot date a theft that she never reported (docs/security/threat-model.md).
  if (version.isByThief) return claim.kind === 'recovery' ? 'must' : 'may';
  // Room: guardians cannot tell her second device from a planter's, or her later version from a thief's.
  const hasOneKey = owner.items.every(({ versions }) =>
    areLinked(owner, versions[0]!.key, version.key, claim.openedAt),
  );
  // Room: a version that an earlier recovery has left unrenewed may have been doubted then.
  const wasOpened = owner.claims.some((each) => each !== claim && each.releases.some((one) => one.version === version));
  const isAlone = hasOneKey && !wasOpened && owner.plantings.length === 0;
  const isEarly = matches.every(({ lostAt }) => version.at < (lostAt ?? claim.openedAt) - MARGIN);
  return isAlone && isEarly && matches.every(({ ground }) => ground !== 'contact') ? 'never' : 'may';
}
