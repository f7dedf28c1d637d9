import { keepUnchanged, listUnfinishedChanges, type UnfinishedChange } from '@wardkeep/client/internal';
import type { Command } from 'commander';
import { z } from 'zod';
import { CliError } from '../command/cli-error.js';
import { defineCommand, type Session } from '../command/define-command.js';
import { STATE_OPTION, stateField, withDevice } from '../command/device-state.js';
import { chooseOwnBackup, OWN_BACKUP_OPTION } from './choose-backup.js';

function adviceFor({ subject, backupId, changedId }: UnfinishedChange): [fact: string, remedy: string] {
  const renew = `wardkeep renew --backup=${backupId}`;
  const other = changedId ?? 'another backup';
  switch (subject) {
    case 'heir':
      return [
        `still names an heir whom you removed from ${other}`,
        `Remove that heir: wardkeep beneficiary --backup=${backupId} --remove FILE`,
      ];
    case 'memorable':
      return [`lacks the new memorable information of ${other}`, `Give it the same: ${renew} --new-memorable`];
    case 'phrase':
      return [`may have an earlier secret phrase than ${other}`, `Give it the same: ${renew}`];
    case 'known-phrase':
      return ['has a secret phrase that a removed heir may know', `Give it a new one: ${renew}`];
    case 'mail':
      return [
        `has another warning address than ${other}`,
        `Set one for all: wardkeep mail set --backup=${backupId} --mail ADDRESS`,
      ];
  }
}

/** What each item still lacks, and the two ways to end that. */
export const unfinishedChangeLines = (changes: readonly UnfinishedChange[]): string[] =>
  changes.flatMap((change) => {
    const { subject, backupId } = change;
    const [fact, remedy] = adviceFor(change);
    const keep = `wardkeep keep ${subject === 'known-phrase' ? 'phrase' : subject} --backup=${backupId}`;
    return [`TO DO: backup ${backupId} ${fact}.`, `  ${remedy}`, `  Or leave it as it is: ${keep}`];
  });

/** `keep`. */
export function addKeepCommand(program: Command, session: Session): void {
  defineCommand(program, session, {
    usage: 'keep <what>',
    args: ['heir, memorable, phrase or mail'],
    summary: 'leave a backup out of a change that you made to another, and end the reminder',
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
