import { type CaseView, spellingsOfDeceased } from '@wardkeep/operator';
import { type IdentityInput, MATCH_GROUNDS, NAME_PROOFS } from '@wardkeep/protocol/internal';
import type { Command } from 'commander';
import * as z from 'zod';
import { CliError } from '../command/cli-error.js';
import { defineCommand, oneOf, type Session } from '../command/define-command.js';
import { IDENTITY_HELP, readIdentity } from '../input/identity.js';
import { consoleOf, DIR_OPTION, dirField } from '../node/node-console.js';
import type { Terminal } from '../terminal/terminal.js';
import { caseOutcome, CLAIM_ARGUMENT } from './find-case.js';
import { GROUND_OPTIONS, groundFields, readGrounds } from './grounds.js';
import { reviewAndConfirm } from './review-case.js';

export const PROOF_OPTION = {
  '--name-proof <document>': `the document that shows both names: ${NAME_PROOFS.join(', ')}; or the ground that you give for it: ${MATCH_GROUNDS.join(', ')}`,
} as const;
export const nameProofField = oneOf([...NAME_PROOFS, ...MATCH_GROUNDS]);

export const SAME_NAME_OPTION = {
  '--same-name':
    'confirm that the spellings in case show, from another keyboard or with other spaces, are the name you typed',
} as const;

/** Applies `--same-name` to the typed names of a deceased. */
export function withClaimedSpellings(view: CaseView, typed: readonly IdentityInput[]): IdentityInput[] {
  const { kept, offered } = spellingsOfDeceased(view, typed, Date.now());
  return [...kept, ...offered];
}

/** Warns of an approval that omits a claimed name of the deceased, and on a terminal asks before it is signed. */
export async function confirmOmittedNames({ heirs }: CaseView, given: number, terminal: Terminal): Promise<void> {
  if (heirs === null || given >= heirs.names.length) return;
  terminal.err(
    `The claim gives ${String(heirs.names.length)} names for the deceased, and you gave ${String(given)}. Only confirmed names are searched; --same-name confirms other spellings. To add one after your vote: wardkeep case confirm-name\n`,
  );
  if (terminal.isInteractive && !/^y(es)?$/i.test((await terminal.ask('Approve without the others? [y/N] ')).trim()))
    throw new CliError(
      'NOT_CONFIRMED',
      'nothing was signed: give --deceased-file for each name that the documents prove',
    );
}

/** `case confirm-name`. */
export function defineConfirmName(group: Command, session: Session): void {
  defineCommand(group, session, {
    usage: 'confirm-name <claim>',
    args: [CLAIM_ARGUMENT],
    summary: 'confirm a claimed name of the deceased that your approval omitted',
    help: `Backups under a name are found once an approval quorum has confirmed it. They then need a match, and wait a whole period.\n${IDENTITY_HELP}`,
    options: {
      ...DIR_OPTION,
      '--deceased-file <file>': 'the name as written in the document (- for stdin; prompts if omitted)',
      ...PROOF_OPTION,
      ...GROUND_OPTIONS,
      ...SAME_NAME_OPTION,
    },
    schema: z.strictObject({
      dir: dirField,
      deceasedFile: z.string().optional(),
      nameProof: nameProofField,
      ...groundFields,
      sameName: z.boolean().default(false),
    }),
    async run({
      options: { dir, deceasedFile, nameProof: proof, sameName, ...grounds },
      args: [claim = ''],
      terminal,
    }) {
      const node = consoleOf(dir);
      let view = await reviewAndConfirm(node, claim, terminal);
      const { claimId } = view;
      const match = readGrounds(grounds, view);
      const { input } = await readIdentity(deceasedFile, terminal, 'the deceased');
      for (const identity of sameName ? withClaimedSpellings(view, [input]) : [input])
        view = await node.send('confirmName', { params: { claimId }, body: { identity, proof, match } });
      return caseOutcome(view);
    },
  });
}
