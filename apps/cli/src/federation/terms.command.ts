import type { AdminBody, ConfigView, TermsProposalView } from '@wardkeep/operator';
import type { Command } from 'commander';
import * as z from 'zod';
import { CliError } from '../command/cli-error.js';
import { defineCommand, oneOf, wholeNumber, type Session, type CommandOutcome } from '../command/define-command.js';
import { termsLines } from '../membership/config.view.js';
import { type NodeConsole, DIR_OPTION, dirField, consoleOf } from '../node/node-console.js';
import { confirmSigning } from '../terminal/confirm.js';

/** `federation terms|change|agree`. */
export function addTermsCommands(group: Command, session: Session): void {
  defineCommand(group, session, {
    usage: 'terms',
    summary: "show the federation's name and policies, and proposed changes",
    options: { ...DIR_OPTION },
    schema: z.strictObject({ dir: dirField }),
    async run({ options: { dir } }) {
      return outcome(await fetchTerms(consoleOf(dir)));
    },
  });

  defineCommand(group, session, {
    usage: 'change',
    summary: 'propose a new name or new policies, and sign the proposal as this node',
    help: 'Omitted settings are unchanged. The change takes effect once an approval quorum has signed it.',
    options: {
      ...DIR_OPTION,
      '--name <name>': 'name of the federation',
      '--delay <seconds>': 'waiting time after a recovery claim is approved (at least 7 days outside a trial)',
      '--inheritance-waiting <seconds>': 'waiting time for inheritance claims (at least 7 days outside a trial)',
      '--payload-bytes <bytes>': 'maximum size of one backup',
      '--enrolment <who>': 'who can enrol: open (anyone) or invite',
    },
    schema: z.strictObject({
      dir: dirField,
      name: z.string().optional(),
      delay: wholeNumber(0, 366 * 86_400).optional(),
      inheritanceWaiting: wholeNumber(0, 3660 * 86_400).optional(),
      payloadBytes: wholeNumber(1024, 16 * 1024 * 1024).optional(),
      enrolment: oneOf(['open', 'invite']).optional(),
    }),
    async run({ options: { dir, name, delay, inheritanceWaiting, payloadBytes, enrolment } }) {
      const node = consoleOf(dir);
      const { config } = await fetchTerms(node);
      const now = config.policies;
      const policies = {
        openEnrolment: enrolment === undefined ? now.openEnrolment : enrolment === 'open',
        recoveryDelaySeconds: delay ?? now.recoveryDelaySeconds,
        inheritanceWaitingSeconds: inheritanceWaiting ?? now.inheritanceWaitingSeconds,
        payloadBytes: payloadBytes ?? now.payloadBytes,
      };
      return sign(node, { name: name ?? config.name, policies });
    },
  });

  defineCommand(group, session, {
    usage: 'agree <number>',
    args: ['proposal number, from federation terms'],
    summary: "sign another guardian's proposed change (irreversible)",
    options: {
      ...DIR_OPTION,
      '--by <index>': 'index of the proposing guardian, if several proposals have this number',
      '--yes': 'sign without asking for confirmation',
    },
    schema: z.strictObject({ dir: dirField, by: wholeNumber(1, 255).optional(), yes: z.boolean().default(false) }),
    async run({ options: { dir, by, yes }, args: [typed = ''], terminal }) {
      const node = consoleOf(dir);
      const { config, proposals } = await fetchTerms(node);
      const found = proposals.filter(
        ({ number, signedBy }) => String(number) === typed && (by === undefined || signedBy[0] === by),
      );
      const [proposal] = found;
      if (proposal === undefined || found.length > 1) {
        const why = proposal === undefined ? 'no such proposal' : 'several proposals have this number: pass --by';
        throw new CliError('USAGE', `${why}; wardkeep federation terms shows them`);
      }
      await confirmSigning(yes, termsLines(config, [proposal]), terminal);
      const { number, name, policies } = proposal;
      return sign(node, { number, name, policies });
    },
  });
}

interface Terms {
  readonly config: ConfigView;
  readonly proposals: readonly TermsProposalView[];
}

/** Without a federation, the first request fails with the node's own error. */
async function fetchTerms(node: NodeConsole): Promise<Terms> {
  const { proposals } = await node.send('terms');
  const { config } = await node.send('federation');
  if (config === null) throw new CliError('ANSWER_INVALID', 'the node has terms but no federation');
  return { config, proposals };
}

async function sign(node: NodeConsole, body: AdminBody<'signTerms'>): Promise<CommandOutcome> {
  await node.send('signTerms', { body });
  return outcome(await fetchTerms(node));
}

const outcome = ({ config, proposals }: Terms): CommandOutcome => ({
  json: { name: config.name, policies: config.policies, proposals },
  text: termsLines(config, proposals),
});
