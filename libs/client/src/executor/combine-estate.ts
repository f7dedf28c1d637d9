/**
 * Combines the guardians' records of an estate. A fact needs t guardians, and so does its absence: whatever has neither is
 * reported as unknown (docs/protocol/estate.md).
 */
import {
  type EstateItem,
  type EstateRecord,
  type EstateRelease,
  type GuardianIndex,
  parseGuardianIndex,
  type SealedConfig,
} from '@wardkeep/protocol/internal';
import { groupByAgreement, median } from '../core/index.js';

type Size = SealedConfig['size'];
/** By guardian index. */
type Views<T> = ReadonlyMap<number, T>;

const asJson = (value: unknown): string => JSON.stringify(value);

const whose = <T>(views: Views<T>, holds: (view: T) => boolean): GuardianIndex[] =>
  [...views].flatMap(([index, view]) => (holds(view) ? parseGuardianIndex(index) : []));

/** The value that t guardians give, if there is one. */
function agreedValue<T, V>(views: Views<T>, size: Size, valueOf: (view: T) => V): V | undefined {
  const reports = [...views].map(([index, view]) => ({ index: parseGuardianIndex(index), value: valueOf(view) }));
  return groupByAgreement(reports, asJson).find(({ indexes }) => size.hasRecoverQuorum(indexes))?.value;
}

/** The entries that t guardians list, and whether t guardians deny each of the others and call their own list whole. */
function agreedEntries<T, E>(
  views: Views<T>,
  size: Size,
  list: { entriesOf(view: T): readonly E[]; mayLack(view: T): boolean; keyOf(entry: E): string },
) {
  const reports = [...views].flatMap(([index, view]) =>
    list.entriesOf(view).map((value) => ({ index: parseGuardianIndex(index), value })),
  );
  const groups = groupByAgreement(reports, (entry) => list.keyOf(entry));
  const whole = whose(views, (view) => !list.mayLack(view));
  const isAgreed = ({ indexes }: (typeof groups)[number]): boolean => size.hasRecoverQuorum(indexes);
  const isDenied = ({ values }: (typeof groups)[number]): boolean =>
    size.hasRecoverQuorum(whole.filter((index) => !values.has(index)));
  return {
    agreed: groups.filter(isAgreed),
    mayLack: !size.hasRecoverQuorum(whole) || groups.some((group) => !isAgreed(group) && !isDenied(group)),
  };
}

/** @param records - of at least t current guardians */
export function combineEstate(records: Views<EstateRecord>, config: SealedConfig): Omit<EstateRecord, 'words'> {
  const { size } = config;
  const entries = <E>(entriesOf: (record: EstateRecord) => readonly E[], keyOf: (entry: E) => string = asJson) =>
    agreedEntries(records, size, { entriesOf, keyOf, mayLack: ({ mayLackEntries }) => mayLackEntries });
  const evidence = entries((record) => record.evidence);
  const votes = entries((record) => record.votes);
  const items = entries(
    (record) => record.items,
    ({ backupId }) => backupId,
  );
  const inOrder = <E extends { at: number; guardian: number }>(groups: readonly { readonly value: E }[]): E[] =>
    groups.map(({ value }) => value).sort((a, b) => a.at - b.at || a.guardian - b.guardian);
  return {
    asOf: median([...records.values()].map(({ asOf }) => asOf)),
    reportedBy: config.guardians.filter(({ index }) => records.has(index)).map(({ name }) => name),
    federation: config.name,
    status: agreedValue(records, size, ({ status }) => status) ?? 'unknown',
    deceased: agreedValue(records, size, ({ deceased }) => deceased) ?? [],
    claimant: agreedValue(records, size, ({ claimant }) => claimant) ?? null,
    diedOn: agreedValue(records, size, ({ diedOn }) => diedOn) ?? null,
    evidence: inOrder(evidence.agreed),
    votes: inOrder(votes.agreed),
    items: items.agreed
      .map(({ value, values }) => combineItem(value.backupId, values, config))
      .sort((a, b) => a.committedAt - b.committedAt),
    mayLackEntries: evidence.mayLack || votes.mayLack || items.mayLack,
  };
}

function combineItem(backupId: string, views: Views<EstateItem>, config: SealedConfig): EstateItem {
  const releases = agreedEntries(views, config.size, {
    entriesOf: (item) => item.releases,
    mayLack: (item) => item.mayLackReleases,
    keyOf: ({ id, claim }) => `${id}/${claim}`,
  });
  return {
    backupId,
    committedAt: median([...views.values()].map(({ committedAt }) => committedAt)),
    ...combineState(views, config.size),
    releases: releases.agreed
      .map(({ value, values }) => combineRelease(value, values, config))
      .sort((a, b) => a.at - b.at),
    mayLackReleases: releases.mayLack,
  };
}

/** An item opens once q guardians agree, so `ready` and its date need q. Any other state needs t. */
function combineState(views: Views<EstateItem>, size: Size): Pick<EstateItem, 'state' | 'opensAt'> {
  const having = (...states: EstateItem['state'][]) => whose(views, ({ state }) => states.includes(state));
  if (size.hasApprovalQuorum(having('ready'))) return { state: 'ready', opensAt: null };
  if (size.hasApprovalQuorum(having('ready', 'waiting'))) {
    const ends = [...views.values()].flatMap(({ state, opensAt }) => (state === 'waiting' ? (opensAt ?? []) : []));
    return { state: 'waiting', opensAt: size.quorumReachedAt([...having('ready').map(() => 0), ...ends]) };
  }
  const state = agreedValue(views, size, (view) => view.state) ?? 'unknown';
  return { state: state === 'ready' ? 'unknown' : state, opensAt: null };
}

/** A guardian is believed about its own part, which it knows before its peers do. */
function combineRelease(
  { id, claim }: EstateRelease,
  views: Views<EstateRelease>,
  { size, guardians }: SealedConfig,
): EstateRelease {
  const admitting = guardians.filter(({ index }) => views.get(index)?.by.some(({ guardian }) => guardian === index));
  const { agreed } = agreedEntries(views, size, {
    entriesOf: ({ by }: EstateRelease) => by,
    mayLack: () => false,
    keyOf: ({ guardian, name }) => `${String(guardian)}/${name}`,
  });
  const signers = [
    ...admitting.map(({ index, name }) => ({ guardian: index, name })),
    ...agreed.map(({ value }) => value),
  ];
  return {
    id,
    claim,
    to: agreedValue(views, size, ({ to }) => to) ?? null,
    at: median([...views.values()].map(({ at }) => at)),
    by: [...new Map(signers.map((each) => [each.guardian, each])).values()].sort((a, b) => a.guardian - b.guardian),
    isComplete:
      size.hasRecoverQuorum(admitting.map(({ index }) => parseGuardianIndex(index))) ||
      size.hasRecoverQuorum(whose(views, ({ isComplete }) => isComplete)),
    isEarlierVersion: agreedValue(views, size, ({ isEarlierVersion }) => isEarlierVersion) ?? false,
  };
}
