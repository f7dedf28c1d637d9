/** Tells from the device's vetoes and a check-up which claims the owner has stopped. */
import type { FederationSize } from '@wardkeep/protocol/internal';
import type { CheckUpResult, ReportedClaim } from '../owner/health/result.js';
import type { DoneVeto } from '../owner/veto.js';
import { liveClaims } from './seen-claims.js';

/** A veto is confirmed for this long after its signing, in milliseconds. */
const CONFIRMED_FOR_MS = 7 * 86_400_000;

/** A claim that this device has lately vetoed, and that can open nothing more. */
export interface StoppedClaim extends Pick<ReportedClaim, 'claimId' | 'kind'> {
  /** Whether it could also reach an item that a former device holds. */
  readonly hasOtherItem: boolean;
}

/** Whether, by one guardian's reports, a veto or a release has ended the claim for all her items. */
function isStoppedAt(index: number, items: readonly ReportedClaim[]): boolean {
  const own = items.map((item) => ({
    ...item,
    reports: new Map([...item.reports].filter(([each]) => each === index)),
  }));
  const hasEnded = items.some(({ reports }) => ['vetoed', 'released'].includes(reports.get(index)?.status ?? ''));
  return hasEnded && liveClaims(own, [], { recoverThreshold: 1 }).length === 0;
}

/**
 * The claims that q guardians show as stopped; the rest are too few to go on. Guardians report a backup as released also
 * after a veto, so the device's own record counts too, unless its key is reported stolen.
 *
 * @param now - in milliseconds since 1970
 */
export function stoppedClaims(
  { claims, backups }: Pick<CheckUpResult, 'claims' | 'backups'>,
  vetoes: readonly DoneVeto[],
  { approvalThreshold }: Pick<FederationSize, 'approvalThreshold'>,
  now: number,
): StoppedClaim[] {
  const counts = ({ backupId, signedAt }: DoneVeto): boolean =>
    now < signedAt + CONFIRMED_FOR_MS &&
    !backups.some((each) => each.backupId === backupId && each.overriddenFrom !== undefined);
  return [...new Set(vetoes.filter(counts).map(({ claimId }) => claimId))].flatMap((claimId) => {
    const items = claims.filter((each) => each.claimId === claimId);
    const reports = items.flatMap((item) => [...item.reports]);
    const agreeing = [...new Set(reports.map(([index]) => index))].filter((index) => isStoppedAt(index, items));
    if (items[0] === undefined || agreeing.length < approvalThreshold) return [];
    return { claimId, kind: items[0].kind, hasOtherItem: reports.some(([, { otherItem }]) => otherItem !== undefined) };
  });
}
