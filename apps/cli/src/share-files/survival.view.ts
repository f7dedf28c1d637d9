import type { NewerFilesView, OldFilesView, SurvivalAnswer, SurvivalResponse, TrashView } from '@wardkeep/operator';
import { formatTime } from '../terminal/time.js';

const BY_HAND =
  "Afterwards, empty your storage provider's trash and earlier versions, and destroy old files that you downloaded or copied.";

const STATES = {
  unknown: 'no recent report',
  none: 'no verified copy',
  earlier: 'the copy is from before the last reshare',
  incomplete: 'the copy may lack backups',
  behind: 'the copy lacks newer backups',
};

const AFTERWARDS = {
  restorable: 'Guardians report enough newer copies to restore the federation.',
  'emergency-only': 'At risk: without the old files, only the emergency tools would open backups after a fire.',
  nothing: 'At risk: without the old files, no backup is known to survive the loss of all nodes.',
};

function verdictLines(answer: SurvivalAnswer): string[] {
  const { hasBackups, before, restorableBefore, needsEmergencyTools, leftBehind, needed } = answer;
  if (!hasBackups) return ['Copies: this node holds no backups.'];
  if (before === null)
    return [`No backup is known to survive the loss of all nodes: that takes ${String(needed)} copies that combine.`];
  const part = restorableBefore === null ? 'them' : `those saved after ${formatTime(restorableBefore)}`;
  return [
    `Guardians report that everything saved before ${formatTime(before)} would survive the loss of all nodes.`,
    ...(leftBehind === 0 ? [] : [`  Except backup versions that reshares left behind: ${String(leftBehind)}.`]),
    ...(needsEmergencyTools ? [`  Only the emergency tools would open ${part}.`] : []),
  ];
}

function guardianLines(guardian: SurvivalAnswer['guardians'][number]): string[] {
  const { name, state, copiedAt, download, isDrillOverdue } = guardian;
  const made = copiedAt === null ? '' : ` (made ${formatTime(copiedAt)})`;
  return [
    ...(state === 'current' ? [] : [`  ${name}: ${STATES[state]}${made}.`]),
    ...(download === null
      ? []
      : [`  ${name}: a download of ${formatTime(download.at)}, last checked ${formatTime(download.checkedAt)}.`]),
    ...(isDrillOverdue ? [`  ${name}: the yearly drill is overdue.`] : []),
  ];
}

export const riskLines = ({ afterwards, leftBehind, waitingFor }: OldFilesView): string[] => [
  AFTERWARDS[afterwards],
  ...(leftBehind === 0 ? [] : [`At risk: backup versions that only old files may open: ${String(leftBehind)}.`]),
  ...(waitingFor.length === 0 ? [] : [`No new copy is reported by: ${waitingFor.join(', ')}.`]),
];

function oldFileLines({ local, remote, isOffered }: OldFilesView): string[] {
  const next = isOffered
    ? 'Review them: wardkeep guardian delete-old-files --dir DIR'
    : 'They are kept until every guardian reports a new copy.';
  return [`Share files from before a reshare: ${String(local.length + remote.length)}. ${next}`];
}

/** Every report on old files has this line, so that none implies that all are gone. */
export function keptLines({ newerFiles }: SurvivalResponse): string[] {
  if (newerFiles === null) return [];
  const count = String(fileLines(newerFiles).length);
  return [
    `Kept share files that may hold backups which this node lacks: ${count}. Review them: wardkeep guardian delete-newer-files --dir DIR`,
  ];
}

export const fileLines = (files: NewerFilesView | OldFilesView, trash?: TrashView | null): string[] => [
  ...[...files.local, ...files.remote].map(
    (name) => `  ${name}${trash?.hidden.includes(name) === true ? ' (hidden version)' : ''}`,
  ),
  ...('databases' in files ? files.databases : []).map(
    ({ name }) => `  ${name} (old database, with all that was erased since)`,
  ),
];

/** Says "deleted" only if the node has seen that the storage keeps nothing. */
export const deletedLines = (files: NewerFilesView | OldFilesView, { trash }: SurvivalResponse): string[] => [
  files.remote.length === 0 || trash?.isSeen === true
    ? 'Deleted:'
    : 'Removed from their folder, but the storage may keep them in a trash or as earlier versions:',
  ...fileLines(files),
  BY_HAND,
];

/** Every report that finds no files has these lines, so that none implies more than the node can see. */
export function unseenLines({ trash }: SurvivalResponse): string[] {
  if (trash === null) return ['No storage is connected, so this node sees none of its copies.'];
  return trash.isSeen ? [] : ["This node cannot see its storage's trash or earlier versions. Look there yourself."];
}

function undeletedLines({ trash }: SurvivalResponse): string[] {
  const count = trash?.undeleted.length ?? 0;
  if (count === 0) return [];
  return [
    `Deleted copies that the storage only hid, and that still open: ${String(count)}. Let the key delete versions, or delete them on the provider's website.`,
  ];
}

export const newerFileLines = (files: NewerFilesView, trash?: TrashView | null): string[] => [
  'Share files that may be newer than the one that this node was restored from:',
  ...fileLines(files, trash),
  ...(files.restoredFileAt === null ? [] : [`The restored file is from ${formatTime(files.restoredFileAt)}.`]),
  'They may hold backups, renewals and vetoes that this node lacks. A backup that only they hold is lost with them.',
  'Ask the other guardians whether they have newer files too, and whether an owner misses a backup.',
  'If so, open that backup with these files and the sheets of their time: wardkeep emergency recover',
  'Do not restore all nodes again: they would forget what has happened since this restore.',
  'If they forgot a reshare, devices that have seen it could no longer stop a claim.',
  'Delete them once nothing is missing, and soon after a theft: enough of them open the backups of their time.',
];

function leavingLine({ step, until }: NonNullable<SurvivalResponse['leaving']>): string {
  return {
    'keep-running': `Keep this node running until ${formatTime(until)}: owners need it to find the new guardians.`,
    'await-erasure': 'Keep this node running until it has erased its old keys.',
    'delete-files': 'Delete the old share files before you shut this node down.',
    'shut-down': `You can shut this node down. ${BY_HAND}`,
  }[step];
}

export function survivalLines(survival: SurvivalResponse): string[] {
  const { answer, oldFiles, leaving, endedRuntime: ended, newerRelease } = survival;
  return [
    ...(leaving === null ? [] : [leavingLine(leaving)]),
    ...(answer === null ? [] : [...verdictLines(answer), ...answer.guardians.flatMap(guardianLines)]),
    ...(oldFiles === null ? [] : oldFileLines(oldFiles)),
    ...keptLines(survival),
    ...undeletedLines(survival),
    ...(newerRelease === null ? [] : [`Another guardian reports the newer release ${newerRelease}.`]),
    ...(ended === null ? [] : [`Node.js ${ended.version} is past its end of life, and gets no security fixes.`]),
  ];
}
