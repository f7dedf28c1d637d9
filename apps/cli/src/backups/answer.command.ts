import {
  answerDoubt,
  answerRelease,
  confirmOwnClaim,
  hasNewBackup,
  isDoubted,
  readState,
} from '@wardkeep/client/internal';
import type { Command } from 'commander';
import * as z from 'zod';
import { CliError } from '../command/cli-error.js';
import { defineAction, type Session } from '../command/define-command.js';
import { STATE_OPTION, stateField, withDevice } from '../command/device-state.js';
import { acceptLossField, confirmSideEffect } from './consent.js';

const NO_NEW_BACKUP = {
  warning:
    'this folder has no backup of a new seed. Once this one is closed, your guardians may hold nothing that restores your money.',
  remedy: 'first back up the new wallet with wardkeep enrol, or to close this backup anyway, pass --accept-loss',
};
const UNPROTECTED = 'NOT PROTECTED: this folder has no backup of your new wallet. Make one: wardkeep enrol';

export function defineAnswerCommand(command: Command, session: Session): void {
  command.argument(
    '<answer>',
    'mine; moved if you have moved your funds; not-mine for a doubted backup that is someone else’s',
  );
  defineAction(command, session, {
    help: 'The answer stays in this folder, and guardians do not hear of it, except that moved closes a backup which you recovered with a doubt. To stop a claim, use veto.',
    options: {
      ...STATE_OPTION,
      '--backup <id>': 'the backup that was opened or is doubted, as wardkeep check-up names it',
      '--claim <id>': 'with mine: the open recovery that is yours',
      '--accept-loss': 'with moved: close a doubted backup without asking, even if this folder has no new one',
    },
    schema: z.strictObject({
      state: stateField,
      backup: z.string().optional(),
      claim: z.string().optional(),
      acceptLoss: acceptLossField,
    }),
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
        const state = await readState(context);
        const doubted = state.backups.find((each) => each.backupId === backupId && isDoubted(each));
        if (doubted !== undefined && claimId === undefined && (answer === 'moved' || answer === 'not-mine')) {
          if (answer === 'moved' && doubted.endsAt === undefined && !hasNewBackup(state, doubted, context.clock.now()))
            await confirmSideEffect(NO_NEW_BACKUP, call.options.acceptLoss, call.terminal);
          const isEnrolled = await answerDoubt(context, doubted.backupId, answer);
          const fate = answer === 'moved' ? 'is deleted' : 'is left for its owner to recover. Tell your guardians';
          return {
            json: { answer, backupId, hasNewBackup: isEnrolled },
            text: [`Backup ${doubted.backupId} ${fate}.`, ...(answer === 'moved' && !isEnrolled ? [UNPROTECTED] : [])],
          };
        }
        if ((answer !== 'mine' && answer !== 'moved') || backupId === undefined || claimId !== undefined)
          throw new CliError(
            'USAGE',
            'answer mine or moved with --backup, not-mine with a doubted backup, or mine with --claim',
          );
        await answerRelease(context, backupId, answer);
        return { json: { answer, backupId }, text: [`Noted: the warning about backup ${backupId} has ended.`] };
      }),
  });
}
