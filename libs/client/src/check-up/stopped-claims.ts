/** Tells from the device's vetoes and a check-up which claims the owner has stopped. */
import type { FederationSize } from '@wardkeep/protocol/internal';
import type { CheckUpResult, ReportedClaim } from '../owner/health/result.js';
import type { DoneVeto } from '../owner/veto.js';
import { liveClaims } from './seen-claims.js';

/** A claim that this device has lately vetoed, and that can open nothing more. */
export interface StoppedClaim {
  readonly claimId: string;
  /** Null if guardians do not list it, as once it could reach only items that a former device holds. */
  readonly kind: ReportedClaim['kind'] | null;
}

/** Whether one guardian's reports let the claim go on for one of these items. */
function isLiveAt(index: number, items: readonly ReportedClaim[]): boolean {
  const own = items.map((item) => ({
    ...item,
    reports: new Map([...item.reports].filter(([each]) => each === index)),
  }));
  return liveClaims(own, [], { recoverThreshold: 1 }).length > 0;
}

/**
 * A veto that q guardians have accepted stops its claim, so the device's record counts, also on a line that has failed since.
 * It does not if its key is reported stolen, if the claim can reach an item without a veto, or if more guardians let the claim go
 * on than can have missed the veto, as after a restore.
 */
export function stoppedClaims(
  { claims, backups, isHeard }: Pick<CheckUpResult, 'claims' | 'backups' | 'isHeard'>,
  vetoes: readonly DoneVeto[],
  size: Pick<FederationSize, 'guardians' | 'approvalThreshold'>,
): StoppedClaim[] {
  const standing = vetoes.filter(
    ({ backupId, isRecent }) =>
      isRecent && backups.some((each) => each.backupId === backupId && each.overriddenFrom === undefined),
  );
  return [...new Set(standing.map(({ claimId }) => claimId))].flatMap((claimId) => {
    const items = claims.filter((each) => each.claimId === claimId);
    const reports = items.flatMap((item) => [...item.reports]);
    // After a check-up that too few have answered, an app keeps the reports from before the veto.
    const doubted = items.filter(
      ({ backupId }) => isHeard || !standing.some((each) => each.claimId === claimId && each.backupId === backupId),
    );
    const objecting = [...new Set(reports.map(([index]) => index))].filter((index) => isLiveAt(index, doubted));
    const tolerated = isHeard ? size.guardians - size.approvalThreshold : 0;
    return objecting.length > tolerated ? [] : { claimId, kind: items[0]?.kind ?? null };
  });
}
