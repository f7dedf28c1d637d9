import { rehearse, type RehearsalResult } from '@wardkeep/client/internal';
import type { Command } from 'commander';
import { z } from 'zod';
import { defineCommand, type Session } from '../command/define-command.js';
import { STATE_OPTION, stateField, withDevice } from '../command/device-state.js';
import { readMemorable } from '../input/ask-secret.js';
import { chooseOwnBackup, OWN_BACKUP_OPTION } from './choose-backup.js';

const RENEW = 'If you are unsure, set new memorable information while you still have the secret: wardkeep rotate';

function linesOf({ outcome, guessesLeft }: RehearsalResult): string[] {
  return {
    right: ['That is the right memorable information.'],
    wrong: [`Wrong. Rehearsals left: ${String(guessesLeft)}. A recovery has its own guesses.`, RENEW],
    'used-up': ['Not tested: the rehearsals of this version are used up. A recovery has its own guesses.', RENEW],
    unsupported: ['Not tested: some guardians must upgrade first.', RENEW],
    'heirs-only': ['Not tested: only heirs can open this item, so it has no memorable information.'],
  }[outcome];
}

/** `rehearse`. */
export function addRehearseCommand(program: Command, session: Session): void {
  defineCommand(program, session, {
    usage: 'rehearse',
    summary: 'test your memorable information with the guardians, without a claim',
    options: {
      ...STATE_OPTION,
      ...OWN_BACKUP_OPTION,
      '--memorable-file <file>': "the owner's memorable information (- for stdin; prompts if omitted)",
    },
    schema: z.strictObject({ state: stateField, backup: z.string().optional(), memorableFile: z.string().optional() }),
    async run(call) {
      const { state, backup, memorableFile } = call.options;
      const result = await withDevice(call, state, async (context) => {
        const { backupId, federationId } = await chooseOwnBackup(context, backup);
        const memorable = await readMemorable(memorableFile, call.terminal, { isNew: false });
        return { backupId, ...(await rehearse(context, { backupId, federationId, memorable })) };
      });
      return { json: result, text: linesOf(result) };
    },
  });
}
