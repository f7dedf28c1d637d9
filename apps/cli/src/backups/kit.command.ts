import { belongsOnKit, openFederation, recordKit, requireUndoubted } from '@wardkeep/client/internal';
import { decodeBase64url, utf8 } from '@wardkeep/crypto/internal';
import { encodePaperCode, identityInputOf, kitIdOf } from '@wardkeep/protocol/internal';
import type { Command } from 'commander';
import * as z from 'zod';
import { CliError } from '../command/cli-error.js';
import { defineAction, type Session } from '../command/define-command.js';
import { STATE_OPTION, stateField, withDevice } from '../command/device-state.js';
import { writeNewFile } from '../input/out-file.js';
import { joinLines } from '../terminal/safe-terminal.js';
import { chooseOwnBackup, OWN_BACKUP_OPTION } from './choose-backup.js';

export function defineKitCommand(command: Command, session: Session): void {
  defineAction(command, session, {
    help: 'Keep the kit away from this machine. It holds no secret, but with papers in your name it leads guardians to release the backup.',
    options: { ...STATE_OPTION, ...OWN_BACKUP_OPTION, '--out <file>': 'new text file for the kit' },
    schema: z.strictObject({ state: stateField, backup: z.string().optional(), out: z.string() }),
    run: (call) =>
      withDevice(call, call.options.state, async (context) => {
        const stored = await chooseOwnBackup(context, call.options.backup);
        const { backupId, federationId, identity } = stored;
        requireUndoubted(stored);
        if (!belongsOnKit(stored)) throw new CliError('USAGE', 'only a backup that is locked by your name needs a kit');
        const { config, urls, membership } = await openFederation(context, federationId);
        const invite = {
          federationId: decodeBase64url(federationId),
          epoch: config.epoch,
          configHash: decodeBase64url(config.id),
          guardianUrls: [...new Set(config.guardians.flatMap(({ index }) => urls.get(index)?.[0] ?? []))],
        };
        const owner = identity && identityInputOf(identity);
        const code = encodePaperCode({ kind: 'kit', invite, owner, backupIds: [backupId] });
        const kitId = kitIdOf(backupId);
        const lines = [
          `Wardkeep recovery kit for ${membership.name}`,
          `Show each guardian this backup id: ${kitId}`,
          'To begin a recovery, give this code to the app or to wardkeep claim open:',
          code,
        ];
        const { out: file } = call.options;
        await writeNewFile(file, utf8(joinLines(lines)));
        await recordKit(context, [backupId]);
        return {
          json: { backupId, kitId, code, file },
          text: [`Written: ${file}. Print it or copy it, and keep it away from this machine.`],
        };
      }),
  });
}
