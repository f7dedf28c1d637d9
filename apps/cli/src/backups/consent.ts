import { dayOf, type ChangePreview, type Difference, type UnknownReason } from '@wardkeep/client/internal';
import { CliError } from '../command/cli-error.js';
import { joinLines } from '../terminal/safe-terminal.js';
import type { Terminal } from '../terminal/terminal.js';
import { formatDuration } from '../terminal/time.js';

export const REFUSE_LOSS_OPTION = {
  '--refuse-loss': 'fail if anything would be replaced, dropped or loosened, or cannot be compared',
} as const;

export const ACCEPT_LOSS_OPTION = {
  '--accept-loss': 'go ahead without asking, even if something is replaced, dropped or loosened, or cannot be compared',
} as const;

/** The response to a change that may lose something. The last two ask on a terminal, and differ only in a script. */
export type LossRule = 'accept' | 'refuse' | 'ask-or-refuse' | 'ask-or-warn';

/** @throws CliError USAGE if both flags are given */
export function lossRuleOf(
  { refuseLoss, acceptLoss = false }: { readonly refuseLoss: boolean; readonly acceptLoss?: boolean },
  byDefault: LossRule,
): LossRule {
  if (refuseLoss && acceptLoss) throw new CliError('USAGE', 'give either --accept-loss or --refuse-loss');
  if (refuseLoss) return 'refuse';
  return acceptLoss ? 'accept' : byDefault;
}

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
  'not-recorded': 'saved by an earlier release or another device',
  'heirs-only': 'without memorable information, only seeds and keys can be compared',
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
 * Prints a change's differences, and applies the rule if they need consent.
 *
 * @returns the consent for the checked call
 * @throws CliError NOT_CONFIRMED
 */
export async function askConsent(
  { differences, needsConsent, consent }: ChangePreview,
  onLoss: LossRule,
  terminal: Terminal,
): Promise<string> {
  const heading = needsConsent ? 'Warning: only what you give now will count.' : 'Changes:';
  // The preview leaves its progress line open.
  const start = terminal.showsProgress ? [''] : [];
  if (differences.length > 0) terminal.err(joinLines([...start, heading, ...differences.map(lineOf)]));
  if (!needsConsent || onLoss === 'accept') return consent;
  const extras = { differences };
  if (onLoss === 'ask-or-refuse' && !terminal.isInteractive)
    throw new CliError('NOT_CONFIRMED', 'nothing was changed: to accept the differences, pass --accept-loss', {
      extras,
    });
  if (onLoss === 'refuse')
    throw new CliError('NOT_CONFIRMED', 'nothing was changed, because of --refuse-loss', { extras });
  if (await declines(terminal)) throw new CliError('NOT_CONFIRMED', 'nothing was changed', { extras });
  return consent;
}

/**
 * Warns of a side effect, and asks for consent on a terminal.
 *
 * @throws CliError NOT_CONFIRMED
 */
export async function confirmSideEffect(warning: string, terminal: Terminal): Promise<void> {
  terminal.err(joinLines([`Warning: ${warning}`]));
  if (await declines(terminal)) throw new CliError('NOT_CONFIRMED', 'nothing was changed');
}

const declines = async (terminal: Terminal): Promise<boolean> =>
  terminal.isInteractive && (await terminal.ask('Type yes to sign: ')).trim().toLowerCase() !== 'yes';
