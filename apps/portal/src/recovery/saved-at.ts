/** Before an item is opened, only the time at which it was saved tells it from the others. */

interface Saved {
  readonly backupId: string;
  /** Missing for an item as a whole. */
  readonly backupVersion?: number;
  readonly committedAt: number;
}

interface Listed {
  readonly backups: readonly Saved[];
  readonly items?: readonly Saved[] | undefined;
  readonly wills?: readonly Saved[] | undefined;
}

/**
 * Returns a function that writes when one of a claim's items was saved. Those of the same minute are numbered, oldest
 * first, and alike in every list.
 */
export function savedAtIn({ backups, items = [], wills = [] }: Listed, write: (ms: number) => string) {
  const unlisted = [...items, ...wills].filter((item) => backups.every(({ backupId }) => backupId !== item.backupId));
  const all = [...backups, ...unlisted].sort(
    (a, b) => a.committedAt - b.committedAt || Number(a.backupId > b.backupId) - Number(a.backupId < b.backupId),
  );
  return ({ backupId, backupVersion, committedAt }: Saved): string => {
    const when = write(committedAt);
    const alike = all.filter((each) => write(each.committedAt) === when);
    const place = alike.findLastIndex(
      (each) => each.backupId === backupId && (backupVersion === undefined || each.backupVersion === backupVersion),
    );
    return alike.length < 2 || place < 0 ? when : `${when} (${String(place + 1)})`;
  };
}

export type SavedAt = ReturnType<typeof savedAtIn>;
