/** Tells from a check-up which claims an owner can still veto, and which have opened her backups. */
import {
  isClosedStatus,
  verificationWords,
  type FederationSize,
  type AwaitedGuardians,
} from '@wardkeep/protocol/internal';
import type { DeviceOverview } from '../device/views.js';
import type { CheckUpResult } from '../owner/health/result.js';

/** A claim that may still open some of the owner's backups. */
export interface LiveClaim {
  readonly claimId: string;
  /** Veto each, because they may belong to unrelated keys. */
  readonly backupIds: readonly string[];
  /** Whether it has already opened a backup. */
  readonly hasOpened: boolean;
  /** Whether it can reach an item that a former device holds. */
  readonly hasOtherItem: boolean;
  readonly kind: CheckUpResult['claims'][number]['kind'];
  readonly words: readonly string[];
  readonly openedAt: number;
  readonly approvals: number;
  /** The earliest release, in milliseconds since 1970; null while approvals are missing. */
  readonly releasableAt: number | null;
  /** Present if no date is known, as in `claimStatus`. Show none, and urge a veto now: the release may follow at any time. */
  readonly awaitedGuardians?: AwaitedGuardians;
  /** Set if `releasableAt` moves on until a warning reaches the owner. Show the least time that is left, and no date. */
  readonly isDateMoving?: true;
  /** Whether this device opened the claim. */
  readonly isOwn: boolean;
}

type Size = Pick<FederationSize, 'recoverThreshold'>;

/** `status` is that of the claim, or of this backup within the claim. */
const isOver = (status: string): boolean => isClosedStatus(status) || status === 'released';

type Reported = CheckUpResult['claims'][number];

/** Recovery takes t guardians, and one of any t is honest. */
export const isReleased = ({ reports }: Reported, { recoverThreshold }: Size): boolean =>
  [...reports.values()].filter(({ status }) => status === 'released').length >= recoverThreshold;

/** The reports about everything that a veto through this backup would still protect. */
function liveReports(item: Reported, size: Size) {
  const reports = [...item.reports.values()];
  const others = reports.flatMap((each) =>
    each.otherItem ? [{ ...each, isDateMoving: false, ...each.otherItem, isForOtherItem: true }] : [],
  );
  return [...(isReleased(item, size) ? [] : reports), ...others].filter(({ status }) => !isOver(status));
}

/**
 * Claims that a veto can still stop, each once, other devices' first. Omits claims that this device has recovered, and
 * released backups, although surplus guardians may still report them as open.
 *
 * @param opened - claims opened on this device
 */
export function liveClaims(
  claims: CheckUpResult['claims'],
  opened: DeviceOverview['claims'],
  size: Size,
): readonly LiveClaim[] {
  const own = new Set<string>(opened.map(({ claimId }) => claimId));
  const recovered = new Set<string>(opened.filter(isRecovered).map(({ claimId }) => claimId));
  return [...new Map(claims.map(({ claimId, kind }) => [claimId, kind]))]
    .flatMap(([claimId, kind]): LiveClaim[] => {
      const items = claims.filter((each) => each.claimId === claimId);
      const waiting = items.filter((each) => liveReports(each, size).length > 0);
      // A guardian that reports fewer approvals may just be behind.
      const reports = waiting.flatMap((each) => liveReports(each, size)).sort((a, b) => b.approvals - a.approvals);
      const [most] = reports;
      if (most === undefined || recovered.has(claimId)) return [];
      const times = reports.flatMap(({ releasableAt }) => releasableAt ?? []);
      const releasableAt = times.length === 0 ? null : Math.min(...times);
      const isDateMoving = reports.some((each) => each.releasableAt === releasableAt && each.isDateMoving === true);
      const [awaitedGuardians] = releasableAt === null ? [] : waiting.flatMap((each) => each.awaitedGuardians ?? []);
      const claim = {
        claimId,
        kind,
        openedAt: most.openedAt,
        approvals: most.approvals,
        backupIds: waiting.map(({ backupId }) => backupId),
        hasOpened: items.some((each) => isReleased(each, size)),
        hasOtherItem: reports.some(({ isForOtherItem }) => isForOtherItem === true),
        words: verificationWords(claimId),
        releasableAt,
        ...(awaitedGuardians && { awaitedGuardians }),
        ...(isDateMoving && { isDateMoving }),
        isOwn: own.has(claimId),
      };
      return [claim];
    })
    .sort((a, b) => Number(a.isOwn) - Number(b.isOwn) || b.openedAt - a.openedAt);
}

/** The recoveries from elsewhere that have opened everything within their reach. A veto still stops their take-over. */
export function finishedElsewhere(claims: CheckUpResult['claims'], device: DeviceOverview, size: Size): Reported[] {
  const live = liveClaims(claims, device.claims, size).map(({ claimId }) => claimId);
  return claims
    .filter((each) => each.kind === 'recovery' && isReleased(each, size) && !live.includes(each.claimId))
    .filter((each) => device.claims.every(({ claimId }) => claimId !== each.claimId));
}

const isRecovered = ({ guesses }: DeviceOverview['claims'][number]): boolean =>
  guesses.some(({ status }) => status === 'right');
