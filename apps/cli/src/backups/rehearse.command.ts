import { rehearse, WrongMemorableError, type RehearsalResult } from '@wardkeep/client/internal';
import type { Command } from 'commander';
import * as z from 'zod';
import { CliError } from '../command/cli-error.js';
import { defineAction, type Session } from '../command/define-command.js';
import { STATE_OPTION, stateField, withDevice } from '../command/device-state.js';
import { readMemorable } from '../input/ask-secret.js';
import { chooseOwnBackup, OWN_BACKUP_OPTION, pathsOf } from './choose-backup.js';
import { askingAboutClaims } from './open-claims.js';

const lockedByName = (): CliError =>
  new CliError('USAGE', 'this backup is locked by your name, so it has no memorable information');

/** Scripts rely on the exit code, so only a right answer succeeds. */
function requireRight({ outcome, guessesLeft }: RehearsalResult): void {
  if (outcome === 'wrong') throw Object.assign(new WrongMemorableError(guessesLeft), { extras: { outcome } });
  if (outcome === 'used-up')
    throw new CliError('REHEARSALS_USED_UP', 'not tested: the rehearsals of this version are used up');
  if (outcome === 'locked-by-name') throw lockedByName();
  if (outcome === 'heirs-only')
    throw new CliError('USAGE', 'only heirs can open this item, so it has no memorable information');
}

export function defineRehearseCommand(command: Command, session: Session): void {
  defineAction(command, session, {
    options: {
      ...STATE_OPTION,
      ...OWN_BACKUP_OPTION,
      '--memorable-file <file>': "the owner's memorable information (- for stdin; prompts if omitted)",
    },
    schema: z.strictObject({ state: stateField, backup: z.string().optional(), memorableFile: z.string().optional() }),
    async run(call) {
      const { state, backup, memorableFile } = call.options;
      const result = await withDevice(call, state, async (context) => {
        const { backupId, federationId, manifest } = await chooseOwnBackup(context, backup);
        if (memorableFile === undefined && pathsOf(manifest).lock === 'name') throw lockedByName();
        const memorable = await readMemorable(memorableFile, call.terminal, { isNew: false });
        const test = () => rehearse(context, { backupId, federationId, memorable });
        return { backupId, ...(await askingAboutClaims(context, call.terminal, test)) };
      });
      requireRight(result);
      return { json: result, text: ['That is the right memorable information.'] };
    },
  });
}
