import { keepUnchanged, listUnfinishedChanges } from '@wardkeep/client/internal';
import type { Command } from 'commander';
import * as z from 'zod';
import { CliError } from '../command/cli-error.js';
import { defineAction, type Session } from '../command/define-command.js';
import { STATE_OPTION, stateField, withDevice } from '../command/device-state.js';
import { chooseOwnBackup, OWN_BACKUP_OPTION } from './choose-backup.js';
import { unfinishedChangeLines } from './unfinished-changes.js';

export function defineKeepCommand(command: Command, session: Session): void {
  command.argument('<what>', 'heir, memorable, phrase or mail');
  defineAction(command, session, {
    options: { ...STATE_OPTION, ...OWN_BACKUP_OPTION },
    schema: z.strictObject({ state: stateField, backup: z.string().optional() }),
    run: (call) =>
      withDevice(call, call.options.state, async (context) => {
        const [subject] = call.args;
        if (subject !== 'heir' && subject !== 'memorable' && subject !== 'phrase' && subject !== 'mail')
          throw new CliError('USAGE', 'say what to keep: heir, memorable, phrase or mail');
        const { backupId } = await chooseOwnBackup(context, call.options.backup);
        await keepUnchanged(context, backupId, subject);
        const unfinishedChanges = await listUnfinishedChanges(context);
        return {
          json: { backupId, subject, unfinishedChanges },
          text: [`Noted: backup ${backupId} stays as it is.`, ...unfinishedChangeLines(unfinishedChanges)],
        };
      }),
  });
}
