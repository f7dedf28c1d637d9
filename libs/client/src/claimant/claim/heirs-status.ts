/** Combines the guardians' reports on an inheritance claim. */
import {
  parseEnvelopeOf,
  verificationWords,
  type GuardianIndex,
  type HeirsBackup,
  type SealedConfig,
  parseGuardianIndex,
} from '@wardkeep/protocol/internal';
import { groupByAgreement, thresholdTime, median } from '../../core/index.js';
import type { VerifiedClaimResponse } from './claim-response.js';
import { disputeIn } from './dispute.js';

/** The release conditions of one backup under an inheritance claim. */
export interface HeirsBackupStatus extends Omit<HeirsBackup, 'committedAt'> {
  /** The median of the reported commit times, in milliseconds since 1970. */
  readonly committedAt: number;
}

/** An heir who joined the claim from another device. */
export interface JoinedHeir {
  /** The six verification words of the join. */
  readonly words: readonly string[];
  /** Milliseconds since 1970, by that device's clock. */
  readonly joinedAt: number;
}

/** Lists joins that at least t guardians report, so that Byzantine guardians cannot invent one. */
export function joinsIn(
  responses: ReadonlyMap<GuardianIndex, VerifiedClaimResponse>,
  { size }: Pick<SealedConfig, 'size'>,
): readonly JoinedHeir[] {
  const reports = [...responses].flatMap(([index, { heirs }]) =>
    (heirs?.joins ?? []).map((value) => ({ index, value })),
  );
  return groupByAgreement(reports, (text) => text)
    .filter(({ indexes }) => size.hasRecoverQuorum(indexes))
    .map(({ value }) => parseEnvelopeOf(value, 'join'))
    .map(({ id, body }) => ({ words: verificationWords(id), joinedAt: body.issuedAt }))
    .sort((a, b) => a.joinedAt - b.joinedAt);
}

/** Lists the positions of the claimed names that at least t guardians report as not searched. */
export function unconfirmedNamesIn(
  responses: ReadonlyMap<GuardianIndex, VerifiedClaimResponse>,
  { size }: Pick<SealedConfig, 'size'>,
): readonly number[] {
  const reports = [...responses].flatMap(([index, { heirs }]) =>
    (heirs?.unconfirmedNames ?? []).map((value) => ({ index, value })),
  );
  return groupByAgreement(reports, String)
    .filter(({ indexes }) => size.hasRecoverQuorum(indexes))
    .map(({ value }) => value)
    .sort((a, b) => a - b);
}

/**
 * Takes each backup's unmet condition from the largest group of guardians, and its date from the q-th earliest.
 *
 * @returns null unless a guardian reports on heirs
 */
export function heirsIn(
  responses: ReadonlyMap<GuardianIndex, VerifiedClaimResponse>,
  { size }: Pick<SealedConfig, 'size'>,
): readonly HeirsBackupStatus[] | null {
  const reports = [...responses].flatMap(([index, { heirs }]) => (heirs === undefined ? [] : [{ index, heirs }]));
  if (reports.length === 0) return null;
  const all = reports.flatMap(({ index, heirs }) => heirs.backups.map((value) => ({ index, value })));
  return groupByAgreement(all, ({ backupId }) => backupId)
    .filter(({ indexes }) => size.hasRecoverQuorum(indexes))
    .flatMap(({ value: { backupId }, values }) => {
      const views = [...values].map(([index, value]) => ({ index: parseGuardianIndex(index), value }));
      const [most] = groupByAgreement(views, ({ missing }) => missing ?? '');
      if (most === undefined) return [];
      const { missing, joined, together } = most.value;
      const dates = views.flatMap(({ value }) => value.at ?? []);
      const times = views.map(({ value }) => value.committedAt);
      const at = thresholdTime(dates, size.approvalThreshold);
      const declining = views.flatMap(({ index, value }) => (value.isDeclined === true ? index : []));
      const notes = {
        ...claimAgainIn(values, size),
        ...releaseToOtherIn(views, size),
        ...(missing === 'NOT_MATCHED' && size.hasRecoverQuorum(declining) && { isDeclined: true }),
        ...(missing === 'CLAIM_VETOED' && disputeIn(values.values(), size)),
      };
      return [{ backupId, committedAt: median(times), missing, at, joined, together, ...notes }];
    });
}

/** When another claim got the item, if t guardians say that one did. */
function releaseToOtherIn(
  views: readonly { readonly index: GuardianIndex; readonly value: HeirsBackup }[],
  size: SealedConfig['size'],
): Pick<HeirsBackup, 'releasedToOtherAt'> {
  const dated = views.flatMap(({ index, value: { releasedToOtherAt: at } }) =>
    at === undefined ? [] : [{ index, at }],
  );
  if (!size.hasRecoverQuorum(dated.map(({ index }) => index))) return {};
  return { releasedToOtherAt: median(dated.map(({ at }) => at)) };
}

const MINUTE_MS = 60_000;

/** The time from which q guardians accept a new claim, if t report one. Rounded up, because apps show no seconds. */
function claimAgainIn(
  views: ReadonlyMap<number, HeirsBackup>,
  size: SealedConfig['size'],
): Pick<HeirsBackup, 'claimAgainAt'> {
  const dated = [...views].flatMap(([index, { claimAgainAt: at }]) => (at === undefined ? [] : [{ index, at }]));
  const times = dated.map(({ at }) => at);
  const at = thresholdTime(times, size.approvalThreshold);
  if (at === null || !size.hasRecoverQuorum(dated.map(({ index }) => parseGuardianIndex(index)))) return {};
  return { claimAgainAt: Math.ceil(at / MINUTE_MS) * MINUTE_MS };
}
