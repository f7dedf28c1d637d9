/**
 * A renewal that too few guardians hold hides the version before it, until q guardians drop it (docs/protocol/backups.md).
 * Its commit stays in the record, because its conditions and its sign of life still count.
 */
import type { Membership } from '../../membership/membership.js';
import { PATHS, type Path } from '../../statements/fields.js';
import { earliest, latest } from '../../times.js';
import type { CommitAct, ItemRecord, PolicyAct, VersionRecord } from './records.js';

/** One guardian's `renewal-lost`. */
export interface LossVote {
  readonly manifestId: string;
  readonly by: { readonly configId: string; readonly index: number };
  /** When it was signed or accepted, whichever is earlier, in milliseconds since 1970. */
  readonly at: number;
}

/** By manifest id: when q guardians of one config had dropped a renewal. */
export function droppedRenewals(votes: readonly LossVote[], { chain }: Membership): ReadonlyMap<string, number> {
  const dropped = new Map<string, number>();
  const latestFirst = votes.toSorted((a, b) => b.at - a.at);
  for (const manifestId of new Set(votes.map((vote) => vote.manifestId))) {
    const times = chain.map(({ config: { id, size } }) => {
      const own = latestFirst.filter((vote) => vote.manifestId === manifestId && vote.by.configId === id);
      return size.quorumReachedAt(new Map(own.map(({ by, at }) => [by.index, at])).values());
    });
    const at = earliest(...times);
    if (at !== null) dropped.set(manifestId, at);
  }
  return dropped;
}

/** The commits that replace earlier versions: all but the dropped ones (promise 6). */
export const replacingCommits = ({ commits, dropped }: ItemRecord): readonly CommitAct[] =>
  dropped === undefined ? commits : commits.filter(({ manifestId }) => !dropped.has(manifestId));

/** How dropped renewals bear on a version before them. */
export interface Fallback {
  /** When the last of them was dropped, in milliseconds since 1970. */
  readonly since: number;
  /** The paths that one of them had removed, which stay shut (promise 1). */
  readonly closedPaths: readonly Path[];
  /** Whether this node lacks the conditions of one of them. */
  readonly lacksPolicy: boolean;
  /** Whether the owner signed a policy for one of them. It adds to this version's conditions, and loosens none. */
  isForDropped(policy: PolicyAct): boolean;
}

/** @returns null unless a later version was dropped */
export function findFallback(item: ItemRecord, { backupVersion }: VersionRecord): Fallback | null {
  const { dropped } = item;
  if (dropped === undefined) return null;
  const commits = item.commits.filter((each) => each.backupVersion > backupVersion && dropped.has(each.manifestId));
  const since = latest(...commits.map(({ manifestId }) => dropped.get(manifestId)));
  if (since === null) return null;
  const policies = commits.flatMap(({ policyId }) => item.policies.filter(({ id }) => id === policyId));
  return {
    since,
    closedPaths: PATHS.filter((path) => policies.some(({ body }) => body.paths[path] === undefined)),
    lacksPolicy: policies.length < commits.length,
    isForDropped: (policy) =>
      policies.includes(policy) ||
      (policy.notBefore <= since && policies.some(({ body }) => body.number <= policy.body.number)),
  };
}
