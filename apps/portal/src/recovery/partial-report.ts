/** A status needs only one response, but lists only what several guardians agree on. Lost responses can thus empty it. */
import { type ClaimStatusReport, type ClaimSummary, isBusyCode } from '@wardkeep/client/internal';
import { isClosedStatus } from '@wardkeep/protocol/internal';

export type PolledReport = Pick<ClaimSummary, 'status' | 'approvalsNeeded' | 'decisions' | 'guardians' | 'heirs'> &
  Partial<Pick<ClaimStatusReport, 'backups' | 'wills' | 'unavailable' | 'hasUnmatched' | 'isFinished'>>;

const responders = ({ guardians }: PolledReport): number[] =>
  guardians.filter(({ outcome }) => outcome === 'ok').map(({ index }) => index);

/** The items that a report mentions, and those whose wait it says is over. */
function factsOf({ backups = [], wills = [], unavailable = [], heirs, hasUnmatched }: PolledReport): string[] {
  const listed = [...backups, ...wills, ...unavailable, ...(heirs ?? [])];
  const settled = [...backups.filter(({ status }) => status !== 'waiting' && status !== 'unknown'), ...unavailable];
  return [
    ...listed.map(({ backupId }) => backupId),
    ...settled.map(({ backupId }) => `${backupId} settled`),
    ...(hasUnmatched ? ['unmatched'] : []),
  ];
}

/** Whether `latest` says less than `shown` because a guardian has fallen silent. The end of a claim always counts. */
export function isPartialReport(shown: PolledReport, latest: PolledReport): boolean {
  if (isClosedStatus(latest.status)) return false;
  const [before, now] = [responders(shown), responders(latest)];
  if (!latest.guardians.some(({ index }) => before.includes(index) && !now.includes(index))) return false;
  const facts = factsOf(latest);
  if (factsOf(shown).some((fact) => !facts.includes(fact))) return true;
  return now.length < latest.approvalsNeeded && latest.decisions.length <= shown.decisions.length;
}

/** Stands for a partial report, so that the page keeps the last status and says so. */
export class PartialReportError extends Error {
  readonly code = 'TOO_FEW_GUARDIANS';

  /** Whether a guardian has asked to wait, so that the connection is not at fault. */
  readonly isBusy: boolean;

  constructor({ guardians }: PolledReport) {
    super('fewer guardians responded than before');
    this.isBusy = guardians.some(({ code }) => isBusyCode(code));
  }
}
