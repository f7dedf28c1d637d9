import { dayOf, type ChangePreview, type Difference, type UnknownReason } from '@wardkeep/client/internal';
import * as z from 'zod';
import { CliError } from '../command/cli-error.js';
import { joinLines } from '../terminal/safe-terminal.js';
import type { Terminal } from '../terminal/terminal.js';
import { formatDuration } from '../terminal/time.js';

export const ACCEPT_LOSS_OPTION = {
  '--accept-loss': 'go ahead without asking, even if something is replaced, dropped or loosened, or cannot be compared',
} as const;

export const acceptLossField = z.boolean().default(false);

const SUBJECTS: Readonly<Record<Difference['subject'], string>> = {
  contents: 'the secrets of the current version',
  renewal: 'the unfinished renewal (to keep it, first run wardkeep renew --resume)',
  deletion: 'the deletion of this backup (if you did not delete it, call your guardians)',
  secret: 'secret',
  identity: 'name and date of birth',
  memorable: 'memorable information',
  phrase: 'phrase for heirs',
  recovery: 'recovery path',
  inheritance: 'inheritance path',
  recoveryDelay: 'recovery.waiting',
  recoveryApprovals: 'recovery.approvals',
  recoveryByHeirs: 'recovery.heirs',
  waiting: 'heirs.waiting',
  approvals: 'heirs.approvals',
  executor: 'executor',
  executorVote: 'vote as a guardian of',
  anyClaimant: 'who may claim (anyone, if no heir is named)',
  together: 'heirs.together',
  standIn: 'heirs.standIn',
  papers: 'heirs.papers',
  notBefore: 'heirs.notBefore',
  silence: 'heirs.silence',
  plan: 'contacts and notes for guardians',
  mail: 'warning address',
  language: 'language of mail to',
  contact: 'your contact details',
  informed: 'informed person',
  personContact: 'contact details of',
  facts: 'facts',
  instruction: 'instruction',
};

const REASONS: Readonly<Record<UnknownReason, string>> = {
  'not-recorded': 'this device has no record of them',
  'heirs-only': 'without memorable information, only seeds and keys can be compared',
  'locked-by-name': 'in a backup that is locked by your name, only seeds and keys can be compared',
  'other-memorable': 'that takes the former memorable information',
  'used-up': 'the rehearsals are used up',
  unavailable: 'too few guardians accepted the rehearsal; to learn why, run wardkeep check-up',
};

function lineOf({ change, subject, name, values, reason }: Difference): string {
  const show = (value: string | number): string => {
    if (value === 0 || value === '') return 'none';
    if (typeof value === 'string') return value;
    if (subject === 'notBefore') return dayOf(value);
    return ['recoveryDelay', 'waiting', 'silence'].includes(subject) ? formatDuration(value) : String(value);
  };
  const what = name === undefined ? SUBJECTS[subject] : `${SUBJECTS[subject]} “${name}”`;
  const how = values === undefined ? '' : `, from ${values.map(show).join(' to ')}`;
  const why = reason === undefined ? '' : ` (${REASONS[reason]})`;
  return `  ${change === 'unknown' ? 'cannot compare' : change}: ${what}${how}${why}`;
}

/**
 * Prints a change's differences. If they need consent and `--accept-loss` has not given it, asks on a terminal.
 *
 * @returns the consent for the checked call
 * @throws CliError NOT_CONFIRMED, always so in a script
 */
export async function askConsent(
  { differences, needsConsent, consent }: ChangePreview,
  isAccepted: boolean,
  terminal: Terminal,
): Promise<string> {
  const heading = needsConsent ? 'Warning: only what you give now will count.' : 'Changes:';
  // The preview leaves its progress line open.
  const start = terminal.showsProgress ? [''] : [];
  if (differences.length > 0) terminal.err(joinLines([...start, heading, ...differences.map(lineOf)]));
  if (needsConsent && !isAccepted)
    await askYes('to accept the differences, pass --accept-loss', terminal, { differences });
  return consent;
}

/**
 * Warns of a side effect, and asks for consent as {@link askConsent} does.
 *
 * @param remedy - how a script consents
 */
export async function confirmSideEffect(
  { warning, remedy }: { readonly warning: string; readonly remedy: string },
  isAccepted: boolean,
  terminal: Terminal,
): Promise<void> {
  terminal.err(joinLines([`Warning: ${warning}`]));
  if (!isAccepted) await askYes(remedy, terminal);
}

async function askYes(remedy: string, terminal: Terminal, extras = {}): Promise<void> {
  if (!terminal.isInteractive) throw new CliError('NOT_CONFIRMED', `nothing was changed: ${remedy}`, { extras });
  if ((await terminal.ask('Type yes to sign: ')).trim().toLowerCase() !== 'yes')
    throw new CliError('NOT_CONFIRMED', 'nothing was changed', { extras });
}
