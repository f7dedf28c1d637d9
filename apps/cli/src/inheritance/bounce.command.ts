import type { CaseView } from '@wardkeep/operator';
import type { Command } from 'commander';
import * as z from 'zod';
import { caseOutcome, chooseBackup, CLAIM_ARGUMENT, findCase, getCase } from '../cases/find-case.js';
import { defineCommand, type Session } from '../command/define-command.js';
import { consoleOf, DIR_OPTION, dirField } from '../node/node-console.js';

/** The length of an id in the `Wardkeep-Backup` header. */
const MIN_PREFIX_LENGTH = 8;

/** @throws CliError USAGE, AMBIGUOUS */
export function chooseBounced(view: CaseView, named: string | undefined): string {
  const isPrefix = named !== undefined && named.length >= MIN_PREFIX_LENGTH;
  const prefixed = isPrefix ? view.backups.filter(({ backupId }) => backupId.startsWith(named)) : [];
  return (prefixed.length > 0 ? chooseBackup({ ...view, backups: prefixed }, undefined) : chooseBackup(view, named))
    .backupId;
}

/** `case bounce`. */
export function defineBounceCommand(group: Command, session: Session): void {
  defineCommand(group, session, {
    usage: 'bounce <claim>',
    args: [CLAIM_ARGUMENT],
    summary: "record that email to the owner bounced, which restores the heirs' longer wait on this node",
    help: [
      'This cannot be undone, and other guardians are not told. Heirs wait longer only once too few guardians for a quorum',
      'still have the shorter wait, so ask the others to record it too. wardkeep case hold gives them two weeks.',
    ].join('\n'),
    options: {
      ...DIR_OPTION,
      '--backup <id>':
        'backup id, or its start as in the Wardkeep-Backup header of the bounced email; optional if there is only one',
    },
    schema: z.strictObject({ dir: dirField, backup: z.string().optional() }),
    async run({ options: { dir, backup }, args: [claim = ''] }) {
      const node = consoleOf(dir);
      const view = await getCase(node, await findCase(node, claim));
      return caseOutcome(
        await node.send('bounce', {
          params: { claimId: view.claimId },
          body: { backupId: chooseBounced(view, backup) },
        }),
      );
    },
  });
}
