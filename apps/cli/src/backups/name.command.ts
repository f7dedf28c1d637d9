import { endNameChange, isSamePerson, listNameChanges, startNameChange } from '@wardkeep/client/internal';
import type { Command } from 'commander';
import * as z from 'zod';
import { CliError } from '../command/cli-error.js';
import { defineCommand, type Session } from '../command/define-command.js';
import { STATE_OPTION, stateField, withDevice } from '../command/device-state.js';
import { IDENTITY_HELP, readIdentity } from '../input/identity.js';
import { chooseOwnBackup } from './choose-backup.js';
import { fetchUnrestored, unrestoredLines } from './unrestored.js';
import { showNameChanges } from './name-changes.js';

export function addNameCommands(group: Command, session: Session): void {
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
