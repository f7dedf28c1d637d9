/** Shows a guardian whom an override's date makes the heir, and whom it removes. Times are milliseconds since 1970. */
import { effectOfDate } from './override-date.js';

/** An act that may have set an item's conditions. A null name is one that this node cannot read. */
interface Naming {
  readonly backupId: string;
  readonly at: number;
  readonly conditions: { readonly named: readonly (string | null)[] } | null;
}

export interface HeirsAtDate {
  readonly backupId: string;
  /** The people named by the last conditions that stand; empty if those name nobody. */
  readonly heirs: readonly (string | null)[];
  /** The other people whom the key has named since. If the owner chose one of them herself, the date is too early. */
  readonly removed: readonly (string | null)[];
}

/**
 * Lists the items on which a date voids conditions.
 *
 * @param history - `acts` are those of the key in question, and `otherKeys` the conditions that other keys have set
 */
export function heirsAtDate(
  history: {
    readonly acts: readonly (Naming & { readonly notBefore: number; readonly notAfter: number })[];
    readonly otherKeys?: readonly Naming[] | undefined;
  },
  since: number | null,
): HeirsAtDate[] {
  const namings = history.acts.filter(({ conditions }) => conditions !== null);
  const voided = namings.filter((act) => effectOfDate(act, since) === 'void');
  const standing = [...namings.filter((act) => !voided.includes(act)), ...(history.otherKeys ?? [])];
  return [...new Set(voided.map(({ backupId }) => backupId))].map((backupId) => {
    const onItem = (acts: readonly Naming[]) =>
      acts.filter((act) => act.backupId === backupId).sort((a, b) => a.at - b.at);
    const last = onItem(standing).at(-1);
    const heirs = last?.conditions?.named ?? [];
    const later = onItem(voided).filter(({ at }) => last === undefined || at > last.at);
    const named = new Set(later.flatMap(({ conditions }) => conditions?.named ?? []));
    return { backupId, heirs, removed: [...named].filter((name) => name === null || !heirs.includes(name)) };
  });
}
