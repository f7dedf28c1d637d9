import { type CaseView, NAME_PROOFS } from '@wardkeep/protocol/internal';
import { z } from 'zod';
import { CliError } from '../command/cli-error.js';
import { oneOf } from '../command/define-command.js';
import { readIdentity } from '../input/identity.js';
import type { Terminal } from '../terminal/terminal.js';

export const FORMER_NAME_OPTIONS = {
  '--former-name-file <file>': 'the identity in the claim, if the claimant has changed their name since',
  '--name-proof <document>': `the document that shows both names: ${NAME_PROOFS.join(', ')}`,
} as const;
export const formerNameFields = { formerNameFile: z.string().optional(), nameProof: oneOf(NAME_PROOFS).optional() };

/** @throws CliError USAGE if only one of {@link FORMER_NAME_OPTIONS} is given */
export async function readFormerName(options: z.output<z.ZodObject<typeof formerNameFields>>, terminal: Terminal) {
  const { formerNameFile, nameProof: proof } = options;
  if (formerNameFile === undefined && proof === undefined) return undefined;
  if (formerNameFile === undefined || proof === undefined)
    throw new CliError('USAGE', 'a change of name needs both --former-name-file and --name-proof');
  return { identity: (await readIdentity(formerNameFile, terminal)).input, proof };
}

/** Warns of an approval that omits a claimed name of the deceased, and on a terminal asks before it is signed. */
export async function confirmOmittedNames({ heirs }: CaseView, given: number, terminal: Terminal): Promise<void> {
  if (heirs === null || given >= heirs.names.length) return;
  terminal.err(
    `The claim gives ${String(heirs.names.length)} names for the deceased, and you gave ${String(given)}. Only confirmed names are searched, and you cannot add one later.\n`,
  );
  if (terminal.isInteractive && !/^y(es)?$/i.test((await terminal.ask('Approve without the others? [y/N] ')).trim()))
    throw new CliError('USAGE', 'nothing was signed: give --deceased-file for each name that the documents prove');
}
