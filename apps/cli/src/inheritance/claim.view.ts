import type { ClaimSummary, HeirsBackupStatus, JoinStatusReport } from '@wardkeep/client/internal';
import { isClosedStatus } from '@wardkeep/protocol/internal';
import { approvalsText } from '../claims/approvals.view.js';
import { describeHeirsDispute, shownStatus } from '../claims/dispute.view.js';
import { formatTime } from '../terminal/time.js';

/** Unmet release conditions by error code. */
const MISSING: Readonly<Record<string, string>> = Object.freeze({
  NOT_MATCHED: 'too few guardians have confirmed that the backup belonged to the deceased',
  EVIDENCE_MISSING:
    "too few guardians have seen all documents: proof of death, the heirs' identity, and any that the owner required",
  DEATH_UNCHECKED: 'no guardian has checked an official register or seen the original death certificate',
  EXECUTOR_NOT_NAMED: 'the owner has not named you; a court may appoint a substitute',
  JOINS_TOO_FEW: 'too few heirs have joined the claim and been confirmed by the guardians',
  DELAY_NOT_OVER: 'the waiting time is not over',
  OWNER_NOT_SILENT: 'the owner was active too recently',
  HELD: 'a guardian has requested more time',
  CLAIM_VETOED: 'the owner has vetoed the claim',
  CLAIM_EXPIRED: 'the backup was not collected in time',
});

const DECLINED =
  'the guardians have checked it, and have not confirmed you as its heir; if that is a mistake, call them';

/** Falls back to the code itself, which may come from a newer node. */
export function describeMissing(code: string, claimAgainAt?: number): string {
  const missing = MISSING[code] ?? code;
  if (claimAgainAt === undefined) return missing;
  const again = `open a new claim from ${formatTime(claimAgainAt)}`;
  return code === 'EXECUTOR_NOT_NAMED'
    ? `the owner named the claimant too recently for this claim; ${again}`
    : `${missing}; for the owner's recent change of conditions to count, ${again}`;
}

/** Whether guardians have linked a backup to the claimant. They leave a sibling's or a namesake's unmatched. */
const isClaimants = ({ missing, claimAgainAt }: HeirsBackupStatus): boolean =>
  claimAgainAt !== undefined || (missing !== 'NOT_MATCHED' && missing !== 'EXECUTOR_NOT_NAMED');

/** One line for each of the claimant's backups, with the unmet condition and its date. The rest share a line per reason. */
export function heirsLines(heirs: readonly HeirsBackupStatus[], isDateUnknown = false): string[] {
  const reasons = new Set(
    heirs
      .filter((each) => !isClaimants(each))
      .flatMap(({ missing, isDeclined }) =>
        isDeclined === true ? DECLINED : missing === null ? [] : describeMissing(missing),
      ),
  );
  const own = heirs
    .filter(isClaimants)
    .map(({ backupId, committedAt, missing, at, joined, together, claimAgainAt, dispute }) => {
      const which = `Backup ${backupId} of ${formatTime(committedAt)}`;
      if (missing === null) return `${which}: ready to recover.`;
      if (dispute !== undefined) return `${which}: ${describeHeirsDispute(dispute)}.`;
      const people = joined === null || together === null ? '' : ` (${String(joined)} of ${String(together)})`;
      return `${which}: ${describeMissing(missing, claimAgainAt)}${people}${at === null || isDateUnknown ? '.' : `; until ${formatTime(at)}.`}`;
    });
  return [
    ...own,
    ...heirs.flatMap(({ backupId, releasedToOtherAt: at }) =>
      at === undefined
        ? []
        : `Backup ${backupId} was already released under another claim, ${formatTime(at)}. To see to whom: wardkeep claim record`,
    ),
    ...[...reasons].map((reason) => `At least one backup is not listed, because ${reason}.`),
  ];
}

const NEEDS_GUARDIANS: readonly (string | null)[] = ['EVIDENCE_MISSING', 'DEATH_UNCHECKED'];

/** What heirs must do before a wait can help them; null if nothing. */
export function findHeirsStep({ claimId, heirs, joins }: Pick<ClaimSummary, 'claimId' | 'heirs' | 'joins'>) {
  const items = heirs?.filter(({ isDeclined }) => isDeclined !== true) ?? [];
  const joint = items.filter(({ missing }) => missing === 'JOINS_TOO_FEW');
  if (joint.some(({ together }) => (together ?? 0) > joins.length + 1))
    return `Next: each other heir joins from their own device: wardkeep claim join TARGET ${claimId}`;
  if (joint.length > 0) return 'Next: each heir who has joined meets the guardians, who then confirm the heirs again.';
  if (items.some(({ missing }) => NEEDS_GUARDIANS.includes(missing)))
    return 'Next: show the guardians what is missing. The waiting time starts only then.';
  // One that guardians have left unmatched beside the claimant's may be a sibling's.
  return items.some(({ missing }) => missing === 'NOT_MATCHED') && !items.some(isClaimants)
    ? 'Next: ask the guardians to confirm the backup and its heirs. The waiting time starts only then.'
    : null;
}

/** The status of a claim for an heir who has joined it. */
export function joinStatusLines(report: JoinStatusReport): string[] {
  const { words, status, approvals, approvalsNeeded, heirs, awaitedGuardians } = report;
  const lines = [
    `Your six words: ${words.join(' ')}`,
    `The claim that you joined is ${shownStatus(report)}, with ${approvalsText(approvals.length, approvalsNeeded)}.`,
  ];
  if (isClosedStatus(status)) return lines;
  const step = status === 'open' ? 'Next: meet the guardians, and read them your six words.' : findHeirsStep(report);
  return [
    ...lines,
    ...heirsLines(heirs ?? [], awaitedGuardians !== undefined),
    'The secret goes to the device that opened the claim.',
    ...(step === null ? [] : [step]),
  ];
}

/** How many items are opened. The total includes those that still wait, but not those that are someone else's. */
export function openedLines(
  opened: number,
  ready: number,
  blocked: readonly HeirsBackupStatus[],
  isDateUnknown = false,
): string[] {
  const blockedForClaimant = blocked.filter(isClaimants);
  return [
    `${String(opened)} of ${String(ready + blockedForClaimant.length)} opened.`,
    ...heirsLines(blocked, isDateUnknown),
  ];
}
