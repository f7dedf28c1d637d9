import { type ClientContext, confirmMail, sendMailCode, type StoredBackup } from '@wardkeep/client/internal';
import { failureOf } from '../command/failure.js';
import { joinLines } from '../terminal/safe-terminal.js';
import type { Terminal } from '../terminal/terminal.js';

/**
 * Offers to confirm the address of a backup that has just been enrolled. A failure or Ctrl-C is reported and ends only the
 * offer, because the command must still print that the backup is saved.
 */
export async function offerConfirmation(
  context: ClientContext,
  backup: StoredBackup,
  terminal: Terminal,
): Promise<void> {
  const say = (line: string): void => terminal.err(joinLines([line]));
  try {
    // The enrolment leaves its progress line open.
    if (terminal.showsProgress) say('');
    if (!/^y(es)?$/i.test(await terminal.ask('Send a code to confirm your email address now? [y/N] '))) return;
    const { address, guardian } = await sendMailCode(context, backup.backupId, backup.federationId);
    if (guardian === null) {
      say('No guardian could mail a code.');
      return;
    }
    for (;;) {
      const code = await terminal.ask(`Code sent to ${address} (Enter to skip): `);
      if (code === '') return;
      if ((await confirmMail(context, code)) === address) {
        say(`Confirmed: the guardians can reach you at ${address}.`);
        return;
      }
      say('That is not the most recent code.');
    }
  } catch (error) {
    say(`The address was not confirmed: ${failureOf(error).message}`);
  }
}
