import { changeBeneficiaries } from '@wardkeep/client/internal';
import type { Command } from 'commander';
import { z } from 'zod';
import { CliError } from '../command/cli-error.js';
import { defineCommand, type Session } from '../command/define-command.js';
import { STATE_OPTION, stateField, withDevice } from '../command/device-state.js';
import { IDENTITY_HELP, readIdentity } from '../input/identity.js';
import { requireOneStandardInput } from '../input/read-input.js';
import { chooseOwnBackup, OWN_BACKUP_OPTION } from './choose-backup.js';

export function addBeneficiaryCommand(program: Command, session: Session): void {
  defineCommand(program, session, {
    usage: 'beneficiary',
    summary: 'add, remove or replace a beneficiary of a backup',
    help: `All other conditions stay. To give contact details, or to name a guardian, use wardkeep policy set.\n${IDENTITY_HELP}`,
    options: {
      ...STATE_OPTION,
      ...OWN_BACKUP_OPTION,
      '--add <file>': 'identity file of the person to add (- for stdin)',
      '--remove <file>': 'identity file of the person to remove (- for stdin)',
    },
    schema: z.strictObject({
      state: stateField,
      backup: z.string().optional(),
      add: z.string().optional(),
      remove: z.string().optional(),
    }),
    async run(call) {
      const { options, terminal } = call;
      if ((options.add ?? options.remove) === undefined) throw new CliError('USAGE', 'pass --add, --remove or both');
      requireOneStandardInput(options.add, options.remove);
      const read = async (file: string | undefined, whose: string) =>
        file === undefined ? [] : [(await readIdentity(file, terminal, whose)).input];
      const add = (await read(options.add, 'the person to add')).map((identity) => ({ identity }));
      const remove = await read(options.remove, 'the person to remove');
      const json = await withDevice(call, options.state, async (context) => {
        const { backupId, federationId } = await chooseOwnBackup(context, options.backup);
        return { backupId, ...(await changeBeneficiaries(context, { backupId, federationId, add, remove })) };
      });
      const text = remove.length === 0 ? [] : ['Beneficiary removed. This applies immediately.'];
      if (json.suggestsNewPhrase) text.push('They may know the secret phrase: choose a new one with wardkeep rotate.');
      if (json.addedFrom !== null)
        text.push(`Beneficiary added. This takes effect by ${new Date(json.addedFrom).toISOString().slice(0, 10)}.`);
      return { json, text };
    },
  });
}
