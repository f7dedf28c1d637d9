import { deleteBackup, dropEnrolment, readState } from '@wardkeep/client/internal';
import { LIMITS } from '@wardkeep/protocol/internal';
import type { Command } from 'commander';
import * as z from 'zod';
import { CliError } from '../command/cli-error.js';
import { defineAction, type Session } from '../command/define-command.js';
import { STATE_OPTION, stateField, withDevice } from '../command/device-state.js';
import { formatDuration, formatTime } from '../terminal/time.js';
import { chooseOwnBackup, findUnfinished, OWN_BACKUP_OPTION } from './choose-backup.js';

export function defineDeleteCommand(command: Command, session: Session): void {
  defineAction(command, session, {
    help: `The delay is ${formatDuration(LIMITS.ownerChangeSeconds)}, or ${formatDuration(LIMITS.looserInheritanceSeconds)} if heirs can open the backup. This erases nothing, because a thief could do it too. Guardians keep the backup until you run erase and meet them. An enrolment that was never finished is discarded at once.`,
    options: { ...STATE_OPTION, ...OWN_BACKUP_OPTION },
    schema: z.strictObject({ state: stateField, backup: z.string().optional() }),
    async run(call) {
      const { state, backup } = call.options;
      const confirm = async (label: string): Promise<void> => {
        if (!call.terminal.isInteractive) return;
        const answer = await call.terminal.ask(`Delete the backup “${label}”? Type delete: `);
        if (answer !== 'delete') throw new CliError('NOT_CONFIRMED', 'nothing was deleted');
      };
      return withDevice(call, state, async (context) => {
        const unfinished = findUnfinished(await readState(context), backup);
        if (unfinished !== undefined) {
          await confirm(unfinished.label);
          await dropEnrolment(context, unfinished.backupId);
          return {
            json: { backupId: unfinished.backupId, effectiveAt: context.clock.now(), guardians: [] },
            text: [`Discarded the unfinished enrolment ${unfinished.backupId}.`],
          };
        }
        const { backupId, federationId, label } = await chooseOwnBackup(context, backup);
        await confirm(label);
        const { effectiveAt, outcomes } = await deleteBackup(context, backupId, federationId);
        return {
          json: { backupId, effectiveAt, guardians: outcomes },
          text: [
            `Deleted backup ${backupId}. After ${formatTime(effectiveAt)}, no new claim opens it.`,
            `It is closed, not erased. To have your guardians erase it: wardkeep erase --backup=${backupId}`,
          ],
        };
      });
    },
  });
}
