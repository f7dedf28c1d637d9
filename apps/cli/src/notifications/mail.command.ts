import {
  changeContactForOwner,
  checkUp,
  findRenewalAtStake,
  type ClientContext,
  confirmMail,
  type MailCodeSent,
  mailOf,
  readState,
  sendMailCode,
  type StoredBackup,
} from '@wardkeep/client/internal';
import { LIMITS } from '@wardkeep/protocol/internal';
import type { Command } from 'commander';
import * as z from 'zod';
import { chooseOwnBackup, OWN_BACKUP_OPTION } from '../backups/choose-backup.js';
import { acceptLossField, confirmSideEffect } from '../backups/consent.js';
import { LANGUAGE_OPTION, languageField, mailField } from '../backups/enrol-options.js';
import { CliError } from '../command/cli-error.js';
import { defineAction, defineCommand, type Session, type CommandOutcome } from '../command/define-command.js';
import { STATE_OPTION, stateField, withDevice } from '../command/device-state.js';
import { formatDuration } from '../terminal/time.js';
import { numbersOf, otherItemLines, ownMailLines } from './mail-advice.js';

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

export function addMailCommands(group: Command, session: Session): void {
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

export function defineConfirmMailCommand(command: Command, session: Session): void {
  command.argument('[code]', 'the code that you received; omit it to request one');
  defineAction(command, session, {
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
