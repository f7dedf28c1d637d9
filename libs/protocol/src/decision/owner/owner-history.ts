/** The history of an owner's other items, for guardians that lack them (docs/protocol/owner.md). */
import * as z from 'zod';
import type { FederationSize, GuardianIndex } from '../../membership/federation-size.js';
import { timestampField } from '../../statements/fields.js';

/** Maximum length of each list in a report. */
const MAX_HISTORY_ENTRIES = 128;

const id = z.string().max(64);
/** A take-over of one item: a claim replaced the owner key `from` with `to`. */
const keyChange = z.object({ backupId: id, claimId: id, from: id, to: id });
export type KeyChange = z.infer<typeof keyChange>;
/** The last statement of an owner key about one item. */
const lastSign = z.object({ backupId: id, by: id, at: timestampField });
type LastSign = z.infer<typeof lastSign>;

export const ownerHistory = z.object({
  keyChanges: z.array(keyChange).max(MAX_HISTORY_ENTRIES),
  lastSigns: z.array(lastSign).max(MAX_HISTORY_ENTRIES),
  /** Ids of the items that she has renewed under another name. */
  renamed: z.array(id).max(MAX_HISTORY_ENTRIES),
});
export type OwnerHistory = z.infer<typeof ownerHistory>;

const textOf = ({ backupId, claimId, from, to }: KeyChange): string => JSON.stringify([backupId, claimId, from, to]);
const signerOf = ({ backupId, by }: LastSign): string => JSON.stringify([backupId, by]);

/** Reports omit an empty history, which is the usual one. */
export const unlessEmpty = (history: OwnerHistory): { history?: OwnerHistory } =>
  Object.values(history).every(({ length }) => length === 0) ? {} : { history };

/** Every key change and item once, and the latest signs. The order is fixed, so that guardians truncate alike. */
export function joinHistories(histories: readonly OwnerHistory[]): OwnerHistory {
  const signs = histories.flatMap(({ lastSigns }) => lastSigns).sort((a, b) => a.at - b.at);
  const changes = histories.flatMap(({ keyChanges }) => keyChanges);
  const ids = histories.flatMap(({ renamed }) => renamed);
  return {
    keyChanges: lastOfEach(changes, textOf).slice(0, MAX_HISTORY_ENTRIES),
    lastSigns: lastOfEach(signs, signerOf)
      .sort((a, b) => b.at - a.at)
      .slice(0, MAX_HISTORY_ENTRIES),
    renamed: lastOfEach(ids, (each) => each).slice(0, MAX_HISTORY_ENTRIES),
  };
}

function lastOfEach<T>(entries: readonly T[], keyOf: (entry: T) => string): T[] {
  const sorted = [...new Map(entries.map((entry) => [keyOf(entry), entry]))].sort(([a], [b]) => (a < b ? -1 : 1));
  return sorted.map(([, entry]) => entry);
}

/** The key changes and items that t witnesses report, and for each key and item the latest time that t of them reach. */
export function corroboratedHistory(
  witnesses: readonly { readonly index: GuardianIndex; readonly history?: OwnerHistory | undefined }[],
  size: FederationSize,
): OwnerHistory {
  const reports = witnesses.flatMap(({ index, history }) => {
    if (history === undefined) return [];
    const times = new Map(history.lastSigns.map((sign) => [signerOf(sign), sign.at]));
    return [{ index, times, texts: new Set(history.keyChanges.map(textOf)), ...history }];
  });
  const isCorroborated = (agrees: (report: (typeof reports)[number]) => boolean): boolean =>
    size.hasRecoverQuorum(reports.filter(agrees).map(({ index }) => index));
  return joinHistories(
    reports.map(({ keyChanges, lastSigns, renamed }) => ({
      renamed: renamed.filter((each) => isCorroborated((other) => other.renamed.includes(each))),
      keyChanges: keyChanges.filter((change) => isCorroborated(({ texts }) => texts.has(textOf(change)))),
      lastSigns: lastSigns.filter((sign) =>
        isCorroborated(({ times }) => {
          const reportedAt = times.get(signerOf(sign));
          return reportedAt !== undefined && reportedAt >= sign.at;
        }),
      ),
    })),
  );
}
