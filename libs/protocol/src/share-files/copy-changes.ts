/** The changes to a guardian's copies that its operators and peers are told about. */

/** `setup`: a new sheet and a new storage at once. `login`: other credentials for the same storage. */
export const COPY_CHANGES = ['setup', 'sheet', 'storage', 'login', 'stop'] as const;
export type CopyChange = (typeof COPY_CHANGES)[number];

export interface DatedCopyChange {
  /** `other` if the report does not say what changed, or names a kind that this release does not know. */
  readonly kind: CopyChange | 'other';
  /** In milliseconds since 1970. */
  readonly at: number;
}

interface ReportedChanges {
  readonly changedAt: number | null;
  readonly changes?: readonly { readonly kind: string; readonly at: number }[] | undefined;
}

/** The last change of each kind in a guardian's report, in the order in which they happened. */
export function listCopyChanges({ changedAt, changes = [] }: ReportedChanges): DatedCopyChange[] {
  const named = changes.map(({ kind, at }): DatedCopyChange => ({
    kind: COPY_CHANGES.find((each) => each === kind) ?? 'other',
    at,
  }));
  const isNamed = changedAt === null || named.some(({ at }) => at === changedAt);
  return isNamed ? named : [{ kind: 'other', at: changedAt }, ...named];
}

/**
 * The changes that follow the one seen last, so that stopping copies cannot hide a new sheet from a minute before.
 * If the guardian's clock was set back, its last change counts although its time is earlier.
 */
export function listChangesSince(changes: readonly DatedCopyChange[], seenAt: number): DatedCopyChange[] {
  const seen = changes.findLastIndex(({ at }) => at === seenAt);
  if (seen >= 0) return changes.slice(seen + 1);
  return changes.filter((change) => change.at > seenAt || change === changes.at(-1));
}
