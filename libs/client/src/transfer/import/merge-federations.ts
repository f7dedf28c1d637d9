/** Merges what two devices know of their federations. Of a federation that this device knows, only signed facts change. */
import { collectWindingDown, toMembershipRecord, type UrlAnnouncement } from '@wardkeep/protocol/internal';
import {
  FederationSplitError,
  learnAnnouncements,
  mergeMemberships,
  verifiedMembership,
  type FederationState,
} from '../../core/index.js';
import { homeStateOf } from '../../core/refresh-federation.js';
import { joinLists } from './join-lists.js';

export function mergeFederations(
  own: readonly FederationState[],
  imported: readonly FederationState[],
): FederationState[] {
  return joinLists(own, imported.map(withSignedEpoch), ({ federationId }) => federationId, mergeFederation);
}

/** Nobody signs `highestEpoch`. A made-up one would make the device refuse its guardians for ever. */
const withSignedEpoch = (entry: FederationState): FederationState => ({
  ...entry,
  highestEpoch: verifiedMembership(entry.membership, entry.federationId).current.epoch,
});

function mergeFederation(own: FederationState, imported: FederationState): FederationState {
  if (own.split !== undefined) return own;
  try {
    return withKnowledgeOf(own, imported);
  } catch (error) {
    if (!(error instanceof FederationSplitError)) throw error;
    return { ...own, membership: error.one, split: error.other };
  }
}

/** @throws FederationSplitError if any two of the chains fork */
function withKnowledgeOf(own: FederationState, imported: FederationState): FederationState {
  const known = verifiedMembership(own.membership, own.federationId);
  const membership = [imported.membership, imported.split]
    .flatMap((record) => (record === undefined ? [] : verifiedMembership(record, own.federationId)))
    .reduce(mergeMemberships, known);
  const announcements = new Map<string, UrlAnnouncement>();
  learnAnnouncements(announcements, [...own.announcements, ...imported.announcements], membership);
  const declared = collectWindingDown([...(own.windingDown ?? []), ...(imported.windingDown ?? [])], membership);
  const isAhead = membership.current.epoch > known.current.epoch;
  return {
    ...own,
    membership: toMembershipRecord(membership),
    announcements: [...announcements.values()].map(({ text }) => text),
    highestEpoch: Math.max(own.highestEpoch, membership.current.epoch),
    ...(isAhead && { checkedAt: Math.min(own.checkedAt, imported.checkedAt), moved: imported.moved ?? own.moved }),
    ...(declared.size > 0 && { windingDown: [...declared.values()].map(({ text }) => text) }),
    // A file has no trustworthy date, so the time in which former guardians' votes are taken counts as over.
    ...homeStateOf(membership, imported.home ?? [], Infinity, own),
    token: own.token ?? imported.token,
    slipOwner: (own.token === null ? imported : own).slipOwner,
  };
}
