import {
  changeContactForOwner,
  checkUp,
  type CheckUpResult,
  type DeviceState,
  fetchMailSenders,
  findRenewalAtStake,
  isDoubted,
  lacksMailSender,
  type ClientContext,
  confirmMail,
  contactOf,
  type MailCodeSent,
  mailOf,
  type OtherItemsReached,
  type OwnMail,
  readState,
  sendMailCode,
  type StoredBackup,
} from '@wardkeep/client/internal';
import { LIMITS, type BackupId } from '@wardkeep/protocol/internal';
import { findPhoneNumbers } from '@wardkeep/protocol/internal/phone-number';
import type { Command } from 'commander';
import { z } from 'zod';
import { chooseOwnBackup, OWN_BACKUP_OPTION } from '../backups/choose-backup.js';
import { acceptLossField, confirmSideEffect } from '../backups/consent.js';
import { LANGUAGE_OPTION, languageField, mailField } from '../backups/enrol-options.js';
import { CliError } from '../command/cli-error.js';
import { defineCommand, type Session, type CommandOutcome } from '../command/define-command.js';
import { STATE_OPTION, stateField, withDevice } from '../command/device-state.js';
import type { Terminal } from '../terminal/terminal.js';
import { formatDuration } from '../terminal/time.js';
import { offerConfirmation } from './offer-confirmation.js';

const NO_SENDER =
  'No guardian has confirmed that it can email you about a claim. Ask them to set up a mail server, and run wardkeep check-up often until they do.';

const numbersOf = async (state: DeviceState, backup: StoredBackup): Promise<string[]> =>
  findPhoneNumbers((await contactOf(state, backup)).contact ?? '');

/** The owner's next step towards working warnings; empty for a confirmed address. */
export function ownMailLines(backupId: string, mail: OwnMail | null, numbers: readonly string[]): string[] {
  const set = (address: string): string => `wardkeep mail set --backup ${backupId} --mail ${address}`;
  if (mail === null && numbers.length > 0)
    return [
      `If somebody claims this backup, your guardians are asked to call or message ${numbers.join(' or ')}. To get an email too: ${set('ADDRESS')}`,
    ];
  if (mail === null)
    return [
      `NO WARNING: no email will warn you if somebody claims this backup, and it has no phone number with a country code. Only wardkeep check-up would tell you. Add an address: ${set('ADDRESS')}`,
    ];
  const { address, isConfirmed, isFromContact = false } = mail;
  if (isFromContact)
    return [`${address} is only in your contact text, which guardians on older software do not use: ${set(address)}`];
  return isConfirmed ? [] : [`The address ${address} is not confirmed yet: wardkeep confirm-mail --backup ${backupId}`];
}

/** Lists the indexes of the guardians that do and do not send warnings. */
function senderLines(guardians: Record<'senders' | 'nonSenders' | 'unknown', readonly number[]>): string[] {
  const { senders, nonSenders, unknown } = guardians;
  if (senders.length + unknown.length === 0)
    return ['No guardian can email you, so no email will warn you. Ask them to set up a mail server.'];
  const line = (text: string, indexes: readonly number[]) => (indexes.length === 0 ? [] : [text + indexes.join(', ')]);
  return [
    ...line('Guardians that send warnings: ', senders),
    ...line('Guardians that cannot email you: ', nonSenders),
    ...line(
      "Guardians with unknown status (offline, older software, or a different policy than this folder's): ",
      unknown,
    ),
  ];
}

/** What a new address did to the owner's other backups. */
export const otherItemLines = ({ changed, missed }: OtherItemsReached = { changed: [], missed: [] }): string[] => [
  ...changed.map((backupId) => `Backup ${backupId} has the new address too.`),
  ...missed.map(({ backupId, error }) => `NOT CONFIRMED for backup ${backupId}: ${error.message}`),
];

export function addMailCommands(program: Command, session: Session): void {
  const group = program.command('mail').description('manage the email address for warnings about claims');
  const fields = { state: stateField, backup: z.string().optional() };

  defineCommand(group, session, {
    usage: 'show',
    summary: 'show the address, whether it is confirmed, and which guardians send warnings to it',
    options: { ...STATE_OPTION, ...OWN_BACKUP_OPTION },
    schema: z.strictObject(fields),
    run: (call) =>
      withDevice(call, call.options.state, async (context) =>
        describeMail(context, await chooseOwnBackup(context, call.options.backup)),
      ),
  });

  defineCommand(group, session, {
    usage: 'set',
    summary: 'add or change the address, for all your backups',
    help: `The new address is used at once. The previous one is also warned for ${formatDuration(LIMITS.looserInheritanceSeconds)}, in case a thief made the change.`,
    options: {
      ...STATE_OPTION,
      ...OWN_BACKUP_OPTION,
      '--mail <address>': 'email address for warnings',
      ...LANGUAGE_OPTION,
      '--only': 'change only this backup, and leave your others as they are',
      '--accept-loss': 'go ahead without asking, even if that ends an unfinished renewal',
    },
    schema: z.strictObject({
      ...fields,
      mail: mailField,
      language: languageField.optional(),
      only: z.boolean().default(false),
      acceptLoss: acceptLossField,
    }),
    run: (call) =>
      withDevice(call, call.options.state, async (context) => {
        const { backup, mail, language, only, acceptLoss } = call.options;
        const { backupId, federationId } = await chooseOwnBackup(context, backup);
        if (findRenewalAtStake(await readState(context), backupId) !== null)
          await confirmSideEffect(
            {
              warning: 'this ends the unfinished renewal; you will have to run wardkeep renew again.',
              remedy: 'first run wardkeep renew --resume, or to end the renewal, pass --accept-loss',
            },
            acceptLoss,
            call.terminal,
          );
        const change = { backupId, federationId, mail, language, isForOneItem: only };
        const otherItems = await changeContactForOwner(context, change);
        const { json, text } = await describeMail(context, await chooseOwnBackup(context, backupId));
        const result = { json: { ...json, otherItems }, text: [...text, ...otherItemLines(otherItems)] };
        if (otherItems.missed.length === 0) return result;
        const error = new CliError('NOT_CONFIRMED', 'the address has not reached all your backups: run this again');
        call.report({ ...result, json: { ...result.json, ok: false, code: error.code, message: error.message } });
        throw error;
      }),
  });
}

async function describeMail(context: ClientContext, backup: StoredBackup): Promise<CommandOutcome> {
  const { backupId, federationId } = backup;
  const state = await readState(context);
  const mail = await mailOf(state, backup);
  const steps = ownMailLines(backupId, mail, await numbersOf(state, backup));
  const health = (await checkUp(context, federationId)).backups.find((each) => each.backupId === backupId);
  const { senders = [], nonSenders = [] } = health?.mail ?? {};
  const unknown = [...(health?.guardians.keys() ?? [])].filter((index) => ![...senders, ...nonSenders].includes(index));
  const guardians = { senders, nonSenders, unknown };
  return {
    json: { backupId, address: mail?.address ?? null, confirmed: mail?.isConfirmed ?? false, ...guardians },
    text: mail === null ? steps : [`Warning address: ${mail.address}`, ...senderLines(guardians), ...steps],
  };
}

export function addConfirmMailCommand(program: Command, session: Session): void {
  defineCommand(program, session, {
    usage: 'confirm-mail [code]',
    args: ['the code that you received; omit it to request one'],
    summary: "confirm that the guardians' email reaches you",
    help: 'Run it without a code to have one sent to the address that wardkeep mail show prints, then again with that code.',
    options: { ...STATE_OPTION, ...OWN_BACKUP_OPTION },
    schema: z.strictObject({ state: stateField, backup: z.string().optional() }),
    async run(call) {
      const { state, backup } = call.options;
      const [given] = call.args;
      const sent =
        given === undefined
          ? await withDevice(call, state, async (context) => {
              const { backupId, federationId } = await chooseOwnBackup(context, backup);
              return sendMailCode(context, backupId, federationId);
            })
          : null;
      if (sent !== null) requireSent(sent);
      if (sent !== null && (call.isJson || !call.terminal.isInteractive)) {
        const { address, guardian } = sent;
        const text = `Guardian ${String(guardian)} has mailed a code to ${address}. Next: wardkeep confirm-mail CODE`;
        return { json: { address, guardian, confirmed: false }, text: [text] };
      }
      const code = given ?? (await call.terminal.ask(`Code sent to ${sent?.address ?? ''}: `));
      const address = await withDevice(call, state, (context) => confirmMail(context, code));
      if (address === null)
        throw new CliError(
          'NOT_CONFIRMED',
          'that is not the most recent code: run wardkeep confirm-mail to get a new one',
        );
      return { json: { address, confirmed: true }, text: [`Confirmed: the guardians can reach you at ${address}.`] };
    },
  });
}

function requireSent({ guardian, results }: MailCodeSent): void {
  if (guardian !== null) return;
  const isTooMany = [...results.values()].includes('too-many');
  const reason = isTooMany
    ? 'the daily limit of codes is reached, try again tomorrow'
    : 'ask a guardian whether its node has a mail server';
  throw new CliError('NOT_CONFIRMED', `no guardian could mail a code: ${reason}`);
}

/** Advice for an owner whose warning address is missing, or not confirmed on this device. */
export async function mailLines(context: ClientContext, backupId: BackupId): Promise<string[]> {
  const state = await readState(context);
  const backup = state.backups.find((each) => each.backupId === backupId);
  return backup === undefined
    ? []
    : ownMailLines(backupId, await mailOf(state, backup), await numbersOf(state, backup));
}

/**
 * As {@link mailLines}, but it first asks the guardians whether any of them can write to the address.
 *
 * @param terminal - If it is interactive, the owner can confirm a new address there first.
 */
export async function enrolledMailLines(
  context: ClientContext,
  backupId: BackupId,
  terminal?: Terminal,
): Promise<string[]> {
  const state = await readState(context);
  const backup = state.backups.find((each) => each.backupId === backupId);
  if (backup === undefined) return [];
  const mail = await mailOf(state, backup);
  const isUnwarned = mail !== null && lacksMailSender(await fetchMailSenders(context, backupId, backup.federationId));
  if (isUnwarned) return [NO_SENDER];
  if (terminal?.isInteractive === true && mail?.isConfirmed === false)
    await offerConfirmation(context, backup, terminal);
  return mailLines(context, backupId);
}

/** Tells the owner of the backups in a check-up for which no warning would arrive. */
export async function unwarnedLines(state: DeviceState, { backups }: CheckUpResult): Promise<string[]> {
  const lines = new Set<string>();
  for (const { backupId, mail, takenOver, deletedFrom } of backups) {
    const stored = state.backups.find((each) => each.backupId === backupId);
    if (stored === undefined || takenOver !== null || deletedFrom !== undefined || !lacksMailSender(mail)) continue;
    // A doubted backup takes no new address, and its number may be a planter's.
    if (isDoubted(stored)) continue;
    if ((await mailOf(state, stored)) !== null) lines.add(NO_SENDER);
    else if ((await numbersOf(state, stored)).length === 0)
      for (const line of ownMailLines(backupId, null, [])) lines.add(line);
  }
  return [...lines];
}
