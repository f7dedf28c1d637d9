import type { CaseWill } from '@wardkeep/operator';
import { formatTime } from '../terminal/time.js';
import { blockedText } from './blocked.view.js';
import { enrolmentLines } from './enrolment.view.js';
import { overriddenLines } from './override.view.js';

const STATUSES: Readonly<Record<CaseWill['status'], string>> = {
  'taken-over': 'taken over by the claimant, unopened',
  ready: 'the claimant can take it over',
  waiting: 'waiting',
  'needs-approvals': 'needs more approvals',
  'needs-backup': 'its wait starts when the claimant recovers a backup of the same owner key',
  'needs-meeting': 'needs a second meeting, because no backup proves whose it is',
  unsupported: 'cannot be taken over until every guardian has upgraded',
  vetoed: 'the owner key has vetoed the claim or renewed the will',
  deleted: 'deleted',
  expired: 'needs a new claim',
};

/** A will under a recovery, with all that bears on matching it. */
export function willLines(will: CaseWill, isDateUnknown: boolean): string[] {
  const { backupId, status, readyAt, deletedAt, changedAt, matchedBy } = will;
  const named = will.named.map((name, at) => {
    const namedAt = will.namedAt[at] ?? null;
    return namedAt === null ? name : `${name}, named ${formatTime(namedAt)}`;
  });
  const until = status === 'waiting' && readyAt !== null && !isDateUnknown ? ` until ${formatTime(readyAt)}` : '';
  const details = [
    ...enrolmentLines(will),
    `needs ${String(will.approvalsNeeded)} guardians`,
    will.renamedAt !== null &&
      `RENAMED with the owner key ${formatTime(will.renamedAt)}; only an override dated earlier can undo that`,
    deletedAt !== null &&
      `DELETED with the owner key ${formatTime(deletedAt)}; override only if the claimant did not delete it`,
    changedAt !== null && `its conditions were loosened ${formatTime(changedAt)}`,
    named.length > 0 && `heirs: ${named.join('; ')}`,
    will.facts !== null && `about the owner: ${will.facts}`,
    will.instruction !== null && `instruction: ${will.instruction}`,
    will.contact !== null && `owner's contact: ${will.contact}`,
    matchedBy.length > 0 && `matched by ${matchedBy.join(', ')}`,
    ...overriddenLines(will),
    will.mayMatch && status === 'needs-meeting' && 'meet the claimant again before you run: wardkeep case match-will',
  ];
  const state = will.refusal === undefined ? STATUSES[status] : blockedText(will.refusal);
  return [
    `  Will ${backupId}: ${will.isDisputed === true ? 'disputed' : state}${until}`,
    ...details.filter((line) => line !== false).map((line) => `    ${line}`),
  ];
}
