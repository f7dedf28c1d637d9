import { readState, testSecretPhrase } from '@wardkeep/client/internal';
import type { Command } from 'commander';
import * as z from 'zod';
import { CliError } from '../command/cli-error.js';
import { defineAction, type Session } from '../command/define-command.js';
import { STATE_OPTION, stateField, withDevice } from '../command/device-state.js';
import { readMemorable } from '../input/ask-secret.js';
import { pathsOf } from './choose-backup.js';

const VERDICTS = {
  match: 'the phrase opens it',
  mismatch: 'the phrase does NOT open it',
  unknown: 'cannot be tested until you renew it',
} as const;

export function defineTestPhraseCommand(command: Command, session: Session): void {
  defineAction(command, session, {
    help: 'The phrase stays on this device, and no guess is used. A mismatch is a result, not an error.',
    options: { ...STATE_OPTION, '--phrase-file <file>': "the heirs' phrase (- for stdin; prompts if omitted)" },
    schema: z.strictObject({ state: stateField, phraseFile: z.string().optional() }),
    run: (call) =>
      withDevice(call, call.options.state, async (context) => {
        const own = (await readState(context)).backups.filter(({ manifest }) => pathsOf(manifest).unlock === 'phrase');
        if (own.length === 0) throw new CliError('USAGE', 'this folder has no backup with a phrase for heirs');
        const phrase = await readMemorable(call.options.phraseFile, call.terminal, { isNew: false, what: 'phrase' });
        const backups = [];
        for (const { backupId, federationId, label } of own)
          backups.push({
            backupId,
            label,
            result: await testSecretPhrase(context, { backupId, federationId, phrase }),
          });
        const text = backups.map(
          ({ backupId, label, result }) => `${label || 'Backup'} (${backupId}): ${VERDICTS[result]}.`,
        );
        return { json: { backups }, text };
      }),
  });
}
