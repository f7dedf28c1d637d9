import type { AfterRestoreResponse } from '@wardkeep/operator';
import type { Command } from 'commander';
import * as z from 'zod';
import { defineCommand, type Session } from '../command/define-command.js';
import { formatTime } from '../terminal/time.js';
import { consoleOf, DIR_OPTION, dirField } from './node-console.js';

/** `guardian restart-all-waits|drop-renewals`. */
export function addAfterRestoreCommands(group: Command, session: Session): void {
  defineCommand(group, session, {
    usage: 'restart-all-waits',
    summary: 'restart every waiting period, so that a node paused by a restore can release again',
    help: 'Use it when too few guardians kept their records. Owners are warned again and asked to repeat their recent changes, and nothing is released for at least seven days. It does nothing unless the node is paused.',
    options: { ...DIR_OPTION },
    schema: z.strictObject({ dir: dirField }),
    async run({ options: { dir } }) {
      const result = await consoleOf(dir).send('restartAllWaits');
      return { json: { ...result }, text: [restartLine(result)] };
    },
  });

  defineCommand(group, session, {
    usage: 'drop-renewals',
    summary: 'agree to give up the renewals that a restore lost, and bring back the versions before them',
    help: 'Restore any newer share file first, because this cannot be undone. It needs as many guardians as a claim does. An older version opens only to new claims, under the conditions of both versions, and its owner is told.',
    options: { ...DIR_OPTION },
    schema: z.strictObject({ dir: dirField }),
    async run({ options: { dir } }) {
      const result = await consoleOf(dir).send('dropRenewals');
      const { count } = result.lostRenewals;
      const waiting = `Agreed. Backups that wait for other guardians to agree: ${String(count)}.`;
      return { json: { ...result }, text: [count === 0 ? 'No lost renewal is left to drop.' : waiting] };
    },
  });
}

const restartLine = ({ restartedAt }: AfterRestoreResponse): string =>
  restartedAt === null
    ? 'This node is not paused, so no waiting period was restarted.'
    : `Every waiting period started again at ${formatTime(restartedAt)}, and lasts at least seven days from then. Open claims need new approvals.`;
