import { checkInForOwner } from '@wardkeep/client/internal';
import type { Command } from 'commander';
import * as z from 'zod';
import { defineAction, type Session } from '../command/define-command.js';
import { STATE_OPTION, stateField, withDevice } from '../command/device-state.js';
import { formatTime } from '../terminal/time.js';
import { chooseOwner } from './choose-backup.js';
import { askingAboutClaims } from './open-claims.js';

export function defineCheckInCommand(command: Command, session: Session): void {
  defineAction(command, session, {
    help: 'While a claim of your death is open, it asks who you are, and then vetoes that claim. Without a terminal it fails instead.',
    options: {
      ...STATE_OPTION,
      '--backup <id>': 'any one of your backups; required if this folder may hold several people’s',
    },
    schema: z.strictObject({ state: stateField, backup: z.string().optional() }),
    async run(call) {
      const { state, backup } = call.options;
      const { backupIds, at, outcomes } = await withDevice(call, state, async (context) => {
        const chosen = await chooseOwner(context, backup);
        return askingAboutClaims(context, call.terminal, () =>
          checkInForOwner(context, [chosen.backupId], chosen.federationId),
        );
      });
      return {
        json: { backupId: backupIds[0], backupIds, at, guardians: outcomes },
        text: backupIds.map((backupId) => `Checked in for backup ${backupId}: ${formatTime(at)}.`),
      };
    },
  });
}
