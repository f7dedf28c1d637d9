/** Finds the questions that the rules on theft leave to guardians (docs/operations/stolen-phone.md). Times are milliseconds since 1970. */
import {
  adoptableOverrides,
  type ClaimedVersion,
  type ClaimOverride,
  type ClaimRecord,
  compareTimes,
  covers,
  EARLIEST_ZONE_MS,
  findLastDay,
  isStanding,
  type KeyOverride,
  latest,
  type OwnerAct,
  policiesInEffect,
  type SeenItem,
  unsettledPolicies,
  voidFrom,
} from '@wardkeep/protocol/internal';
import type { CaseTask, KeyQuestionKind } from './case-task.js';

/** One question about one owner key. */
export interface KeyQuestion {
  readonly kind: KeyQuestionKind;
  readonly ownerKey: string;
  readonly backupIds: readonly string[];
  /** The date of the report, or the start of the day of death. */
  readonly since: number | null;
  /** The claim that holds the report; null for a late change. */
  readonly claimId: string | null;
  /** Whether guardians are advised to sign the report's date for these heirs. */
  readonly proposesAdoption: boolean;
  /** Changes if the question must be asked again, although a guardian has answered it. */
  readonly occasion: string;
}

type Item = Pick<ClaimedVersion, 'record' | 'vetoedBy' | 'isDisputed' | 'overriddenAt'>;
type Claim = Pick<ClaimRecord, 'claimId' | 'kind' | 'ballots'>;

const changesOf = (record: SeenItem): OwnerAct[] => [...policiesInEffect(record), ...record.deletions];

/** The acts that no permission of this claim voids, now or after its delay. */
const unanswered = (record: SeenItem, acts: readonly OwnerAct[]): OwnerAct[] =>
  acts.filter(({ by, notBefore }) => voidFrom(record, by, notBefore) === null);

const coversAny = (report: KeyOverride, acts: readonly OwnerAct[]): boolean =>
  acts.some(({ by, receivedAt }) => covers(report, by, receivedAt));

function questionOn(kind: KeyQuestionKind, backupId: string, report: KeyOverride): KeyQuestion {
  const { ownerKey, since, claimId } = report;
  return { kind, ownerKey, since, claimId, backupIds: [backupId], proposesAdoption: false, occasion: String(since) };
}

/** An impostor can get a report signed, but cannot open a backup. Only a report whose recovery did is therefore proposed. */
function disputesOn(item: Item, claim: Claim, opened: ReadonlySet<string | null>): KeyQuestion[] {
  const { record, vetoedBy, isDisputed, overriddenAt } = item;
  const deletions = record.deletions.filter(({ by }) => by === record.ownerKey);
  const acts = unanswered(record, [...unsettledPolicies(record), ...deletions]);
  const stopping = isDisputed && overriddenAt === null ? vetoedBy : [];
  const adoptable = claim.kind === 'inheritance' ? adoptableOverrides(record.reports) : [];
  return record.reports
    .filter((report) => isStanding(report) && (coversAny(report, acts) || stopping.includes(report.ownerKey)))
    .map((report) => ({
      ...questionOn('dispute', record.backupId, report),
      proposesAdoption: adoptable.includes(report) && opened.has(report.claimId),
    }));
}

/** She may be alive, the date may be wrong, a wallet may have updated itself, or someone may have her phone. */
function lateChangesOn({ record }: Item, lastDay: number | null): KeyQuestion[] {
  if (lastDay === null) return [];
  const late = unanswered(record, changesOf(record)).filter(
    ({ receivedAt }) => receivedAt > lastDay - EARLIEST_ZONE_MS,
  );
  return [...new Set(late.map(({ by }) => by))].map((ownerKey) => ({
    ...{ kind: 'late-change', ownerKey, since: lastDay, claimId: null, proposesAdoption: false },
    backupIds: [record.backupId],
    occasion: String(latest(...late.map(({ issuedAt }) => issuedAt))),
  }));
}

/** A report never stops an item under another name, because that may be a spouse's. Guardians find out whose it is. */
function otherNamesOn({ record }: Item, elsewhere: readonly KeyOverride[]): KeyQuestion[] {
  const acts = unanswered(record, changesOf(record));
  return elsewhere
    .filter((report) => isStanding(report) && coversAny(report, acts))
    .filter((report) => record.reports.every(({ claimId }) => claimId !== report.claimId))
    .map((report) => questionOn('other-name', record.backupId, report));
}

/**
 * The questions of a live claim that q guardians have approved.
 *
 * @param items - its versions and wills
 * @param elsewhere - the reports, under any name, on the keys that have signed for those items
 */
export function questionsOnItems(
  claim: Claim,
  items: readonly Item[],
  elsewhere: readonly KeyOverride[],
): KeyQuestion[] {
  const takeOvers = items.flatMap(({ record }) => record.takeOvers).filter(({ isUnopened }) => isUnopened !== true);
  const opened = new Set(takeOvers.map(({ claimId }) => claimId));
  const lastDay = findLastDay(claim);
  return mergeQuestions(
    items.flatMap((item) => [
      ...disputesOn(item, claim, opened),
      ...lateChangesOn(item, lastDay),
      ...otherNamesOn(item, elsewhere),
    ]),
  );
}

/** The questions of a claim that has ended without opening anything. Its claimant may have been an impostor. */
export const questionsOnUnusedReports = (overrides: readonly ClaimOverride[]): KeyQuestion[] =>
  mergeQuestions(
    overrides
      .filter(isStanding)
      // Only guardians can still move its date, so a new date is no reason to ask them again.
      .map((report) => ({ ...questionOn('unused-report', report.backupId, report), occasion: '' })),
  );

/** One question of each kind for each key: the one that proposes a date, or else the one with the earliest. */
function mergeQuestions(all: readonly KeyQuestion[]): KeyQuestion[] {
  const ranked = all.toSorted(
    (a, b) => Number(b.proposesAdoption) - Number(a.proposesAdoption) || compareTimes(a.since, b.since),
  );
  return ranked.flatMap((first) => {
    const same = ranked.filter(({ kind, ownerKey }) => kind === first.kind && ownerKey === first.ownerKey);
    if (same[0] !== first) return [];
    const backupIds = [...new Set(same.flatMap((each) => each.backupIds))].sort();
    return { ...first, backupIds, occasion: [...new Set(same.map(({ occasion }) => occasion))].sort().join() };
  });
}

export const taskOfQuestion = ({ kind, ownerKey, backupIds, occasion }: KeyQuestion): CaseTask => ({
  kind: 'question',
  question: kind,
  backupIds,
  occasion: [kind, ownerKey, occasion].join('/'),
});
