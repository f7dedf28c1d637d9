/** Combines what guardians report about the wills under a recovery. */
import {
  backupIdField,
  parseGuardianIndex,
  WILL_STATUSES,
  type BackupId,
  type ClaimQueryResponse,
  type GuardianIndex,
  type SealedConfig,
  type WillStatus,
} from '@wardkeep/protocol/internal';
import { groupByAgreement, median, thresholdTime, type Dispute } from '../../core/index.js';
import { disputeIn } from '../claim/dispute.js';

/** An item that only heirs can open. A recovery takes it over unopened. Times are milliseconds since 1970. */
export interface ClaimedWill {
  readonly backupId: BackupId;
  /** Its newest version. */
  readonly manifestId: string;
  readonly committedAt: number;
  /**
   * `needs-backup`: its wait starts once this claim has taken over a backup of the same owner key.
   *
   * `needs-meeting`: no backup proves it hers, so guardians must meet her again and match it. It may be a stranger's.
   *
   * `needs-approvals`: it asks for `approvalsNeeded` approvals.
   *
   * `waiting`, until `readyAt`; then `ready`, and `taken-over`.
   *
   * `vetoed`, `deleted`: by the former key. Either stands unless guardians override that key.
   *
   * `expired`: it needs a new claim.
   *
   * `unsupported`: guardians cannot move it until someone upgrades, or report a stage that this client does not know.
   */
  readonly status: WillStatus;
  /** Set if it is `vetoed` only by a key that is reported stolen. */
  readonly dispute?: Dispute;
  readonly readyAt: number | null;
  readonly approvalsNeeded: number;
  /**
   * When the former key deleted it, if an override has voided that. The deletion may still be her own, so the will stays `ready`
   * until she asks for `restoreDeletedWill`.
   */
  readonly voidDeletedAt?: number;
}

export type WillResponses = ReadonlyMap<GuardianIndex, Pick<ClaimQueryResponse, 'wills'>>;

export const willReportsIn = (responses: WillResponses) =>
  [...responses].flatMap(([index, { wills = [] }]) => wills.map((value) => ({ index, value })));

/** Lists the wills that at least t guardians report, newest first, each at the stage that q of them have reached. */
export function willsIn(responses: WillResponses, { size }: Pick<SealedConfig, 'size'>): ClaimedWill[] {
  return groupByAgreement(willReportsIn(responses), ({ backupId, manifestId }) => `${backupId}/${manifestId}`)
    .filter(({ indexes }) => size.hasRecoverQuorum(indexes.map(parseGuardianIndex)))
    .map(({ value: { backupId, manifestId }, values }): ClaimedWill => {
      const views = [...values.values()];
      const needed = Math.min(size.approvalThreshold, views.length);
      const ranked = WILL_STATUSES.flatMap((known) => views.filter(({ status }) => status === known).map(() => known));
      const deletions = views.flatMap(({ voidDeletedAt }) => voidDeletedAt ?? []);
      return {
        backupId: backupIdField.parse(backupId),
        manifestId,
        committedAt: median(views.map(({ committedAt }) => committedAt)),
        // A later release may report a stage that this one does not know.
        status: ranked[needed - 1] ?? 'unsupported',
        ...disputeIn(views, size),
        readyAt: thresholdTime(
          views.map(({ readyAt }) => readyAt),
          needed,
        ),
        approvalsNeeded: median(views.map(({ approvalsNeeded }) => approvalsNeeded)),
        ...(deletions.length >= size.recoverThreshold && { voidDeletedAt: median(deletions) }),
      };
    })
    .sort((a, b) => b.committedAt - a.committedAt || (a.backupId < b.backupId ? -1 : 1));
}

/** Whether only the owner's word is missing for a take-over. */
export const awaitsConsent = ({ status, voidDeletedAt }: ClaimedWill): boolean =>
  status === 'ready' && voidDeletedAt !== undefined;
