import { type CaseBackup, type CaseSummary, type CaseView, NO_DOCUMENT } from '@wardkeep/operator';
import { isFinalClaimStatus, LIMITS, parseClaimContact } from '@wardkeep/protocol/internal';
import { approvalsText } from '../claims/approvals.view.js';
import { describeReason } from '../claims/claim.view.js';
import { executorsOf } from '../inheritance/case-people.js';
import { heirsBackupLines, heirsCaseLines, contradictionLines } from '../inheritance/case.view.js';
import { formatTime } from '../terminal/time.js';
import { blockedText } from './blocked.view.js';
import { byNameLines } from './by-name.view.js';
import { nextStepLines, noBackupText, stageLines, statusOf } from './case-progress.view.js';
import { contestedLines } from './contested.view.js';
import { enrolmentLines } from './enrolment.view.js';
import { type QuestionHistories, questionLines, shownQuestions } from './key-question.view.js';
import { overriddenLines, overrideLines } from './override.view.js';
import { willLines } from './will.view.js';
import { pauseLines } from './objection.view.js';
import { nameOf } from '../claims/spellings.js';
import { voidedLines } from '../claims/voided.view.js';

export function caseListLines(cases: readonly CaseSummary[]): string[] {
  if (cases.length === 0) return ['No cases.'];
  return cases.flatMap((summary) => [
    `${summary.words.join(' ')}  (${summary.claimId})`,
    `  ${practiceOf(summary)}${statusOf(summary)}, ${approvalsOf(summary)}; ${summary.name ?? 'identity not readable yet'}; opened ${formatTime(summary.openedAt)}`,
    ...stageLines(summary),
    ...(summary.ownDecision === null ? [] : [`  this guardian decided: ${summary.ownDecision}`]),
  ]);
}

/** The details of a case, and the guardian's next step. */
export function caseLines(view: CaseView, histories?: QuestionHistories): string[] {
  const { identity, votes, backups, earlierClaims, equivocations, kind } = view;
  const isOfHeirs = kind === 'inheritance';
  const named = executorsOf(view);
  const isOver = isFinalClaimStatus(view.status) && view.status !== 'released';
  const isDateUnknown = view.awaitedGuardians !== undefined;
  return [
    `Case ${view.claimId}: ${practiceOf(view)}${statusOf(view)}, ${approvalsOf(view)}`,
    ...stageLines(view),
    ...voidedLines(view).map((line) => `  ${line}`),
    ...pauseLines(view),
    ...shownQuestions(view).flatMap((each) => questionLines(each, view, histories).map((line) => `  ${line}`)),
    ...contestedLines(view).map((line) => `  ${line}`),
    `  Verification words, which the claimant must read to you: ${view.words.join(' ')}`,
    '  Never ask for the secret phrase or the memorable information.',
    `  ${isOfHeirs ? 'Heirs of' : 'Claims to be'}: ${identity?.display ?? '(not readable)'}${warningOf(view)}`,
    ...(isOfHeirs ? heirsCaseLines(view) : [`  Contact: ${parseClaimContact(identity?.contact ?? '-').text}`]),
    `  Opened ${formatTime(view.openedAt)}${isFinalClaimStatus(view.status) ? '' : `, expires ${formatTime(view.expiresAt)}`}`,
    ...view.otherSpellings.map(
      ({ words, identity: other }) =>
        `  Also claimed as ${nameOf(other)}. If this claimant reads you "${words.join(' ')}", approve that case too, with --same-name.`,
    ),
    ...contradictionLines(view),
    ...(earlierClaims.length === 0 ? [] : [`  ${String(earlierClaims.length)} earlier claim(s) on this identity`]),
    ...(equivocations.length === 0
      ? []
      : ['  A guardian signed conflicting statements on this claim; the evidence is stored']),
    ...votes.map(voteLine),
    ...(view.heirs?.laterChecks ?? []).map(({ name, check }) => `  ${name}: death checked by ${check} after the vote`),
    ...overrideLines(view),
    ...backups.flatMap((backup) => [
      ...backupLines(backup, isOver, isDateUnknown),
      ...heirsBackupLines(backup, named, isOver, isDateUnknown),
    ]),
    ...(view.wills ?? []).flatMap((will) => willLines(will, isDateUnknown)),
    ...(view.holdsBackup ? [] : [`  ${noBackupText(view)}.`]),
    ...nextStepLines(view),
  ];
}

const practiceOf = ({ practice }: CaseSummary): string => (practice ? 'PRACTICE, ' : '');

function approvalsOf({ approvals, approvalsNeeded, rejections }: CaseSummary): string {
  const rejected = rejections === 0 ? '' : `, ${String(rejections)} against`;
  return `${approvalsText(approvals, approvalsNeeded)}${rejected}`;
}

function warningOf({ identityStatus }: CaseSummary): string {
  if (identityStatus === 'matches') return '';
  return identityStatus === 'pending'
    ? ' (still being checked)'
    : ' (does NOT match the identity that the claim commits to)';
}

function voteLine(vote: CaseView['votes'][number]): string {
  const { guardian, name, decision, method, documents, reason, death, counts } = vote;
  const why = reason === null ? [] : [describeReason(reason)];
  const died = death === null ? [] : [`death of ${death.date} checked by ${death.check}`];
  const seen = documents.map((document) => (document === NO_DOCUMENT ? 'no identity document' : document));
  const how = [...why, ...(method === null ? [] : [method]), ...seen, ...died].join(', ');
  return `  ${name} (guardian ${String(guardian)}): ${decision}${how === '' ? '' : `, ${how}`}${counts ? '' : ' (does not count)'}`;
}

function waitOf({ releasableAt, collectableAt, approvalsNeeded }: CaseBackup, isDateUnknown: boolean): string {
  if (releasableAt === null) return ` for ${String(approvalsNeeded)} approvals`;
  return isDateUnknown ? '' : ` until ${formatTime(collectableAt ?? releasableAt)}`;
}

const UNCLAIMABLE = Object.freeze({
  replaced: 'no longer the current version',
  deleted: 'deleted',
  'later-claim': 'guardians have matched it to a later claim',
  loosened: 'its sentence was dropped too recently for this claim',
  'after-release': 'made after a release to this claim, so it needs a new claim',
});

function historyLines(backup: CaseBackup): string[] {
  const { deletedAt, renamedAt, isSuperseded, waitRestartedAt } = backup;
  const effect = isSuperseded ? 'only an override can undo that' : 'the deletion does not stop this claim';
  return [
    ...[...enrolmentLines(backup), ...byNameLines(backup)].map((line) => `    ${line}`),
    ...(waitRestartedAt === undefined || isSuperseded
      ? []
      : [`    RENEWED with the owner key ${formatTime(waitRestartedAt)}, after the approval; the wait started again`]),
    ...(renamedAt === null
      ? []
      : [`    RENAMED with the owner key ${formatTime(renamedAt)}; only an override dated earlier can undo that`]),
    ...(deletedAt === null ? [] : [`    DELETED with the owner key ${formatTime(deletedAt)}; ${effect}`]),
  ];
}

/** @param isOver - Whether the claim has ended without a release. */
function backupLines(backup: CaseBackup, isOver: boolean, isDateUnknown: boolean): string[] {
  const {
    backupId,
    backupVersion,
    committedAt,
    status,
    guesses,
    isSuperseded,
    isVetoed,
    isDisputed = false,
    contact,
  } = backup;
  const since = committedAt === null ? '' : ` of ${formatTime(committedAt)}`;
  const which = `  Backup ${backupId}, version ${String(backupVersion)}${since}`;
  if (isSuperseded) return [`${which}: ${UNCLAIMABLE[backup.unclaimable ?? 'replaced']}`, ...historyLines(backup)];
  // A path that the guardians alone unlock has no meaningful guess limit.
  const isGuessed = guesses.limit <= LIMITS.guessLimitMaximum;
  const left = isGuessed ? `, ${String(guesses.left)} of ${String(guesses.limit)} guesses left` : '';
  const until = status === 'waiting' && backup.heirs === null ? waitOf(backup, isDateUnknown) : '';
  const state =
    isDisputed && status !== 'released'
      ? 'disputed'
      : status === 'blocked'
        ? blockedText(backup.refusal)
        : status + until;
  const lines = [`${which}: ${isOver ? 'not released' : state}${left}`, ...historyLines(backup)];
  if (contact !== null)
    lines.push(
      `    owner's contact: ${contact}; a confirmation proves nothing, but a denial is a reason to investigate`,
    );
  const advice =
    isOver || status === 'released' ? '' : '; meet the claimant again before you run: wardkeep case override';
  if (isVetoed && !isDisputed) lines.push(`    vetoed by the owner key${advice}`);
  if (!isOver) lines.push(...overriddenLines(backup).map((line) => `    ${line}`));
  return lines;
}
