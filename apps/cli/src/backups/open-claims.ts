import { ClaimOpenError, confirmOwnClaim, veto, type ClientContext, type OpenClaim } from '@wardkeep/client/internal';
import { CliError } from '../command/cli-error.js';
import { joinLines } from '../terminal/safe-terminal.js';
import type { Terminal } from '../terminal/terminal.js';
import { OVERRIDE_ADVICE } from './overridden.view.js';
import { vetoEach } from './veto-claim.js';

/**
 * Runs an operation that saves or checks in. If open claims hold it up, asks about each on a terminal, and runs it again.
 *
 * @throws ClaimOpenError in a script; CliError NOT_CONFIRMED
 */
export async function askingAboutClaims<T>(
  context: ClientContext,
  terminal: Terminal,
  operation: () => Promise<T>,
): Promise<T> {
  try {
    return await operation();
  } catch (error) {
    if (!(error instanceof ClaimOpenError) || !terminal.isInteractive) throw error;
    for (const claim of error.claims) await answer(context, terminal, claim);
    return operation();
  }
}

async function answer(context: ClientContext, terminal: Terminal, claim: OpenClaim): Promise<void> {
  const { federationId, claimId, backupIds } = claim;
  if ((await ask(terminal, claim)) === 'mine') return confirmOwnClaim(context, claimId);
  const results = await vetoEach(backupIds, (backupId) => veto(context, { federationId, claimId, backupId }), terminal);
  const isVoid = results.flat().some((outcome) => outcome.isVoid);
  terminal.err(joinLines(isVoid ? ['NOT STOPPED: guardians have overridden this key.', OVERRIDE_ADVICE] : ['Vetoed.']));
}

/** Any other answer, an empty one included, signs nothing: an heir may be at the keyboard. */
async function ask(terminal: Terminal, { kind, words, name, label }: OpenClaim): Promise<'mine' | 'veto'> {
  const isOfDeath = kind === 'inheritance';
  const who = name ?? `the owner of “${label}”`;
  const lines = isOfDeath
    ? [`The claim “${words.join(' ')}” says that ${who} has died.`, `Are you ${who}?`]
    : [`The claim “${words.join(' ')}” from another device asks to recover “${label}”.`, 'Did you open it?'];
  // The operation leaves its progress line open.
  terminal.err(joinLines([...(terminal.showsProgress ? [''] : []), ...lines]));
  const typed = await terminal.ask(isOfDeath ? 'Type yes to stop the claim: ' : 'Type mine, or veto to stop it: ');
  const given = typed.trim().toLowerCase();
  if (given === (isOfDeath ? 'yes' : 'veto')) return 'veto';
  if (given === 'mine' && !isOfDeath) return 'mine';
  throw new CliError('NOT_CONFIRMED', 'nothing was changed, and the claim goes on');
}
