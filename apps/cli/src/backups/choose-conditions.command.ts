import { chooseConditions, fetchConditions, type OfferedConditions } from '@wardkeep/client/internal';
import type { Command } from 'commander';
import * as z from 'zod';
import { defineCommand, type Session } from '../command/define-command.js';
import { STATE_OPTION, stateField, withDevice } from '../command/device-state.js';
import { chooseOwnBackup, OWN_BACKUP_OPTION } from './choose-backup.js';
import { policyLines } from './policy.view.js';

export const CONDITIONS_OPTION = { '--conditions <id>': 'the conditions that are yours, from the printed list' };

export const offerLines = (backupId: string, offered: readonly OfferedConditions[]): string[] =>
  offered.flatMap((each) => [
    `Conditions ${each.id}${each.isVoid ? ' (set when someone else may have had your device)' : ''}:`,
    ...policyLines(backupId, each, null).map((line) => `  ${line}`),
  ]);

export const choiceLines = (backupId: string, offered: readonly OfferedConditions[]): string[] => [
  ...offerLines(backupId, offered),
  `Nothing is signed until you choose the last ones that you set: wardkeep policy choose --backup=${backupId} --conditions=ID`,
  'You can change them only afterwards. If none are yours, tell your guardians.',
];

export function defineChooseConditions(group: Command, session: Session): void {
  defineCommand(group, session, {
    usage: 'choose',
    summary: 'after a recovery, list the conditions that a thief may have changed, and keep yours',
    options: { ...STATE_OPTION, ...OWN_BACKUP_OPTION, ...CONDITIONS_OPTION },
    schema: z.strictObject({ state: stateField, backup: z.string().optional(), conditions: z.string().optional() }),
    run: (call) =>
      withDevice(call, call.options.state, async (context) => {
        const { backup, conditions } = call.options;
        const { backupId, federationId } = await chooseOwnBackup(context, backup);
        if (conditions === undefined) {
          const offered = await fetchConditions(context, backupId, federationId);
          const text = offered.length === 0 ? ['There is nothing to choose.'] : choiceLines(backupId, offered);
          return { json: { backupId, conditions: offered }, text };
        }
        const guardians = await chooseConditions(context, { backupId, federationId, conditions });
        return {
          json: { backupId, chosen: conditions, guardians },
          text: [`Your conditions are signed. To finish the recovery, run: wardkeep renew --backup=${backupId}`],
        };
      }),
  });
}
