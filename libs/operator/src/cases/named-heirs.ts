/** Shows a guardian what an override's date does to heirs. Times are milliseconds since 1970. */
import { effectOfDate } from './override-date.js';

/** An act that may have set an item's conditions. A null name is one that this node cannot read. */
interface Naming {
  readonly backupId: string;
  readonly at: number;
  readonly kind?: string;
  readonly conditions: { readonly named: readonly (string | null)[] } | null;
}

export interface HeirsAtDate {
  readonly backupId: string;
  /** The people named by the last conditions that stand; empty if those name nobody. */
  readonly heirs: readonly (string | null)[];
  /** The other people whom the key has named since. If the owner chose one of them herself, the date is too early. */
  readonly removed: readonly (string | null)[];
  /** Those of `heirs` whom the key has struck out since. If the owner did that herself, the date is too early. */
  readonly restored: readonly (string | null)[];
  /** Whether the date brings back an item that the key has deleted. */
  readonly undoesDeletion: boolean;
}

/**
 * Lists the items on which a date voids conditions or a deletion. It shows the result together with the case's dates for
 * other keys: after two thefts, each date alone can look harmless while both bring a former heir back.
 *
 * @param history - `acts` are those of the key in question, and `otherKeys` the conditions that other keys have set
 */
export function heirsAtDate(
  history: {
    readonly acts: readonly (Naming & { readonly notBefore: number; readonly notAfter: number })[];
    readonly otherKeys: readonly (Naming & { readonly isVoid?: boolean | undefined })[];
  },
  since: number | null,
): HeirsAtDate[] {
  const { acts, otherKeys } = history;
  const own = acts.filter((act) => effectOfDate(act, since) === 'void');
  const voided: Naming[] = [...own, ...otherKeys.filter(({ isVoid }) => isVoid === true)];
  const standing = [...acts, ...otherKeys].filter((act) => !voided.includes(act));
  const changes = own.filter(({ kind, conditions }) => kind === 'deletion' || conditions !== null);
  return [...new Set(changes.map(({ backupId }) => backupId))].map((backupId) => {
    const namingsIn = (some: readonly Naming[]) =>
      some.filter((act) => act.backupId === backupId && act.conditions !== null).sort((a, b) => a.at - b.at);
    // An item that was enrolled after the date still opens, under the conditions that it was enrolled with.
    const last = namingsIn(standing).at(-1) ?? namingsIn(voided)[0];
    const heirs = last?.conditions?.named ?? [];
    const later = namingsIn(voided)
      .filter(({ at }) => last === undefined || at > last.at)
      .map(({ conditions }) => conditions?.named ?? []);
    return {
      backupId,
      heirs,
      removed: [...new Set(later.flat())].filter((name) => name === null || !heirs.includes(name)),
      restored: heirs.filter((name) => later.some((named) => !named.includes(name))),
      undoesDeletion: changes.some((act) => act.backupId === backupId && act.kind === 'deletion'),
    };
  });
}
