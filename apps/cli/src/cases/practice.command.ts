import type { Command } from 'commander';
import * as z from 'zod';
import { defineCommand, type Session } from '../command/define-command.js';
import { IDENTITY_HELP, readIdentity } from '../input/identity.js';
import { DIR_OPTION, dirField, consoleOf } from '../node/node-console.js';
import { caseListLines } from './case.view.js';
import { listCases } from './find-case.js';

const VOTE_HELP =
  'Guardians vote with wardkeep case approve or wardkeep case reject, as for any claim. A practice claim releases nothing.';

export function addPracticeCommands(group: Command, session: Session): void {
  defineCommand(group, session, {
    usage: 'open',
    summary: 'open a practice claim on all guardians',
    help: `${VOTE_HELP}\nUse a fictitious person.\n${IDENTITY_HELP}`,
    options: {
      ...DIR_OPTION,
      '--identity-file <file>': 'a fictitious identity (- for stdin; prompts if omitted)',
    },
    schema: z.strictObject({ dir: dirField, identityFile: z.string().optional() }),
    async run({ options: { dir, identityFile }, terminal }) {
      const { input: identity } = await readIdentity(identityFile, terminal);
      const { claimId, words } = await consoleOf(dir).send('practise', { body: { identity } });
      const text = [
        `Practice claim ${claimId} is open.`,
        `Play the claimant, and read the other guardians these six words: ${words.join(' ')}`,
        VOTE_HELP,
      ];
      return { json: { claimId, words }, text };
    },
  });

  defineCommand(group, session, {
    usage: 'list',
    summary: 'list the practice claims on this node, newest first',
    help: VOTE_HELP,
    options: { ...DIR_OPTION },
    schema: z.strictObject({ dir: dirField }),
    async run({ options: { dir } }) {
      const cases = (await listCases(consoleOf(dir), 'all')).filter(({ practice }) => practice);
      return { json: { cases }, text: caseListLines(cases) };
    },
  });
}
