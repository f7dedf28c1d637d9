/** Merges the claims that two devices have opened or joined. */
import type { DeviceState, StoredAttempt, StoredClaim } from '../../core/index.js';
import { joinLists } from './join-lists.js';

export function mergeClaims(own: DeviceState, imported: DeviceState): Pick<DeviceState, 'claims' | 'joins'> {
  const isKept = ({ claimId }: Pick<StoredClaim, 'claimId'>): boolean => own.dropped?.includes(claimId) !== true;
  return {
    claims: joinLists(own.claims, imported.claims.filter(isKept), ({ claimId }) => claimId, mergeClaim),
    joins: joinLists(own.joins, imported.joins.filter(isKept), ({ join }) => join),
  };
}

/**
 * Erased keys stay erased. An imported claim without keys erases nothing, because anyone who has seen the claim could write it. The
 * next check-up erases the device's keys if the recovery is indeed finished.
 */
function mergeClaim(own: StoredClaim, imported: StoredClaim): StoredClaim {
  if (own.keys === null || imported.keys === null) return own;
  return {
    ...own,
    attempts: joinLists(own.attempts, imported.attempts, guessId, mergeGuess),
    takeOvers: joinLists(
      own.takeOvers,
      imported.takeOvers,
      ({ statement }) => statement,
      // Confirming a take-over removes its plan key.
      (mine, other) => ({ ...(other.bundlePlanKey === undefined ? other : mine), doubt: mine.doubt ?? other.doubt }),
    ),
    wills: mergeWills(own.wills, imported.wills),
    documents: joinLists(
      own.documents,
      imported.documents,
      ({ item }) => item.digest,
      (mine, other) => (other.content === null ? other : mine),
    ),
    evidenceLists: joinLists(own.evidenceLists, imported.evidenceLists, ({ evidence }) => evidence),
    sent: own.sent ?? imported.sent,
    status: own.status ?? imported.status,
  };
}

const guessId = ({ manifestId, path, attempt }: StoredAttempt): string => `${manifestId}/${path}/${String(attempt)}`;

/** If two devices made different guesses under one number, guardians ticketed only the one that has a result. */
function mergeGuess(own: StoredAttempt, imported: StoredAttempt): StoredAttempt {
  const further = own.status === 'ticketing' && imported.status !== 'ticketing' ? imported : own;
  if (own.alpha !== imported.alpha) return further;
  const blind = own.blind === null || imported.blind === null ? null : own.blind;
  return { ...further, blind, isSaved: own.isSaved ?? imported.isSaved };
}

function mergeWills(own: StoredClaim['wills'], imported: StoredClaim['wills']): StoredClaim['wills'] {
  if (own === undefined || imported?.seed.equals(own.seed) !== true) return own ?? imported;
  return { ...own, stored: [...new Set([...own.stored, ...imported.stored])] };
}
