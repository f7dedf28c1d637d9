import { type BeneficiaryEffects, changePolicyChecked, previewBeneficiaryChange } from '@wardkeep/client/internal';
import type { InheritancePolicy } from '@wardkeep/protocol/internal';
import type { Command } from 'commander';
import * as z from 'zod';
import { CliError } from '../command/cli-error.js';
import { defineAction, type Session } from '../command/define-command.js';
import { STATE_OPTION, stateField, withDevice } from '../command/device-state.js';
import { IDENTITY_HELP, readIdentity } from '../input/identity.js';
import { requireOneStandardInput } from '../input/read-input.js';
import { joinLines } from '../terminal/safe-terminal.js';
import { formatTime } from '../terminal/time.js';
import { chooseOwnBackup, OWN_BACKUP_OPTION, warnIfDeleted } from './choose-backup.js';
import { ACCEPT_LOSS_OPTION, acceptLossField, askConsent } from './consent.js';
import { warnOfOwnHeir } from './own-heir.js';
import { nameOf } from './policy.view.js';
import { fetchUnrestored, unrestoredLines } from './unrestored.js';

function effectLines(effects: BeneficiaryEffects): string[] {
  const { removed, added, addedFrom, hasGap, suggestsNewPhrase, stillNamedIn, otherPhraseIn } = effects;
  const when = addedFrom === null ? 'at once' : `in claims opened after ${formatTime(addedFrom)}`;
  return [
    ...removed.map((person) => `${nameOf(person)} stops being an heir at once, also in open claims.`),
    ...stillNamedIn.map((label) => `They are still named in “${label}”: change that backup separately.`),
    ...(suggestsNewPhrase ? ['They may know the secret phrase: choose a new one with wardkeep renew.'] : []),
    ...added.map((person) => `${nameOf(person)} counts ${when}.`),
    ...(hasGap ? ['Until then, your heirs cannot claim this backup.'] : []),
    ...otherPhraseIn.map(
      (label) => `Their phrase for “${label}” may not open this backup: check with wardkeep test-phrase.`,
    ),
  ];
}

function nobodyLines(heirs: InheritancePolicy | undefined): string[] {
  if (heirs?.namesNobody !== true) return [];
  return heirs.standIn
    ? [
        'No heir remains. A court-appointed substitute can still claim: to forbid that, set "standIn" with wardkeep policy set.',
      ]
    : ['No heir remains, so nobody can claim this backup after your death.'];
}

export function defineBeneficiaryCommand(command: Command, session: Session): void {
  defineAction(command, session, {
    help: `All other conditions stay. To give contact details, or to name a guardian, use wardkeep policy set.\nIf the backup has no heirs yet, use wardkeep renew --leave-to.\n${IDENTITY_HELP}`,
    options: {
      ...STATE_OPTION,
      ...OWN_BACKUP_OPTION,
      ...ACCEPT_LOSS_OPTION,
      '--add <file>': 'identity file of the person to add (- for stdin)',
      '--remove <file>': 'identity file of the person to remove (- for stdin)',
    },
    schema: z.strictObject({
      state: stateField,
      backup: z.string().optional(),
      acceptLoss: acceptLossField,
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
      return withDevice(call, options.state, async (context) => {
        const chosen = await chooseOwnBackup(context, options.backup);
        const { backupId, federationId, endsAt } = chosen;
        warnIfDeleted(endsAt, terminal);
        warnOfOwnHeir(
          chosen,
          add.map(({ identity }) => identity),
          terminal,
        );
        const unrestored = await fetchUnrestored(context);
        const preview = await previewBeneficiaryChange(context, { backupId, federationId, add, remove });
        const { change, effects, differences } = preview;
        if (preview.needsRenewal)
          throw new CliError(
            'USAGE',
            'a recovery restored this will unopened: renew it with wardkeep renew, then add the heir',
          );
        const lines = [...effectLines(effects), ...nobodyLines(change.paths.inheritance)];
        terminal.err(joinLines(['With this change:', ...lines.map((line) => `  ${line}`)]));
        // On a terminal an addition is confirmed too, since it gives someone access.
        const consent = await askConsent(
          { ...preview, needsConsent: preview.needsConsent || terminal.isInteractive },
          options.acceptLoss,
          terminal,
        );
        const guardians = await changePolicyChecked(context, { ...change, consent });
        return {
          json: { backupId, ...effects, differences, guardians, unrestored },
          text: ['Heirs changed.', ...unrestoredLines(unrestored)],
        };
      });
    },
  });
}
