import { type ClientContext, listNameChanges, type NameChange, readState } from '@wardkeep/client/internal';
import type { CommandOutcome } from '../command/define-command.js';
import { shownLabel, willIdsOf } from './choose-backup.js';
import { nameOf } from './policy.view.js';
import { fetchUnrestored, unrestoredLines } from './unrestored.js';

function nameChangeLines(
  { identity, renewed, remaining }: NameChange,
  isRecovering: boolean,
  willIds: readonly string[],
): string[] {
  const next = isRecovering ? 'Your heirs need both names for now.' : 'Tell your heirs, then run wardkeep name end.';
  return [
    `${String(renewed.length)} of ${String(renewed.length + remaining.length)} backups are under the name ${nameOf(identity)}.`,
    ...remaining.map((item) => `  Still under your former name: “${shownLabel(item, willIds)}” (${item.backupId})`),
    remaining.length === 0
      ? `A claim under your former name no longer finds them. ${next}`
      : 'Renew each with wardkeep renew and the new name. Until then, a recovery needs one claim for each name.',
  ];
}

export async function showNameChanges(context: ClientContext): Promise<CommandOutcome> {
  const unrestored = await fetchUnrestored(context);
  const nameChanges = await listNameChanges(context);
  const { backups, enrolments } = await readState(context);
  const willIds = willIdsOf(backups);
  const unfinished = enrolments
    .filter(({ backupVersion }) => backupVersion === 1)
    .map(
      ({ label, backupId }) =>
        `“${label || backupId}” is unfinished and keeps its name. Finish it, then run wardkeep name change for it.`,
    );
  const lines = nameChanges.flatMap((change) => nameChangeLines(change, unrestored.length > 0, willIds));
  return {
    json: { nameChanges, unrestored },
    text:
      lines.length === 0
        ? ['No change of name is under way.']
        : [...lines, ...unfinished, ...unrestoredLines(unrestored)],
  };
}
