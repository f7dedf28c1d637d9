/** Tells an item that guardians have left out from one that they have yet to look at. It decides no release. */
import type { HeirsTerms } from '../decision/conditions/heirs-terms.js';
import { approvalsForHeirs, effectiveMatches, type Match } from '../decision/heirs/heirs-certificate.js';
import { countsIn } from '../decision/votes/cutoff.js';
import type { Ballot } from '../decision/votes/vote.js';

interface DeclineFacts {
  readonly backupId: string;
  readonly terms: Pick<HeirsTerms, 'approvals' | 'named'>;
  /** The current config's. */
  readonly ballot: Ballot<unknown>;
  readonly matches: readonly Match[];
  /** When this node accepted each match, by id, in milliseconds since 1970. */
  readonly matchedAt: ReadonlyMap<string, number>;
  /** When guardians could first see the item in this claim. An earlier match says nothing about it. */
  readonly foundAt: number;
}

/**
 * Whether so many guardians have left an item out of their matches that the others cannot certify it (promise 10). Waiting
 * then does not help, but it is not final: a guardian can match again.
 */
export function isDeclined({ backupId, terms, ballot, matches, matchedAt, foundAt }: DeclineFacts): boolean {
  const { needed, barred } = approvalsForHeirs(terms, ballot.config);
  const latest: ReadonlyMap<number, Match> = effectiveMatches(matches);
  const hasLeftOut = (match: Match | undefined): boolean =>
    match !== undefined &&
    countsIn(ballot, match) &&
    (matchedAt.get(match.id) ?? foundAt) >= foundAt &&
    match.body.backups.every((each) => each.backupId !== backupId);
  const others = ballot.config.guardians.filter(({ index }) => !barred.has(index) && !hasLeftOut(latest.get(index)));
  return others.length < needed;
}

/** Whether a claim has found items, and guardians have declined every one. */
export const areAllDeclined = (items: readonly { readonly isDeclined?: boolean | undefined }[]): boolean =>
  items.length > 0 && items.every((item) => item.isDeclined === true);
