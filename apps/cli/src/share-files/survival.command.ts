import { isDeletionRisky, type SurvivalResponse } from '@wardkeep/protocol/internal';
import type { Command } from 'commander';
import { z } from 'zod';
import { NodeError } from '../command/cli-error.js';
import { defineCommand, type Session } from '../command/define-command.js';
import { consoleOf, DIR_OPTION, dirField, type NodeConsole } from '../node/node-console.js';
import { BY_HAND, riskLines } from './survival.view.js';

/** @returns Null for a node that still runs a release without copies. */
export async function findSurvivalOf(node: NodeConsole): Promise<SurvivalResponse | null> {
  try {
    return await node.send('survival');
  } catch (error) {
    if (error instanceof NodeError && error.code === 'NOT_FOUND') return null;
    throw error;
  }
}

export function addOldFilesCommand(group: Command, session: Session): void {
  defineCommand(group, session, {
    usage: 'delete-old-files',
    summary: "delete this guardian's scheduled share files and copies from before the last reshare",
    help: 'Without --yes, the command only lists the files and what their deletion would put at risk.',
    options: {
      ...DIR_OPTION,
      '--yes': 'delete the files',
      '--accept-risk': 'also if they may be the last that open some backups',
    },
    schema: z.strictObject({ dir: dirField, yes: z.boolean().default(false), acceptRisk: z.boolean().default(false) }),
    async run({ options: { dir, yes, acceptRisk } }) {
      const node = consoleOf(dir);
      const { oldFiles } = await node.send('survival');
      const json = { oldFiles, deleted: yes && oldFiles !== null };
      if (oldFiles === null) return { json, text: ['This node finds no share files from before a reshare.'] };
      const names = [...oldFiles.local, ...oldFiles.remote].map((name) => `  ${name}`);
      if (!yes) {
        const next = `Nothing was deleted. To delete them, add --yes${isDeletionRisky(oldFiles) ? ' --accept-risk' : ''}`;
        return { json, text: ['Share files from before a reshare:', ...names, ...riskLines(oldFiles), next] };
      }
      await node.send('deleteOldShareFiles', { body: { epoch: oldFiles.epoch, acceptsRisk: acceptRisk } });
      return { json, text: ['Deleted:', ...names, BY_HAND] };
    },
  });
}
