import {
  isBusyCode,
  mayBeBlockedByRejection,
  type ClaimedBackupStatus,
  type ClaimStatusReport,
  type EvidenceReport,
} from '@wardkeep/client/internal';
import { earliest, isClosedStatus, reasonOf, type VoteReason } from '@wardkeep/protocol/internal';
import { doubtLine, earlierLine } from '../backups/name-lock.view.js';
import { UNMATCHED_STEP } from '../command/name-lock-advice.js';
import { pendingActLines } from '../backups/pending-acts.view.js';
import { NO_BACKUP_ADVICE, versionLine } from '../command/advice.js';
import { findHeirsStep, heirsLines } from '../inheritance/claim.view.js';
import { openable, restoreLines, unavailableLines } from '../release/restore-lines.js';
import { formatTime } from '../terminal/time.js';
import { approvalsText } from './approvals.view.js';
import { awaitedLine } from './awaited.view.js';
import { disputeStep, shownStatus, VETO_STEP } from './dispute.view.js';
import { voidedLines } from './voided.view.js';

const REASONS: Readonly<Record<VoteReason['kind'], string>> = Object.freeze({
  'not-reached': 'the claimant could not be reached',
  'papers-differ': 'the papers do not match the claim',
  'words-differ': 'the six words do not match',
  'not-the-person': 'this is not the person',
  'not-convinced': 'the identity check was not convincing',
  mistake: 'the approval was a mistake',
});

export function describeReason(reason: VoteReason): string {
  const { kind, text } = reason;
  const why = reasonOf({ reason });
  if (why === 'given-up') return 'given up (the theft was real, but the claimant no longer uses this claim)';
  if (why === 'met-alive')
    return 'guardians met this person alive after the claim was opened (for a later death or a namesake, open a new claim)';
  return text === null ? REASONS[kind] : `${REASONS[kind]} ("${text}")`;
}

/** The status of a claim, and the next step. */
export function claimStatusLines(report: ClaimStatusReport): string[] {
  const { words, status, approvals, approvalsNeeded, rejections, expiresAt, backups, culprits } = report;
  if (report.isFinished === true)
    return [`Six words: ${words.join(' ')}`, 'The recovery is finished. To check the backup: wardkeep check-up'];
  const by = approvals.length === 0 ? '' : ` (guardian ${approvals.join(', ')})`;
  return [
    `Six words: ${words.join(' ')}`,
    ...pendingActLines(report.pendingActs ?? []),
    ...sentLines(report),
    `The claim is ${shownStatus(report)}, with ${approvalsText(approvals.length, approvalsNeeded)}${by}.`,
    ...rejections.map((guardian) => rejectionLine(guardian, report)),
    ...voidedLines(report),
    ...(isClosedStatus(status) ? [] : waitLines(report)),
    ...(status === 'open' ? [`It expires ${formatTime(expiresAt)}.`] : []),
    ...(report.heirs === null
      ? backups.map(backupLine)
      : heirsLines(report.heirs, report.awaitedGuardians !== undefined)),
    ...backups.flatMap(({ backupId, doubt }) => (doubt === undefined ? [] : doubtLine(backupId, doubt))),
    ...backups.flatMap(({ backupId, hasEarlier }) => (hasEarlier === true ? earlierLine(backupId) : [])),
    ...(report.hasUnmatched === true && report.outlook !== 'unmatched' ? [`Also, ${UNMATCHED_STEP}`] : []),
    ...(mayBeBlockedByRejection(report)
      ? ['A rejection is final. Ask the guardians whether a backup needs that approval; if so, open a new claim now.']
      : []),
    ...unconfirmedLines(report),
    ...unavailableLines(report.progress?.unavailable ?? report.unavailable),
    ...restoreLines(report),
    ...versionLines(backups),
    ...evidenceLines(report.evidence),
    ...culprits.map(({ index, reason }) => `Guardian ${String(index)} sent an invalid response: ${reason}.`),
    ...outageLines(report),
    nextStep(report),
  ];
}

/** An owner can require more approvals than the federation does. Her backup's wait begins only once it has them. */
const needMoreApprovals = (backups: readonly ClaimedBackupStatus[]): boolean =>
  backups.length > 0 && backups.every(({ status, releasableAt }) => status === 'waiting' && releasableAt === null);

function waitLines({ hasPause, delayEndsAt, backups, awaitedGuardians, outlook }: ClaimStatusReport): string[] {
  const paused = hasPause === true ? ['Someone has objected, so the claim is paused for an extra week.'] : [];
  if (awaitedGuardians !== undefined) return [...paused, awaitedLine(awaitedGuardians)];
  if (needMoreApprovals(backups)) return paused;
  const ends = backups.filter(({ status }) => status === 'waiting').map(({ releasableAt }) => releasableAt);
  const endsAt = earliest(...ends) ?? (outlook === 'ready' ? null : delayEndsAt);
  return endsAt === null ? paused : [...paused, `The waiting time ends ${formatTime(endsAt)}.`];
}

/** Without a quorum, the report may lack backups that exist. */
function outageLines({ guardians, approvalsNeeded }: ClaimStatusReport): string[] {
  const absent = guardians.filter(({ outcome }) => ['unreachable', 'refused', 'skipped'].includes(outcome));
  if (absent.length === 0) return [];
  const named = absent.map(
    ({ index, code }) => `${String(index)}${isBusyCode(code) ? ` (busy: ${String(code)})` : ''}`,
  );
  const line = `No status from guardian ${named.join(', ')}.`;
  if (guardians.length - absent.length >= approvalsNeeded) return [line];
  return [`${line} Too few gave one, so this status may be incomplete. If that lasts, call them.`];
}

function sentLines({ claimId, sent, status, decisions, heirs }: ClaimStatusReport): string[] {
  if (sent === null) return [];
  const contact = sent.contact === '' ? 'no contact' : `contact ${sent.contact}`;
  const what = heirs === null ? 'your identity documents' : 'the documents of the deceased';
  const line = `Guardians will compare this with ${what}: ${sent.display}; ${contact}.`;
  if (status !== 'open' || decisions.length > 0) return [line];
  return [line, `If that is wrong: open a new claim, then wardkeep claim withdraw --claim ${claimId}`];
}

function unconfirmedLines({ unconfirmedNames = [], sent, status, approvalsNeeded }: ClaimStatusReport): string[] {
  if (status !== 'approved' && status !== 'released') return [];
  const names = [sent?.identity, ...(sent?.heir?.otherNames ?? [])];
  return unconfirmedNames.map((at) => {
    const name = names[at];
    const shown = name === undefined ? `name ${String(at + 1)}` : `${name.givenNames} ${name.surname}`.trim();
    return `Not searched yet: ${shown}. Show ${String(approvalsNeeded)} guardians a document with both names, such as a marriage certificate.`;
  });
}

function rejectionLine(guardian: number, { decisions }: ClaimStatusReport): string {
  const no = decisions.find((each) => each.guardian === guardian && each.decision === 'reject');
  // eslint-disable-next-line @typescript-eslint/prefer-optional-chain -- the chain would need `== null`
  const why = no === undefined || no.reason === null ? '' : `: ${describeReason(no.reason)}`;
  return `Guardian ${String(guardian)} rejected the claim${why}.`;
}

function backupLine(backup: ClaimedBackupStatus): string {
  const { backupId, committedAt, status, guessesLeft, isOlder, dispute } = backup;
  const shown = `Backup ${backupId} of ${formatTime(committedAt)}: ${dispute ? 'disputed' : status}`;
  if (backup.unlock === 'name')
    return `${shown}, and needs no words.${isOlder === true ? ' OLDER VERSION: the guardians lost the latest one.' : ''}`;
  const again =
    backup.claimAgainAt === undefined
      ? ''
      : ` Its sentence was dropped, but only a claim opened from ${formatTime(backup.claimAgainAt)} needs none.`;
  const older =
    isOlder === true ? ' OLDER VERSION: the guardians lost the latest one, so use your words of that date.' : '';
  return `${shown}, ${String(guessesLeft)} ${guessesLeft === 1 ? 'guess' : 'guesses'} left.${older}${again}`;
}

/** Several versions of a backup are claimable only after an override. */
function versionLines(backups: readonly ClaimedBackupStatus[]): string[] {
  const hasOthers = ({ backupId }: ClaimedBackupStatus): boolean =>
    backups.filter((each) => each.backupId === backupId).length > 1;
  const versions = backups.filter(hasOthers);
  if (versions.length === 0) return [];
  return [
    'The guardians have restored versions that were replaced using a compromised owner key:',
    ...versions.map((version) => `  ${versionLine(version)}`),
  ];
}

export function evidenceLines({ documents, admittedBy }: EvidenceReport): string[] {
  if (documents.length === 0) return [];
  const isAsked = admittedBy.length > 0;
  const lines = documents.map(({ name, heldBy }) => {
    const where = heldBy.length === 0 ? 'on this device only' : `with guardian ${heldBy.join(', ')}`;
    return `Document ${name}: ${where}.`;
  });
  return isAsked ? lines : [...lines, 'Documents are sent once a guardian has talked to you and requested them.'];
}

function nextStep(report: ClaimStatusReport): string {
  const { items = [], wills = [], progress, dispute } = report;
  if (report.status === 'vetoed')
    return dispute === undefined ? `Next: ${VETO_STEP}` : `Next: keep this claim; ${disputeStep(dispute)}.`;
  if (report.outlook === 'unmatched') return `Next: ${UNMATCHED_STEP}`;
  const left = items.filter(({ isFinished, isOfOtherKey }) => !isFinished && !isOfOtherKey);
  if (left.length === 0 && items.length + wills.length > 0 && ['approved', 'released'].includes(report.status))
    return progress?.isLockedOut === true ? 'Next: wardkeep check-up' : 'Next: follow the advice above.';
  // A restored backup stays releasable until it is renewed, and so does a thief's version of it.
  if (left.length > 0 && left.every(({ status }) => status === 'restored'))
    return 'Next: wardkeep check-up, which says whether a restored backup still needs its conditions chosen or a renewal.';
  const hasToChoose =
    !report.backups.some(({ isMeant }) => isMeant) || new Set(left.map(({ madeBy }) => madeBy)).size > 1;
  if (report.outlook === 'ready') {
    if (items.length > 0 && openable(report).every(({ status }) => status === 'restored'))
      return 'Next: follow the advice above.';
    if (report.heirs !== null) return `Next: wardkeep claim recover${hasToChoose ? ' --backup ID' : ''} --out F`;
    const words = report.backups.every(({ unlock }) => unlock === 'name') ? '' : ' --memorable-file F';
    return `Next: wardkeep claim recover${hasToChoose ? ' --backup ID' : ''}${words} ${items.length > 1 ? '--all --out FOLDER' : '--out F'}`;
  }
  if (report.outlook === 'locked') return 'Next: no guesses are left. Ask your guardians to add some.';
  if (report.outlook === 'unknown' && report.status !== 'open')
    return 'UNKNOWN what opens now, because too few guardians could say. Next: try again; if that lasts, call them.';
  if (isClosedStatus(report.status))
    return 'This claim is closed. If you still need it, open a new one and talk to the guardians.';
  const forHeirs = findHeirsStep(report);
  if (forHeirs !== null) return forHeirs;
  if (report.status === 'open') return 'Next: meet the remaining guardians, and read them the six words.';
  if (report.status === 'approved' && report.heirs?.length === 0 && report.unavailable === undefined)
    return report.unconfirmedNames === undefined
      ? 'Next: check again in a minute. If nothing is found, open a new claim with any other name of the deceased (--other-name-file).'
      : 'Next: prove the other name to the guardians. You need no new claim.';
  return approvedStep(report);
}

function approvedStep(report: ClaimStatusReport): string {
  const { heirs, backups, outlook } = report;
  // Waiting ends neither a veto nor a dispute that has no date.
  const stops = heirs?.map(({ missing, dispute }) => missing === 'CLAIM_VETOED' && dispute === undefined);
  const vetoes = stops ?? backups.map(({ status, dispute }) => status === 'vetoed' && dispute === undefined);
  if (vetoes.length > 0 && vetoes.every(Boolean)) return `Next: ${VETO_STEP}`;
  if ([...backups, ...(heirs ?? [])].some(({ dispute }) => dispute?.endsAt === null))
    return `Next: keep this claim. If a disputed backup is meant for you, ${disputeStep({ endsAt: null })}.`;
  if (needMoreApprovals(backups))
    return "Next: meet more guardians. The backup's conditions ask for more approvals, and its wait begins only then.";
  if (outlook === 'not-found') return `NO BACKUP was found under this identity. ${NO_BACKUP_ADVICE}`;
  return outlook === 'waiting'
    ? 'Next: wait. wardkeep claim status --wait returns when you can recover.'
    : 'Next: follow the advice above. This claim can open nothing now.';
}
