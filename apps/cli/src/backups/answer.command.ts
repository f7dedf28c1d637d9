import { answerRelease, confirmOwnClaim } from '@wardkeep/client/internal';
import type { Command } from 'commander';
import { z } from 'zod';
import { CliError } from '../command/cli-error.js';
import { defineCommand, type Session } from '../command/define-command.js';
import { STATE_OPTION, stateField, withDevice } from '../command/device-state.js';

/** `answer`. */
export function addAnswerCommand(program: Command, session: Session): void {
  defineCommand(program, session, {
    usage: 'answer <answer>',
    args: ['mine, or moved if you have moved your funds'],
    summary: 'say that a recovery from another device is yours, or end the warning that a backup was opened',
    help: 'The answer stays in this folder, and guardians do not hear of it. To stop a claim, use veto.',
    options: {
      ...STATE_OPTION,
      '--backup <id>': 'the backup that was opened, as wardkeep check-up names it',
      '--claim <id>': 'with mine: the open recovery that is yours',
    },
    schema: z.strictObject({ state: stateField, backup: z.string().optional(), claim: z.string().optional() }),
    run: (call) =>
      withDevice(call, call.options.state, async (context) => {
        const { backup: backupId, claim: claimId } = call.options;
        const [answer] = call.args;
        if (answer === 'mine' && claimId !== undefined && backupId === undefined) {
          await confirmOwnClaim(context, claimId);
          return {
            json: { answer, claimId },
            text: ['Noted: if that claim is a recovery, you can save while it is open.'],
          };
        }
        if ((answer !== 'mine' && answer !== 'moved') || backupId === undefined || claimId !== undefined)
          throw new CliError('USAGE', 'answer mine or moved with --backup, or mine with --claim');
        await answerRelease(context, backupId, answer);
        return { json: { answer, backupId }, text: [`Noted: the warning about backup ${backupId} has ended.`] };
      }),
  });
}
