import type { ChangePreview, Difference } from '@wardkeep/client/internal';
import { CliError } from '../command/cli-error.js';
import { joinLines } from '../terminal/safe-terminal.js';
import type { Terminal } from '../terminal/terminal.js';
import { formatDuration } from '../terminal/time.js';

export const REFUSE_LOSS_OPTION = {
  '--refuse-loss': 'fail if anything would be replaced, dropped or loosened; what cannot be compared is only a warning',
} as const;

const SUBJECTS: Readonly<Record<Difference['subject'], string>> = {
  contents: 'the secrets of the current version',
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
  anyClaimant: 'who may claim (anyone, if no executor is named)',
  together: 'heirs.together',
  standIn: 'heirs.standIn',
  papers: 'heirs.papers',
  notBefore: 'heirs.notBefore',
  silence: 'heirs.silence',
  plan: 'contacts and notes for guardians',
  mail: 'warning address',
  contact: 'your contact details',
  informed: 'informed person',
  personContact: 'contact details of',
  facts: 'facts',
  instruction: 'instruction',
};

function lineOf({ change, subject, name, values }: Difference): string {
  const show = (value: string | number): string => {
    if (value === 0 || value === '') return 'none';
    if (typeof value === 'string') return value;
    if (subject === 'notBefore') return new Date(value).toISOString().slice(0, 10);
    return ['recoveryDelay', 'waiting', 'silence'].includes(subject) ? formatDuration(value) : String(value);
  };
  const what = name === undefined ? SUBJECTS[subject] : `${SUBJECTS[subject]} “${name}”`;
  const how = values === undefined ? '' : `, from ${values.map(show).join(' to ')}`;
  return `  ${change === 'unknown' ? 'cannot compare' : change}: ${what}${how}`;
}

/**
 * Prints a change's differences, and asks for consent on a terminal. Scripts only get the warning.
 *
 * @returns the consent for the checked call
 * @throws CliError NOT_CONFIRMED
 */
export async function askConsent(
  { differences, needsConsent, consent }: ChangePreview,
  refusesLoss: boolean,
  terminal: Terminal,
): Promise<string> {
  const heading = needsConsent ? 'Warning: only what you give now will count.' : 'Changes:';
  if (differences.length > 0) terminal.err(joinLines([heading, ...differences.map(lineOf)]));
  if (refusesLoss && differences.some(({ change }) => ['replaced', 'dropped', 'loosened'].includes(change)))
    throw new CliError('NOT_CONFIRMED', 'nothing was changed, because of --refuse-loss');
  if (needsConsent && terminal.isInteractive && (await terminal.ask('Type yes to sign: ')).toLowerCase() !== 'yes')
    throw new CliError('NOT_CONFIRMED', 'nothing was changed');
  return consent;
}
