/** When a matched backup may still hold a seed that someone else chose (docs/protocol/by-name.md#doubts). */
import { earliest, isReached } from '../../times.js';
import type { ClaimedVersion } from '../claimed-versions.js';
import { keyChangesOf, provenChangesOf, reachable, takeOversOf } from '../owner/key-chain.js';
import { madeAt, type ClaimRecord, type ItemRecord } from '../owner/records.js';
import type { SeedDoubt } from '../seed-doubt.js';
import { countedMatches, needsMatch } from './backup-match.js';
import { matchesAgainst } from './recorded-losses.js';

/** Adds its doubt to each version that needs a match. The gravest comes first. */
export function withDoubts(versions: readonly ClaimedVersion[], claim: ClaimRecord): readonly ClaimedVersion[] {
  if (versions.every(({ byName }) => byName === null)) return versions;
  const hasSeveralKeys = doSeveralOwnersFit(versions, claim);
  const findDoubt = (version: ClaimedVersion): SeedDoubt | null => {
    // The version before a dropped sentence needs matches too, but its words show whose it is.
    if (version.record.versions.some((each) => each.manifestId === version.manifestId && !needsMatch(each)))
      return null;
    if (isAfterLoss(version)) return 'after-loss';
    if (hasSeveralKeys) return 'several-keys';
    if (wasLeftUnrenewed(version, claim)) return 'unrenewed';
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

/**
 * Whoever has her phone can replace the seed. If she still had it at a meeting, it may have been stolen on her way home. The earliest
 * date counts, so that no guardian can hide a later version.
 */
function isAfterLoss({ record, manifestId, byName, isSuspect }: ClaimedVersion): boolean {
  const version = record.versions.find((each) => each.manifestId === manifestId);
  if (isSuspect || version === undefined) return isSuspect;
  const matches = [...(byName?.matches ?? []), ...matchesAgainst(record, version.madeBy)];
  return isReached(
    earliest(...matches.flatMap(({ lostAt, issuedAt }) => [lostAt, issuedAt + 1])),
    madeAt(record, version),
  );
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
 * An app renews what it has recovered, unless it doubts the seed. That doubt must outlast the claim, although a planter's
 * version is then under her own key, and a later guardian may lack the matches that recorded her loss.
 */
function wasLeftUnrenewed({ record, manifestId }: ClaimedVersion, { claimId }: ClaimRecord): boolean {
  return takeOversOf(record).some((each) => each.claimId !== claimId && each.manifestId === manifestId);
}
