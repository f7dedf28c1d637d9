import { requestErasure } from '@wardkeep/client/internal';
import type { Command } from 'commander';
import * as z from 'zod';
import { defineAction, type Session } from '../command/define-command.js';
import { STATE_OPTION, stateField, withDevice } from '../command/device-state.js';
import { chooseOwnBackup, OWN_BACKUP_OPTION } from './choose-backup.js';
import { meetingAdvice } from './closed.view.js';

export function defineEraseCommand(command: Command, session: Session): void {
  defineAction(command, session, {
    help: 'The request erases nothing, because a thief could make it too. Meet your guardians with your ID, and they sign. check-up shows how far they are.',
    options: { ...STATE_OPTION, ...OWN_BACKUP_OPTION },
    schema: z.strictObject({ state: stateField, backup: z.string().optional() }),
    run: (call) =>
      withDevice(call, call.options.state, async (context) => {
        const { backupId, federationId, endsAt } = await chooseOwnBackup(context, call.options.backup);
        const { outcomes } = await requestErasure(context, backupId, federationId);
        const what = endsAt === undefined ? 'the earlier versions of backup' : 'backup';
        return {
          json: { backupId, guardians: outcomes },
          text: [`Asked the guardians to erase ${what} ${backupId}. Nothing is erased yet.`, meetingAdvice(backupId)],
        };
      }),
  });
}
