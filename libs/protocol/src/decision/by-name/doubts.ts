/** When a matched backup may still hold a seed that someone else chose (docs/protocol/by-name.md#doubts). */
import { earliest } from '../../times.js';
import type { ClaimedVersion } from '../claimed-versions.js';
import { keyChangesOf, provenChangesOf, reachable, takeOversOf } from '../owner/key-chain.js';
import { madeAt, type ClaimRecord, type ItemRecord } from '../owner/records.js';
import type { SeedDoubt } from '../seed-doubt.js';
import { countedMatches, needsMatch } from './backup-match.js';

/** Adds its doubt to each version that needs a match. The gravest comes first. */
export function withDoubts(versions: readonly ClaimedVersion[], claim: ClaimRecord): readonly ClaimedVersion[] {
  if (versions.every(({ byName }) => byName === null)) return versions;
  const hasSeveralKeys = doSeveralOwnersFit(versions, claim);
  const findDoubt = (version: ClaimedVersion): SeedDoubt | null => {
    // The version before a dropped sentence needs matches too, but its words show whose it is.
    if (version.record.versions.some((each) => each.manifestId === version.manifestId && !needsMatch(each)))
      return null;
    if (isAfterLoss(version)) return 'after-loss';
    if (hasSeveralKeys || wasLeftUnrenewed(version, claim)) return 'several-keys';
    return restsOnContactOnly(version, claim) ? 'contact-only' : null;
  };
  return versions.map((version) =>
    version.byName === null ? version : { ...version, byName: { ...version.byName, doubt: findDoubt(version) } },
  );
}

/** A planter can enrol her number too, but has neither her kit nor her face. Of t guardians who say so, one is honest. */
function restsOnContactOnly({ backupId }: ClaimedVersion, claim: ClaimRecord): boolean {
  return claim.ballots.every((ballot) => {
    const counted = [...countedMatches(ballot, claim, backupId)];
    const sure = counted.filter(([, own]) => own.some(({ ground }) => ground !== 'contact'));
    return !ballot.config.size.hasRecoverQuorum(sure.map(([index]) => index));
  });
}

/** Whoever has her phone can replace the seed. If she still had it at a meeting, it may have been stolen on her way home. */
function isAfterLoss(version: ClaimedVersion): boolean {
  const afterMeetings = (version.byName?.matches ?? []).map(({ issuedAt }) => issuedAt + 1);
  return version.isSuspect || isMadeSince(version, earliest(findLostAt(version), ...afterMeetings));
}

/** The earliest date counts, so that no guardian can hide a later version. */
const findLostAt = ({ byName }: ClaimedVersion): number | null =>
  earliest(...(byName?.matches ?? []).map(({ lostAt }) => lostAt));

function isMadeSince({ record, manifestId }: ClaimedVersion, time: number | null): boolean {
  const version = record.versions.find((each) => each.manifestId === manifestId);
  return time !== null && version !== undefined && madeAt(record, version) >= time;
}

/** At most one of several owners is the claimant. A backup fits once t guardians have matched it, so one cannot raise a doubt. */
function doSeveralOwnersFit(versions: readonly ClaimedVersion[], claim: ClaimRecord): boolean {
  const fits = ({ backupId, byName }: ClaimedVersion): boolean =>
    byName !== null &&
    claim.ballots.some((each) => each.config.size.hasRecoverQuorum(countedMatches(each, claim, backupId).keys()));
  const items = [...new Set(versions.map(({ record }) => record))];
  const [first, ...others] = versions.filter(fits).map(({ record }) => holderBefore(record, claim));
  if (first === undefined) return false;
  // A take-over by name may have been of a planter's backup, and this claim installs one key on all that it opens.
  const links = provenChangesOf(items).filter(({ claimId }) => claimId !== claim.claimId);
  const hers = reachable(first, (key) =>
    links.filter(({ from, to }) => from === key || to === key).flatMap(({ from, to }) => [from, to]),
  );
  return others.some((key) => !hers.has(key));
}

const holderBefore = (item: ItemRecord, { claimId }: ClaimRecord): string =>
  keyChangesOf(item).find((each) => each.backupId === item.backupId && each.claimId === claimId)?.from ?? item.ownerKey;

/**
 * An app renews what it has recovered, unless it doubts the seed. That doubt must outlast the claim: if she loses her next
 * phone too, the thief's version is older than that loss, and the planter's is under her own key.
 */
function wasLeftUnrenewed({ record, manifestId }: ClaimedVersion, { claimId }: ClaimRecord): boolean {
  return takeOversOf(record).some((each) => each.claimId !== claimId && each.manifestId === manifestId);
}

/**
 * Whether a version replaced a matched one after her loss. Guardians should then override the key from that date, which brings
 * her own version back (promise 7). The thief's may have a sentence of his choice.
 */
export function isReplacementAfterLoss(version: ClaimedVersion, all: readonly ClaimedVersion[]): boolean {
  if (!version.isClaimable || version.isSuspect) return false;
  return all.some((earlier) => {
    const lostAt = findLostAt(earlier);
    const isMatched = earlier.backupId === version.backupId && earlier.byName?.isMatched === true;
    return isMatched && isMadeSince(version, lostAt) && !isMadeSince(earlier, lostAt);
  });
}
