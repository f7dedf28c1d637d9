import { isDeletionRisky } from '@wardkeep/protocol/internal';
import type { Command } from 'commander';
import * as z from 'zod';
import { defineCommand, type Session } from '../command/define-command.js';
import { consoleOf, DIR_OPTION, dirField } from '../node/node-console.js';
import { deletedLines, fileLines, keptLines, newerFileLines, riskLines, unseenLines } from './survival.view.js';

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
      const survival = await node.send('survival');
      const { oldFiles, newerFiles, trash } = survival;
      const kept = keptLines(survival);
      const json = { oldFiles, newerFiles, trash, deleted: yes && oldFiles !== null };
      if (oldFiles === null)
        return {
          json,
          text: [
            ...kept,
            `This node finds no ${newerFiles === null ? '' : 'other '}share files from before a reshare.`,
            ...unseenLines(survival),
          ],
        };
      if (!yes) {
        const names = fileLines(oldFiles, trash);
        const next = `Nothing was deleted. To delete them, add --yes${isDeletionRisky(oldFiles) ? ' --accept-risk' : ''}`;
        return { json, text: ['Share files from before a reshare:', ...names, ...riskLines(oldFiles), next, ...kept] };
      }
      const after = await node.send('deleteOldShareFiles', {
        body: { epoch: oldFiles.epoch, acceptsRisk: acceptRisk },
      });
      return { json: { ...json, trash: after.trash }, text: [...deletedLines(oldFiles, after), ...kept] };
    },
  });
}

export function addNewerFilesCommand(group: Command, session: Session): void {
  defineCommand(group, session, {
    usage: 'delete-newer-files',
    summary: 'review or delete the share files that a former machine may have made after the restored one',
    help: 'Without --confirm, the command only lists the files, says what they may hold, and prints the code for that list.',
    options: { ...DIR_OPTION, '--confirm <code>': 'delete the files that were listed with this code' },
    schema: z.strictObject({ dir: dirField, confirm: z.string().optional() }),
    async run({ options: { dir, confirm } }) {
      const node = consoleOf(dir);
      const survival = await node.send('survival');
      const { newerFiles, trash } = survival;
      const json = { newerFiles, trash, deleted: confirm !== undefined && newerFiles !== null };
      if (newerFiles === null)
        return {
          json,
          text: [
            'This node knows of no newer share files. It sees only the storage that is connected.',
            ...(trash === null ? [] : unseenLines(survival)),
          ],
        };
      if (confirm === undefined) {
        const next = `Nothing was deleted. To delete them, add --confirm ${newerFiles.listId}`;
        return { json, text: [...newerFileLines(newerFiles, trash), next] };
      }
      const after = await node.send('deleteNewerShareFiles', { body: { listId: confirm } });
      return { json: { ...json, trash: after.trash }, text: [...deletedLines(newerFiles, after), ...keptLines(after)] };
    },
  });
}
