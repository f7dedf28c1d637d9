/** Options of the commands that record a meeting with a claimant. */
import { BIRTH_DATE_PROOFS, type CaseView, inClaimedSpelling, NO_DOCUMENT } from '@wardkeep/operator';
import { parseDateOfBirth, VOTE_METHODS } from '@wardkeep/protocol/internal';
import * as z from 'zod';
import { CliError } from '../command/cli-error.js';
import { oneOf } from '../command/define-command.js';
import { readIdentity } from '../input/identity.js';
import type { Terminal } from '../terminal/terminal.js';
import { nameProofField, PROOF_OPTION, SAME_NAME_OPTION } from './case-names.js';

export const METHOD_OPTION = {
  '--method <method>': `how you met the claimant: ${VOTE_METHODS.join(', ')}`,
  '--document <what...>': 'documents you checked, such as passport; not needed with known-personally',
} as const;
export const MEETING_OPTIONS = {
  '--identity-file <file>': "the claimant's identity as written in their documents (- for stdin; prompts if omitted)",
  '--former-name-file <file>': 'the identity in the claim, if the claimant has changed their name since',
  ...PROOF_OPTION,
  ...SAME_NAME_OPTION,
  '--former-birth-date <date>': 'the date of birth in the claim, as YYYY-MM-DD, if it has been corrected since',
  '--birth-date-proof <document>': `the document that corrects the date: ${BIRTH_DATE_PROOFS.join(', ')}`,
  ...METHOD_OPTION,
} as const;
export const BACKUP_OPTION = { '--backup <id>': 'backup id; required if there are several' } as const;
export const methodField = oneOf(VOTE_METHODS);
export const documentsField = z.array(z.string()).min(1);

export const meetingFields = {
  identityFile: z.string().optional(),
  sameName: z.boolean().default(false),
  method: methodField,
  document: documentsField.optional(),
  formerNameFile: z.string().optional(),
  nameProof: nameProofField.optional(),
  formerBirthDate: z.string().optional(),
  birthDateProof: oneOf(BIRTH_DATE_PROOFS).optional(),
};

/**
 * Reads {@link MEETING_OPTIONS} into their part of a request.
 *
 * @throws CliError USAGE if a document is missing, or a proof has no correction
 */
export async function readMeeting(
  options: z.output<z.ZodObject<typeof meetingFields>>,
  terminal: Terminal,
  getView: () => Promise<CaseView>,
) {
  const { method, document, formerNameFile, nameProof, formerBirthDate, birthDateProof } = options;
  if (document === undefined && method !== 'known-personally')
    throw new CliError('USAGE', '--document is required, unless the method is known-personally');
  if ((formerNameFile === undefined) !== (nameProof === undefined))
    throw new CliError('USAGE', 'a change of name needs both --former-name-file and --name-proof');
  if ((formerBirthDate === undefined) !== (birthDateProof === undefined))
    throw new CliError('USAGE', 'a corrected date of birth needs both --former-birth-date and --birth-date-proof');
  const met = {
    method,
    documents: document ?? [NO_DOCUMENT],
    formerBirthDate: birthDateProof && {
      dateOfBirth: parseDateOfBirth(formerBirthDate ?? '', Date.now()),
      proof: birthDateProof,
    },
    identity: (await readIdentity(options.identityFile, terminal)).input,
    formerName: nameProof && { identity: (await readIdentity(formerNameFile, terminal)).input, proof: nameProof },
  };
  if (!options.sameName) return met;
  const { heirs, identity } = await getView();
  return inClaimedSpelling(met, heirs === null ? identity : heirs.claimant, Date.now());
}
