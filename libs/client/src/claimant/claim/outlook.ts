/** Says in one word what a claim can open. Screens, exit codes and a wallet's steps derive from it. */
import { isClosedStatus, type FederationSize } from '@wardkeep/protocol/internal';
import type { ClaimedWill } from '../wills/will-status.js';
import type { ClaimSummary } from './claim-summary.js';
import type { HeirsBackupStatus } from './heirs-status.js';
import type { QueriedClaim } from './query-claim.js';
import { believedCount, opensNow, type VersionStatus } from './readiness.js';

/**
 * - `ready`: a backup opens now.
 * - `waiting`: for guardians, other heirs or a date.
 * - `unmatched`: backups without a sentence exist under the name, and open only once guardians have matched them to this claim.
 * - `locked`: a backup would open, but its guesses are used up.
 * - `stopped`: nothing opens under this claim unless guardians sign something new.
 * - `lost`: too few guardians hold the backup intact.
 * - `not-found`: guardians have nothing under the claimed name.
 * - `finished`: all that it can reach has moved to this device.
 * - `unknown`: it depends on guardians who did not respond, or cannot act at present.
 */
export type ClaimOutlook =
  | 'ready'
  | 'waiting'
  | 'unmatched'
  | 'locked'
  | 'stopped'
  | 'lost'
  | 'not-found'
  | 'finished'
  | 'unknown';

interface Report extends Pick<
  ClaimSummary,
  'status' | 'heirs' | 'unavailable' | 'dispute' | 'unconfirmedNames' | 'hasUnmatched'
> {
  readonly backups: readonly {
    readonly backupId: string;
    readonly manifestId: string;
    readonly status: VersionStatus;
    readonly guessesLeft: number;
  }[];
  readonly wills?: readonly ClaimedWill[];
  readonly isListed: boolean;
}

type Responses = QueriedClaim['responses'];

/** @param resumable - manifest ids of the versions for which this device has a counted guess that was not wrong */
export function outlookOf(
  report: Report,
  responses: Responses,
  size: FederationSize,
  resumable: readonly string[] = [],
): ClaimOutlook {
  const { status, backups, wills = [], heirs, unavailable = [], dispute } = report;
  const isLifted = typeof dispute?.endsAt === 'number';
  if (!size.hasApprovalQuorum(responses.keys())) return 'unknown';
  if (isClosedStatus(status)) return status === 'vetoed' && isLifted ? 'waiting' : 'stopped';
  const open = backups.filter(opensNow);
  if (open.some(({ guessesLeft, manifestId }) => guessesLeft > 0 || resumable.includes(manifestId))) return 'ready';
  if (backups.some((each) => each.status === 'unknown')) return 'unknown';
  if (status === 'open' || isLifted || isAnyPending(report)) return 'waiting';
  if (report.hasUnmatched === true) return 'unmatched';

  // Guardians list nothing before the federation's delay, except a backup that needs a new claim.
  if (!report.isListed && unavailable.length === 0) return 'waiting';
  if (open.length > 0) return 'locked';
  if (isLeftToSilent(report, responses, size)) return 'unknown';
  if (unavailable.some(({ reason }) => reason === 'damaged' || reason === 'left-behind')) return 'lost';
  if (wills.length > 0 && backups.length === 0 && wills.every((will) => will.status === 'taken-over'))
    return 'finished';
  return [...backups, ...wills, ...(heirs ?? []), ...unavailable].length > 0 ? 'stopped' : 'not-found';
}

const ENDS_FOR_HEIRS = ['CLAIM_VETOED', 'CLAIM_EXPIRED', 'EXECUTOR_NOT_NAMED'];
const ENDS_FOR_WILLS = ['taken-over', 'vetoed', 'deleted', 'expired'];

function isAnyPending({ backups, wills = [], heirs, unconfirmedNames }: Report): boolean {
  const isPending = ({ missing, backupId, isDeclined }: HeirsBackupStatus): boolean =>
    missing === null
      ? backups.every((each) => each.backupId !== backupId)
      : isDeclined !== true && !ENDS_FOR_HEIRS.includes(missing);
  return (
    unconfirmedNames !== undefined ||
    backups.some(({ status }) => status === 'waiting') ||
    wills.some(({ status }) => !ENDS_FOR_WILLS.includes(status)) ||
    (heirs ?? []).some(isPending)
  );
}

/** Whether the silent guardians could be the missing holders of a backup that too few others offer intact. */
function isLeftToSilent({ backups, heirs }: Report, responses: Responses, size: FederationSize): boolean {
  const silent = size.guardians - responses.size;
  const unmatched = [...responses.values()].filter(({ hasUnmatched }) => hasUnmatched === true).length;
  if (unmatched > 0 && unmatched + silent >= believedCount(size)) return true;
  const known = new Set([...backups, ...(heirs ?? [])].map(({ backupId }) => backupId));
  const offers = [...responses.values()].flatMap((response) => [
    ...new Set<string>([
      ...response.backups
        .filter(({ hasDamagedParts, refusal }) => hasDamagedParts !== true && refusal !== 'PARTS_NOT_HELD')
        .map(({ manifest }) => manifest.body.header.backupId),
      ...(response.heirs?.backups ?? []).map(({ backupId }) => backupId),
    ]),
  ]);
  const holdersOf = (id: string): number => offers.filter((each) => each === id).length;
  return silent > 0 && offers.some((id) => !known.has(id) && holdersOf(id) + silent >= size.recoverThreshold);
}
