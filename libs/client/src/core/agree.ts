/** Combines the reports of several guardians, some of which may be Byzantine. */

interface GuardianReport<T, I extends number = number> {
  readonly index: I;
  readonly value: T;
}

/** Guardians that reported the same value. */
interface AgreementGroup<T, I extends number = number> {
  readonly key: string;
  /** The first guardian's value. */
  readonly value: T;
  /** Distinct guardian indexes, ascending. */
  readonly indexes: readonly I[];
  /** Each guardian's own value. */
  readonly values: ReadonlyMap<number, T>;
}

/**
 * Groups guardians by the value that they reported. A repeated report counts once. A guardian that reports two values
 * is in two groups, so compare group sizes only with thresholds that tolerate Byzantine guardians.
 *
 * @param keyOf - returns equal keys for values that agree
 * @returns the groups, largest first; ties are ordered by key
 */
export function groupByAgreement<T, I extends number = number>(
  reports: Iterable<GuardianReport<T, I>>,
  keyOf: (value: T) => string,
): readonly AgreementGroup<T, I>[] {
  const groups = new Map<string, Map<I, T>>();
  for (const { index, value } of reports) {
    const key = keyOf(value);
    const group = groups.get(key) ?? new Map<I, T>();
    if (!group.has(index)) group.set(index, value);
    groups.set(key, group);
  }
  return [...groups]
    .flatMap(([key, values]) => {
      const indexes = [...values.keys()].sort((a, b) => a - b);
      return [...values.values()].slice(0, 1).map((value) => ({ key, value, indexes, values }));
    })
    .sort((a, b) => b.indexes.length - a.indexes.length || (a.key < b.key ? -1 : 1));
}

/** The time by which `count` guardians (or all, if fewer) have reached their own time; null if too few report one. */
export function thresholdTime(times: readonly (number | null)[], count: number): number | null {
  const sorted = times.filter((time) => time !== null).sort((a, b) => a - b);
  return sorted[Math.min(count, times.length) - 1] ?? null;
}

/** The upper median, which a minority of Byzantine guardians cannot move outside the honest values. 0 for an empty list. */
export function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0;
}
