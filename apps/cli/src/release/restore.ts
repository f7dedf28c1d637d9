import {
  backupStatus,
  claimStatus,
  ClientError,
  finishRecovery,
  recallGuess,
  restoreBackups,
  type ClaimStatusReport,
  type Recovered,
} from '@wardkeep/client/internal';
import { UNMATCHED_STEP } from '../command/name-lock-advice.js';
import { CliError } from '../command/cli-error.js';
import type { Call, CommandOutcome } from '../command/define-command.js';
import { withDevice } from '../command/device-state.js';
import { failureOf } from '../command/failure.js';
import { joinLines } from '../terminal/safe-terminal.js';
import { openBackup, type BackupOutcome, type RecoverOptions } from './open-backup.js';
import { openable, restoreLines, unavailableLines } from './restore-lines.js';
import type { SecretFiles } from './secret-files.js';

type RecoverCall = Call<RecoverOptions>;

const SEVERAL_KEYS =
  'several devices made backups under this name: add --backup with one of yours from "wardkeep claim status"';

const fetchStatus = (call: RecoverCall): Promise<ClaimStatusReport> =>
  withDevice(call, call.options.state, (context) => claimStatus(context, call.options.claim));

/** For a status that only adds to a result or an error, and so must not replace it. */
async function findStatus(call: RecoverCall): Promise<ClaimStatusReport | null> {
  try {
    return await fetchStatus(call);
  } catch (error) {
    if (error instanceof ClientError || call.signal.aborted) return null;
    throw error;
  }
}

/** @param id - of a backup or a version; any listed one if undefined */
const needsWords = ({ backups }: ClaimStatusReport, id: string | undefined): boolean =>
  backups.some(
    ({ backupId, manifestId, unlock }) => unlock !== 'name' && [backupId, manifestId, undefined].includes(id),
  );

/** The backups to start with. Words that she can give are for those that have some, and then open the others too. */
function candidatesIn(report: ClaimStatusReport, call: RecoverCall): string[] {
  const ids = openable(report).map(({ backupId }) => backupId);
  const hasWords = call.options.memorableFile !== undefined || call.terminal.isInteractive;
  const fitting = ids.filter((id) => needsWords(report, id) === hasWords);
  return fitting.length > 0 ? fitting : ids;
}

/** Passes over the backups on which this text has failed, but not to another's last guess. */
async function chooseFor(memorable: string, report: ClaimStatusReport, call: RecoverCall): Promise<string | undefined> {
  const ids = candidatesIn(report, call);
  if (ids.length < 2) return ids[0];
  const { claimId, backups } = report;
  const known = await withDevice(call, call.options.state, (context) => recallGuess(context, { claimId, memorable }));
  const wrong = new Set<string>(known.filter(({ status }) => status === 'wrong').map(({ manifestId }) => manifestId));
  const untried = backups.filter(({ manifestId }) => !wrong.has(manifestId));
  return (
    ids.find((id, at) => untried.some((each) => each.backupId === id && (at === 0 || each.guessesLeft > 1))) ?? ids[0]
  );
}

/** Says which backup the command chose for a text that failed, and how to reach the others. */
async function explainFailure(error: unknown, tried: string | undefined, call: RecoverCall): Promise<void> {
  const { code } = failureOf(error);
  const report = ['WRONG_MEMORABLE', 'BACKUP_NOT_FOUND'].includes(code) ? await findStatus(call) : null;
  if (report === null) return;
  const id = tried ?? report.backups.find(({ isMeant }) => isMeant)?.backupId;
  const isOneOfSeveral = code === 'WRONG_MEMORABLE' && id !== undefined && (report.items ?? []).length > 1;
  const hints = [
    ...(isOneOfSeveral
      ? [`The text was tried only on backup ${id}. If it is for another, name that with --backup.`]
      : []),
    ...restoreLines(report),
  ];
  if (hints.length > 0) call.terminal.err(joinLines(hints));
}

/** Anyone can enrol under a name, so among backups of several keys only the owner can say where to start. */
const hasSeveralKeys = (report: ClaimStatusReport): boolean =>
  new Set(openable(report).map(({ madeBy }) => madeBy)).size > 1;

/** Opens one of an owner's backups, or with `--all` the others too, and lists what is left. */
export async function restoreWith(
  ask: () => Promise<string>,
  outputs: SecretFiles,
  call: RecoverCall,
): Promise<CommandOutcome> {
  const { all, memorableFile } = call.options;
  let { backup } = call.options;
  const report = backup === undefined || memorableFile === undefined ? await fetchStatus(call) : null;
  const words = async (): Promise<string | null> =>
    report === null || memorableFile !== undefined || needsWords(report, backup) ? ask() : null;
  if (report !== null && backup === undefined) {
    if (hasSeveralKeys(report)) throw new CliError('USAGE', SEVERAL_KEYS);
    [backup] = candidatesIn(report, call);
    const hasOnlyWills = report.backups.length === 0 && report.wills !== undefined;
    const isDone = all && backup === undefined && (report.progress?.restored ?? 0) > 0;
    // A script that asks for one backup expects its files, so it goes on and fails.
    if (isDone || (hasOnlyWills && (all || call.terminal.isInteractive)))
      return withProgress({ opened: 0, backups: [], closed: [] }, ['There is no backup to open now.'], report);
    const typed = backup === undefined ? null : await words();
    if (typed !== null) backup = await chooseFor(typed, report, call);
    else if (backup === undefined && report.items?.some(({ deletedAt }) => deletedAt !== undefined) === true) {
      call.terminal.err(joinLines(restoreLines(report)));
      throw new CliError('USAGE', 'to restore a deleted backup, name it with --backup');
    }
  }
  const chosen = { ...call, options: { ...call.options, backup } };
  try {
    return all && backup !== undefined
      ? await restoreAll(await words(), backup, outputs, call)
      : await restoreOne(await words(), outputs, chosen);
  } catch (error) {
    if (call.options.backup === undefined) await explainFailure(error, backup, call);
    throw error;
  }
}

async function restoreOne(memorable: string | null, outputs: SecretFiles, call: RecoverCall): Promise<CommandOutcome> {
  const { recovered, json, text } = await openBackup(memorable, outputs, call);
  // Finishing may erase the key that asks for the status.
  const report = await findStatus(call);
  await finish([recovered], call);
  return withProgress(json, text, report);
}

async function restoreAll(
  memorable: string | null,
  chosen: string,
  outputs: SecretFiles,
  call: RecoverCall,
): Promise<CommandOutcome> {
  const outcomes: BackupOutcome[] = [];
  const open = async (backup: string): Promise<Recovered> => {
    const options = { ...call.options, backup, ownVersion: call.options.ownVersion === true && backup === chosen };
    const outcome = await openBackup(memorable, outputs, { ...call, options });
    outcomes.push(outcome);
    return outcome.recovered;
  };
  const { state, claim: claimId } = call.options;
  const { opened, report, stopped } = await withDevice(call, state, () =>
    restoreBackups({
      backup: chosen,
      open,
      status: () => fetchStatus(call),
      statusOf: (backupId) => withDevice(call, state, (context) => backupStatus(context, { claimId, backupId })),
    }),
  );
  const text = outcomes.flatMap((each) => each.text);
  if (call.signal.aborted) {
    call.terminal.err(joinLines(text));
    throw new CliError('INTERRUPTED', 'interrupted: run the same command again for the other backups');
  }
  await finish(opened, call);
  const failures = stopped === null ? [] : [{ backupId: stopped.backupId, reason: failureOf(stopped.error).code }];
  const closed = failures.filter(({ backupId }) => backupId !== null);
  const stops = failures.map(
    ({ backupId, reason }) => `Stopped${backupId === null ? '' : ` at backup ${backupId}`} (${reason}).`,
  );
  return withProgress(
    { opened: opened.length, backups: outcomes.map(({ json }) => json), closed },
    [...text, ...stops],
    report,
  );
}

async function finish(opened: readonly Recovered[], call: RecoverCall): Promise<void> {
  if (call.signal.aborted) return;
  await withDevice(call, call.options.state, async (context) => {
    for (const each of opened) await finishRecovery(context, { ...each, claimId: call.options.claim });
  });
}

function withProgress(json: object, text: readonly string[], report: ClaimStatusReport | null): CommandOutcome {
  if (report === null)
    return {
      json: { ...json, left: null, wills: null, progress: null },
      text: [...text, 'The guardians did not say whether anything is left. Run: wardkeep claim status'],
    };
  const { items = [], wills = [], progress = null } = report;
  const left = items.filter(({ status }) => status !== 'restored').map(({ backupId }) => backupId);
  return {
    json: { ...json, left, wills, progress, hasUnmatched: report.hasUnmatched },
    text: [
      ...text,
      ...unavailableLines(progress?.unavailable),
      ...restoreLines(report),
      ...(report.hasUnmatched ? [`Also, ${UNMATCHED_STEP}`] : []),
    ],
  };
}
