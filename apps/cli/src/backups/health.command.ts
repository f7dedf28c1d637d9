import { setTimeout } from 'node:timers/promises';
import type { BackupHealthResponse } from '@wardkeep/operator';
import type { Command } from 'commander';
import * as z from 'zod';
import { defineCommand, type Session } from '../command/define-command.js';
import { DIR_OPTION, dirField, consoleOf } from '../node/node-console.js';
import { healthLines, repairLines } from './health.view.js';

const POLL_MS = 500;

/** `guardian scrub|repair`. */
export function addHealthCommands(group: Command, session: Session): void {
  defineCommand(group, session, {
    usage: 'scrub',
    summary: 'verify every stored backup, fetch damaged data from peers, and count healthy holders',
    help: 'The node also scrubs monthly. The scrub continues if this command is interrupted. The exit code is 0 regardless of the findings; scripts should read --json.',
    options: { ...DIR_OPTION, '--detach': 'start the scrub and return; wardkeep guardian status shows its progress' },
    schema: z.strictObject({ dir: dirField, detach: z.boolean().default(false) }),
    async run({ options: { dir, detach }, terminal, signal }) {
      const node = consoleOf(dir);
      let health = await node.send('scrub');
      for (let shown = ''; health.isChecking && !detach;) {
        const line = progressLine(health);
        if (terminal.showsProgress && line !== shown) terminal.err(`${line}\n`);
        shown = line;
        await setTimeout(POLL_MS, undefined, { signal });
        health = await node.send('backupHealth');
      }
      return { json: { ...health }, text: healthLines(health) };
    },
  });

  defineCommand(group, session, {
    usage: 'repair',
    summary: 'agree to the refresh that restores missing shares',
    help: 'The refresh starts once every guardian has agreed. It changes neither guardians nor thresholds. It also switches a suite 1 federation to suite 2, which cannot be undone.',
    options: {
      ...DIR_OPTION,
      '--automatic <on|off>':
        "instead of agreeing now, set whether this guardian agrees automatically after 24 hours' notice",
    },
    schema: z.strictObject({ dir: dirField, automatic: z.enum(['on', 'off']).optional() }),
    async run({ options: { dir, automatic } }) {
      const node = consoleOf(dir);
      const health = await (automatic === undefined
        ? node.send('repair')
        : node.send('setAutomaticRepair', { body: { isAutomatic: automatic === 'on' } }));
      const setting = automatic === undefined ? [] : [`Automatic repair is ${automatic}.`];
      return { json: { ...health }, text: [...setting, ...repairLines(health.repair)] };
    },
  });
}

/** Changes in steps of five percent. */
function progressLine({ scrub }: BackupHealthResponse): string {
  if (scrub?.finishedAt !== null) return 'Comparing with the other guardians';
  return `Verifying: ${String(5 * Math.floor((20 * scrub.checked) / Math.max(1, scrub.total)))}%`;
}
