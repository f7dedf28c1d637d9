import { findMisspeltName, readState, type ClientContext } from '@wardkeep/client/internal';
import type { IdentityInput } from '@wardkeep/protocol/internal';
import type { Terminal } from '../terminal/terminal.js';
import { confirmSideEffect } from './consent.js';

const REMEDY =
  'give the same name and date of birth. To change the earlier ones: wardkeep name change. To use both, pass --accept-loss';

/**
 * A claim finds only what is stored under its name, so a slip in a second backup's name would lose that backup unnoticed.
 *
 * @throws CliError NOT_CONFIRMED
 */
export async function confirmSimilarName(
  context: ClientContext,
  typed: IdentityInput,
  isAccepted: boolean,
  terminal: Terminal,
): Promise<void> {
  const known = findMisspeltName((await readState(context)).backups, typed, context.clock.now());
  if (known === undefined) return;
  // A script's output may go to a log, where no name belongs.
  const earlier = terminal.isInteractive
    ? `${known.givenNames} ${known.surname}, ${known.dateOfBirth}`
    : 'a similar name or date of birth';
  const warning = `this folder has a backup under ${earlier}. One claim will not find both.`;
  await confirmSideEffect({ warning, remedy: REMEDY }, isAccepted, terminal);
}
