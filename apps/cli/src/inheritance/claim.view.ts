import type { HeirsBackupStatus } from '@wardkeep/client/internal';
import { describeHeirsDispute } from '../claims/dispute.view.js';
import { formatTime } from '../terminal/time.js';

/** Unmet release conditions by error code. */
const MISSING: Readonly<Record<string, string>> = Object.freeze({
  NOT_MATCHED: 'too few guardians have confirmed that the backup belonged to the deceased',
  EVIDENCE_MISSING:
    "too few guardians have seen all documents: proof of death, the heirs' identity, and any that the owner required",
  DEATH_UNCHECKED: 'no guardian has checked an official register or seen the original death certificate',
  EXECUTOR_NOT_NAMED: 'the owner has not named you; a court may appoint a substitute',
  JOINS_TOO_FEW: 'more of the heirs must join the claim',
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
