import {
  type ClientContext,
  listNameChanges,
  listUnfinishedChanges,
  enrol,
  type EnrolRequest,
  fetchPolicy,
  findObstacle,
  inspectVaultShares,
  type OwnPolicy,
  readState,
  renewedLabel,
  requireUndoubted,
  resumeEnrolment,
  previewRenewal,
  renew,
  ownerDefaults,
  checkInvite,
} from '@wardkeep/client/internal';
import { withOwnerContact, type FederationId } from '@wardkeep/protocol/internal';
import type { Command } from 'commander';
import * as z from 'zod';
import { CliError } from '../command/cli-error.js';
import { defineAction, type Call, type Session, type CommandOutcome } from '../command/define-command.js';
import { STATE_OPTION, stateField, withDevice } from '../command/device-state.js';
import { IDENTITY_HELP } from '../input/identity.js';
import { otherItemLines } from '../notifications/mail-advice.js';
import { chooseOwnBackup, choosePending, OWN_BACKUP_OPTION, pathsOf } from './choose-backup.js';
import { askingAboutClaims } from './open-claims.js';
import { ACCEPT_LOSS_OPTION, acceptLossField, askConsent, confirmSideEffect } from './consent.js';
import {
  BACKUP_OPTIONS,
  backupFields,
  givesContents,
  readBackup,
  wipeBackup,
  type BackupInput,
} from './enrol-options.js';
import {
  LEAVE_TO_OPTION,
  leavingOptions,
  readBeneficiaries,
  withBeneficiaries,
  withUntestedPhrase,
} from './leave-to.js';
import { confirmSimilarName } from './misspelt-name.js';
import { showNameChanges } from './name-changes.js';
import { resolvePolicy } from './policy-conversion.js';
import { POLICY_HELP } from './policy-file.js';
import { outcome, withAdvice } from './enrol.view.js';
import { unfinishedChangeLines } from './unfinished-changes.js';
import { warnOfUnreachable } from './warn-of-unreachable.js';
import { FINISHING_OPTIONS, finishingFields, readFinishing, type SpareOptions, withSpareAdvice } from './no-spare.js';
import { warnOfOwnHeir } from './own-heir.js';
import { NEW_KEY_OPTION, warnOfNewKey } from './new-key.js';

const UNDELETES = 'you deleted this backup, and a renewal undoes that. To delete it again: wardkeep delete';
const RESUME_OPTION = { '--resume': 'resume an interrupted operation from the state folder' } as const;
const RESUME_HELP =
  'If the command is interrupted or too few guardians are reachable, nothing is lost: --resume finishes it with the secrets, words and conditions that you gave then. Once the guardians are back, check-up also finishes it.';
const RESUME_READS_NOTHING =
  '--resume finishes the earlier attempt as it was, and reads no new secret, words or conditions. Leave those options out, or to save them, leave out --resume';

const renewalSchema = z.strictObject({
  state: stateField,
  newMemorable: z.boolean().default(false),
  acceptLoss: acceptLossField,
  leaveTo: z.array(z.string()).default([]),
  backup: z.string().optional(),
  ...backupFields,
  resume: z.boolean().default(false),
});

export function defineEnrolCommand(command: Command, session: Session): void {
  defineAction(command, session, {
    help: `${IDENTITY_HELP}\n${POLICY_HELP}\n${RESUME_HELP}`,
    options: {
      ...STATE_OPTION,
      ...BACKUP_OPTIONS,
      ...FINISHING_OPTIONS,
      ...NEW_KEY_OPTION,
      '--accept-loss': "go ahead without asking, even if the name or date of birth differs from an earlier backup's",
      ...RESUME_OPTION,
    },
    schema: z.strictObject({
      state: stateField,
      ...backupFields,
      ...finishingFields,
      newKey: z.boolean().default(false),
      acceptLoss: acceptLossField,
    }),
    async run(call) {
      const { withoutSpare, backup } = readFinishing(call.options);
      if (call.options.resume) return resume(call, 'Enrolled.', backup);
      await warnOfNewKey(call);
      if (call.terminal.isInteractive) await withDevice(call, call.options.state, (context) => checkInvite(context));
      await warnOfUnreachable(call);
      const input = await readBackup(call.options, filesOf(call.options), call.terminal);
      try {
        return await withDevice(call, call.options.state, async (context) => {
          await confirmSimilarName(context, input.identity, call.options.acceptLoss, call.terminal);
          const given = await requestOf(context, input, null);
          const request = {
            ...given,
            ...(await ownerDefaults(context, { ...given, label: given.secrets[0]?.label ?? '' })),
          };
          const shares = await inspectVaultShares(context, request);
          const enrolling = askingAboutClaims(context, call.terminal, () =>
            enrol(context, { ...request, withoutSpare, mayMakeNewKey: call.options.newKey }),
          );
          const result = await withSpareAdvice(context, call, enrolling);
          const enrolled = await withAdvice(context, result, call.isJson ? undefined : call.terminal);
          return outcome(enrolled, 'Enrolled.', input, shares);
        });
      } finally {
        wipeBackup(input);
      }
    },
  });
}

export function defineRenewCommand(command: Command, session: Session): void {
  defineAction(command, session, {
    help: `Use it to change the secrets or the memorable information, or after a guardian has lost its part. The old version remains until the new one is committed.\nPass every secret that the backup is to keep. The command lists what changes and, on a terminal, asks before anything is lost. Without a terminal it fails instead, unless you pass --accept-loss. It rehearses any memorable information, so guardians mail you.\nThe policy is unchanged unless you pass --policy-file.\n${IDENTITY_HELP}\n${POLICY_HELP}\n${RESUME_HELP}`,
    options: {
      ...STATE_OPTION,
      ...OWN_BACKUP_OPTION,
      ...BACKUP_OPTIONS,
      ...LEAVE_TO_OPTION,
      '--new-memorable': 'replace the memorable information without testing whether it is the same',
      ...RESUME_OPTION,
      ...ACCEPT_LOSS_OPTION,
    },
    schema: renewalSchema,
    run: renewBackup,
  });
}

async function renewBackup(call: Call<z.infer<typeof renewalSchema>>): Promise<CommandOutcome> {
  const { state, backup, acceptLoss } = call.options;
  if (call.options.resume) return resume(call, 'Renewed.', backup);
  const files = filesOf(call.options);
  const known = await withDevice(call, state, async (context) => {
    const stored = await chooseOwnBackup(context, backup);
    const { federationId, backupId, endsAt, contents } = stored;
    requireUndoubted(stored);
    if (endsAt !== undefined) call.terminal.err(`Warning: ${UNDELETES}\n`);
    const { manifest, ...before } = await fetchPolicy(context, backupId, federationId);
    return { federationId, backupId, before, version: { ...pathsOf(manifest), secrets: contents?.secrets ?? [] } };
  });
  await warnOfUnreachable(call, known.federationId);
  const beneficiaries = await readBeneficiaries(call.options, known.version, call.terminal);
  const input = await readBackup(leavingOptions(call.options), files, call.terminal, known.version);
  warnOfOwnHeir(
    input.identity,
    beneficiaries.map(({ identity }) => identity),
    call.terminal,
  );
  try {
    const { federationId, backupId, before } = known;
    return await withDevice(call, state, async (context) => {
      const label = await labelOf(context, backupId, input);
      const given = { ...(await requestOf(context, input, before, federationId)), federationId, backupId, label };
      const { isPhraseUntested, ...left } = await withBeneficiaries(context, given, beneficiaries, input);
      const request = { ...left, isNewMemorable: call.options.newMemorable };
      const shares = await inspectVaultShares(context, request);
      const asking = <T>(operation: () => Promise<T>) => askingAboutClaims(context, call.terminal, operation);
      const preview = withUntestedPhrase(await asking(() => previewRenewal(context, request)), isPhraseUntested);
      const consent = await askConsent(preview, acceptLoss, call.terminal);
      const renewed = await asking(() => renew(context, { ...request, consent }));
      const result = await withAdvice(context, renewed);
      const names = (await listNameChanges(context)).length === 0 ? [] : (await showNameChanges(context)).text;
      const { json, text } = outcome(result, 'Renewed.', input, shares);
      const unfinishedChanges = await listUnfinishedChanges(context);
      return {
        json: { ...json, differences: preview.differences, ...(unfinishedChanges.length > 0 && { unfinishedChanges }) },
        text: [...text, ...names, ...otherItemLines(renewed.otherItems), ...unfinishedChangeLines(unfinishedChanges)],
      };
    });
  } finally {
    wipeBackup(input);
  }
}

async function resume(
  call: Call<{ readonly state?: string | undefined; readonly acceptLoss?: boolean } & SpareOptions>,
  done: string,
  named?: string,
): Promise<CommandOutcome> {
  const { state, minReceipts, withoutSpare, acceptLoss = false } = call.options;
  if (givesContents(call.options)) throw new CliError('USAGE', RESUME_READS_NOTHING);
  const result = await withDevice(call, state, async (context) => {
    const device = await readState(context);
    const pending = choosePending(device, named);
    if (pending !== undefined && findObstacle(device, pending) === 'deleted') {
      const remedy = `to undo the deletion, run wardkeep renew --resume --accept-loss --backup=${pending.backupId}`;
      await confirmSideEffect({ warning: UNDELETES, remedy }, acceptLoss, call.terminal);
    }
    const resumed = askingAboutClaims(context, call.terminal, () =>
      resumeEnrolment(context, pending?.backupId, { minReceipts, withoutSpare }),
    );
    return withAdvice(context, await withSpareAdvice(context, call, resumed, pending));
  });
  return outcome(result, done);
}

/** For a stored backup without a record of its contents, which this command named after its first secret. */
async function labelOf(
  context: ClientContext,
  backupId: string,
  { secrets }: BackupInput,
): Promise<string | undefined> {
  const stored = await chooseOwnBackup(context, backupId);
  return stored.contents?.secrets ? undefined : renewedLabel(await readState(context), stored, secrets, [stored]);
}

function filesOf({ secretFile }: { readonly secretFile?: readonly string[] | undefined }): readonly string[] {
  if (secretFile === undefined) throw new CliError('USAGE', '--secret-file is required');
  return secretFile;
}

/**
 * Builds the client's request.
 *
 * @param before - policy of the version being replaced; supplies whatever the input omits
 * @throws ProtocolError as `nameExecutors`
 */
async function requestOf(
  context: ClientContext,
  input: BackupInput,
  before: OwnPolicy | null,
  federationId?: FederationId,
): Promise<EnrolRequest> {
  const { identity, memorable, heirs, said, secrets, despite, policy, contact, mail, language, minReceipts } = input;
  const asked =
    said === null
      ? null
      : await resolvePolicy(context, said, { before, ...(federationId === undefined ? {} : { federationId }) });
  const policyForHeirs = asked?.inheritance ?? before?.paths.inheritance;
  return {
    identity,
    remembersName: true,
    ...(input.byName ?? { memorable }),
    secrets,
    despite,
    minReceipts,
    mail,
    language,
    policy: asked?.recovery === undefined ? policy : { ...asked.recovery, ...policy },
    inheritance: heirs === null ? null : { phrase: heirs.phrase, policy: policyForHeirs },
    ...(asked === null
      ? { contact }
      : { plan: contact === undefined ? asked.plan : withOwnerContact(asked.plan, { contact }) }),
  };
}
