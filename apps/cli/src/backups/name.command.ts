import {
  type ClientContext,
  endNameChange,
  isSamePerson,
  listNameChanges,
  type NameChange,
  readState,
  startNameChange,
} from '@wardkeep/client/internal';
import type { Command } from 'commander';
import { z } from 'zod';
import { CliError } from '../command/cli-error.js';
import { defineCommand, type CommandOutcome, type Session } from '../command/define-command.js';
import { STATE_OPTION, stateField, withDevice } from '../command/device-state.js';
import { IDENTITY_HELP, readIdentity } from '../input/identity.js';
import { chooseOwnBackup, shownLabel, willIdsOf } from './choose-backup.js';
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

export function addNameCommands(program: Command, session: Session): void {
  const group = program.command('name').description('move your backups to a new name');

  defineCommand(group, session, {
    usage: 'change',
    summary: 'start a change of name, and list the backups to renew',
    help: IDENTITY_HELP,
    options: {
      ...STATE_OPTION,
      '--identity-file <file>': 'your new name (- for stdin; prompts if omitted)',
      '--backup <id...>': 'your backups, by id or label (default: all, if they belong to one person)',
    },
    schema: z.strictObject({
      state: stateField,
      identityFile: z.string().optional(),
      backup: z.array(z.string()).optional(),
    }),
    async run(call) {
      const { state, identityFile, backup } = call.options;
      const { input: identity } = await readIdentity(identityFile, call.terminal);
      return withDevice(call, state, async (context) => {
        const chosen = backup && (await Promise.all(backup.map((named) => chooseOwnBackup(context, named))));
        await startNameChange(context, { identity, backupIds: chosen?.map(({ backupId }) => backupId) });
        return showNameChanges(context);
      });
    },
  });

  defineCommand(group, session, {
    usage: 'show',
    summary: 'list the backups that are still under a former name',
    options: STATE_OPTION,
    schema: z.strictObject({ state: stateField }),
    run: (call) => withDevice(call, call.options.state, showNameChanges),
  });

  defineCommand(group, session, {
    usage: 'end',
    summary: 'finish or give up a change of name; every backup keeps the name that it has now',
    options: { ...STATE_OPTION, '--identity-file <file>': 'the new name, if several people are changing theirs' },
    schema: z.strictObject({ state: stateField, identityFile: z.string().optional() }),
    async run(call) {
      const { state, identityFile } = call.options;
      const wanted = identityFile === undefined ? null : (await readIdentity(identityFile, call.terminal)).input;
      return withDevice(call, state, async (context) => {
        const unrestored = await fetchUnrestored(context);
        // That call tolerates any failure, including an interrupt.
        call.signal.throwIfAborted();
        const [ended, ...others] = (await listNameChanges(context)).filter(
          ({ identity }) => wanted === null || isSamePerson(identity, wanted, context.clock.now()),
        );
        if (ended === undefined) throw new CliError('USAGE', 'no such change of name is under way');
        if (others.length > 0)
          throw new CliError('AMBIGUOUS', 'several names are changing: select one with --identity-file');
        await endNameChange(context, ended.identity);
        const left = ended.remaining.map(
          ({ label, backupId }) => `“${label || backupId}” stays under your former name.`,
        );
        return {
          json: { ended, unrestored },
          text: ['The change of name has ended.', ...left, ...unrestoredLines(unrestored)],
        };
      });
    },
  });
}
