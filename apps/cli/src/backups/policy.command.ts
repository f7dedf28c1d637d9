import {
  changePolicyChecked,
  fetchPolicy,
  previewPolicyChange,
  readPolicy,
  type OwnPolicy,
} from '@wardkeep/client/internal';
import { LIMITS } from '@wardkeep/protocol/internal';
import type { Command } from 'commander';
import * as z from 'zod';
import { CliError } from '../command/cli-error.js';
import { defineCommand, type Session } from '../command/define-command.js';
import { STATE_OPTION, stateField, withDevice } from '../command/device-state.js';
import { mailLines } from '../notifications/mail-advice.js';
import { formatDuration } from '../terminal/time.js';
import { chooseOwnBackup, OWN_BACKUP_OPTION, pathsOf, warnIfDeleted } from './choose-backup.js';
import { defineChooseConditions } from './choose-conditions.command.js';
import { ACCEPT_LOSS_OPTION, acceptLossField, askConsent } from './consent.js';
import type { KnownPaths } from './enrol-options.js';
import { warnOfOwnHeir } from './own-heir.js';
import { policyFileOf, resolvePolicy } from './policy-conversion.js';
import { POLICY_HELP, readPolicyFile, type PolicyFile } from './policy-file.js';
import { policyLines } from './policy.view.js';

export function addPolicyCommands(group: Command, session: Session): void {
  defineCommand(group, session, {
    usage: 'show',
    summary: 'show the latest policy stored on this device, without contacting the guardians',
    options: {
      ...STATE_OPTION,
      ...OWN_BACKUP_OPTION,
      '--as-file': 'print it as a policy file that you can edit and pass to wardkeep policy set',
    },
    schema: z.strictObject({ state: stateField, backup: z.string().optional(), asFile: z.boolean().default(false) }),
    async run(call) {
      const { state, backup, asFile } = call.options;
      const { backupId, own, paths, mail } = await withDevice(call, state, async (context) => {
        const chosen = await chooseOwnBackup(context, backup);
        const own = await readPolicy(context, chosen.backupId, chosen.federationId);
        const mail = await mailLines(context, chosen.backupId);
        return { backupId: chosen.backupId, own, paths: pathsOf(chosen.manifest), mail };
      });
      const policy = policyFileOf(own, paths.unlock ?? undefined);
      const { number, issuedAt } = own;
      return {
        json: { backupId, number, issuedAt, policy },
        text: asFile ? [JSON.stringify(policy, null, 2)] : [...policyLines(backupId, own, paths.unlock), ...mail],
      };
    },
  });

  defineCommand(group, session, {
    usage: 'set',
    summary: 'change the policy of a backup',
    help: `Sections that the file omits are unchanged, but a section that it has is replaced whole: start from wardkeep policy show --as-file. On a terminal, the command asks before anything is replaced, dropped or loosened. Without a terminal it fails instead, unless you pass --accept-loss. Stricter conditions apply immediately. Looser ones apply after ${formatDuration(LIMITS.ownerChangeSeconds)} for recovery and ${formatDuration(LIMITS.looserInheritanceSeconds)} for inheritance.\n${POLICY_HELP}`,
    options: {
      ...STATE_OPTION,
      ...OWN_BACKUP_OPTION,
      ...ACCEPT_LOSS_OPTION,
      '--policy-file <file>': 'the new policy (- for stdin)',
    },
    schema: z.strictObject({
      state: stateField,
      backup: z.string().optional(),
      policyFile: z.string(),
      acceptLoss: acceptLossField,
    }),
    async run(call) {
      const { state, backup, policyFile } = call.options;
      const file = await readPolicyFile(policyFile, call.terminal);
      const done = await withDevice(call, state, async (context) => {
        const chosen = await chooseOwnBackup(context, backup);
        const { backupId, federationId, endsAt } = chosen;
        warnIfDeleted(endsAt, call.terminal);
        warnOfOwnHeir(chosen, file.heirs?.executors, call.terminal);
        const { manifest, ...before } = await fetchPolicy(context, backupId, federationId);
        requireSamePaths(file, pathsOf(manifest));
        const {
          recovery = before.paths.recovery,
          inheritance = before.paths.inheritance,
          plan,
        } = await resolvePolicy(context, file, { before, federationId });
        const paths = { ...(recovery && { recovery }), ...(inheritance && { inheritance }) };
        const change = { backupId, federationId, paths, plan };
        const preview = await previewPolicyChange(context, change);
        const consent = await askConsent(preview, call.options.acceptLoss, call.terminal);
        const guardians = await changePolicyChecked(context, { ...change, consent });
        const own: OwnPolicy = await readPolicy(context, backupId, federationId);
        return {
          backupId,
          preview,
          guardians,
          own,
          unlock: pathsOf(manifest).unlock,
          mail: await mailLines(context, backupId),
        };
      });
      const { backupId, guardians, own, unlock, mail } = done;
      return {
        json: {
          backupId,
          number: own.number,
          policy: policyFileOf(own, unlock ?? undefined),
          guardians,
          differences: done.preview.differences,
        },
        text: [
          'Policy updated. Changes that make access easier take effect after a delay.',
          ...policyLines(backupId, own, unlock),
          ...mail,
        ],
      };
    },
  });

  defineChooseConditions(group, session);
}

/** Paths and the unlock method are fixed by the backup's keys, so only a new version can change them. */
function requireSamePaths({ heirs, recovery }: PolicyFile, { openers, unlock }: KnownPaths): void {
  const isOther =
    (heirs !== undefined && openers === 'recovery') || (recovery !== undefined && openers === 'inheritance');
  if (isOther || (heirs?.unlock !== undefined && heirs.unlock !== unlock))
    throw new CliError('USAGE', 'a policy cannot change how a backup is unlocked: use wardkeep renew --path');
}
