// What speaks against the copies in storage, and what answers it (promise 10, docs/protocol/share-files.md).
import type { CopyDoubt } from '@wardkeep/operator';
import { SHARE_FILE_SUFFIX } from '@wardkeep/protocol/internal';
import type { CopiesState } from './copies.repository.js';
import { parseCopyName } from './copy-name.js';

const MAX_OTHER_FILES = 100;
/** Several times the number of copies that a node keeps. */
const MAX_MISSING = 50;

/** Besides a drill that passes, which answers them all. */
const ANSWERED_BY: Readonly<Record<CopyDoubt, readonly ('sheet' | 'storage')[]>> = {
  'sheet-lost': ['sheet'],
  'wrong-sheet': ['sheet'],
  'locked-out': ['storage'],
  unopened: ['sheet', 'storage'],
};

export const areCounted = ({ doubts, building }: Pick<CopiesState, 'doubts' | 'building'>): boolean =>
  doubts.length === 0 && (building === 'other' || building === 'assumed');

export const withDoubt = ({ doubts }: CopiesState, reason: CopyDoubt, at: number): Pick<CopiesState, 'doubts'> => ({
  doubts: [...doubts.filter((each) => each.reason !== reason), { reason, at }],
});

/** A new sheet does not get a guardian into her storage, and a new storage does not bring back her sheet. */
export const listDoubtsAfter = (
  { doubts }: Pick<CopiesState, 'doubts'>,
  isNew: { readonly sheet: boolean; readonly storage: boolean },
): CopiesState['doubts'] => doubts.filter(({ reason }) => !ANSWERED_BY[reason].some((what) => isNew[what]));

/** Call it before a deletion, which a listing can see, or a crash can end, before the node has recorded it. */
export const withDeleting = (state: CopiesState, name: string): Pick<CopiesState, 'deleting'> => ({
  deleting: state.copies.map((copy) => copy.name).filter((each) => each === name || state.deleting.includes(each)),
});

/** Drops the copies that the storage has lost or changed, and keeps their number for an admin to see. */
export function withoutLost(
  { copies, deleting, vanished }: CopiesState,
  lost: readonly string[],
  at: number,
): Pick<CopiesState, 'copies' | 'vanished'> {
  const count = copies.filter(({ name }) => lost.includes(name) && !deleting.includes(name)).length;
  return {
    copies: copies.filter(({ name }) => !lost.includes(name)),
    vanished: count === 0 ? vanished : { count: count + (vanished?.count ?? 0), at },
  };
}

type Holdings = Pick<CopiesState, 'copies' | 'missing' | 'vanished'>;

/** As {@link withoutLost}, for copies that a listing lacks. It remembers them, because the listing may be wrong. */
export function withMissing(state: CopiesState, names: readonly string[], at: number): Holdings {
  const missed = state.copies.filter(({ name }) => names.includes(name) && !state.deleting.includes(name));
  const missing = [...missed.map((copy) => ({ copy, isReported: true })), ...state.missing].slice(0, MAX_MISSING);
  return { ...withoutLost(state, names, at), missing };
}

/** Counts the missing copies that a listing shows again, and takes them out of the report. */
export function withReturned({ copies, missing, vanished }: Holdings, names: readonly string[]): Holdings {
  const returned = missing.filter(({ copy }) => names.includes(copy.name));
  const count = (vanished?.count ?? 0) - returned.filter(({ isReported }) => isReported).length;
  return {
    // The present order stays, because the clock may have been set back between two copies.
    copies: returned.reduce((all, { copy }) => {
      const place = all.findLastIndex(({ at }) => at >= copy.at) + 1;
      return all.toSpliced(place, 0, copy);
    }, copies),
    missing: missing.filter((each) => !returned.includes(each)),
    vanished: vanished !== null && count > 0 ? { ...vanished, count } : null,
  };
}

/** The share files of a listing that are not this guardian's copies. */
export const listOtherFiles = (listed: Iterable<string>, own: readonly string[]): string[] =>
  [...listed].filter((name) => name.endsWith(SHARE_FILE_SUFFIX) && !own.includes(name)).slice(0, MAX_OTHER_FILES);

/**
 * Whether one of {@link listOtherFiles} is another guardian's. A download or a scheduled file has its guardian's number in its name.
 *
 * @param index - Null before the node is in a federation.
 */
export function isForeign(name: string, index: number | null): boolean {
  const share = /-epoch\d+-share(\d+)of\d+/.exec(name)?.[1];
  return share === undefined ? parseCopyName(name) !== null : Number(share) !== index;
}
