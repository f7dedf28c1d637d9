import type { AdminResponse, ProposalView } from '@wardkeep/operator';
import type { Command } from 'commander';
import * as z from 'zod';
import { CliError } from '../command/cli-error.js';
import { defineCommand, wholeNumber, type Session, type CommandOutcome } from '../command/define-command.js';
import { configLines, fingerprintLines, sizeAdviceLines, windingDownLines } from '../membership/config.view.js';
import { type NodeConsole, DIR_OPTION, dirField, consoleOf } from '../node/node-console.js';
import { confirmFingerprint, matchesWords } from '../terminal/confirm.js';
import type { Terminal } from '../terminal/terminal.js';
import {
  addHomeCommand,
  askHome,
  confirmHome,
  HOME_OPTIONS,
  homeFields,
  homeLines,
  homeViewLines,
} from './home.command.js';
import { addTermsCommands } from './terms.command.js';
import { readCards } from '../input/text-input.js';

const PROPOSE_OPTIONS = {
  '--name <name>': 'name of the federation',
  '--card-file <file...>': "guardians' cards in index order, one per line (- for stdin)",
  ...HOME_OPTIONS,
  '--recover-threshold <t>': 'number of shares needed to reconstruct a key (default: a majority)',
  '--approval-threshold <q>': 'number of approvals that a claim needs (default: the recovery threshold)',
  '--delay <seconds>':
    'waiting time after a recovery claim is approved (default, and the least outside a trial: 7 days)',
  '--inheritance-waiting <seconds>':
    'waiting time for inheritance claims (default: 30 days; at least 7 outside a trial)',
  '--payload-bytes <bytes>': 'maximum size of one backup (default: 16 MiB)',
  '--open-enrolment': 'allow enrolment without an invite',
  '--trial': 'create a trial federation, whose waiting times may be minutes; cannot be changed later',
} as const;

export function addFederationCommands(group: Command, session: Session): void {
  defineCommand(group, session, {
    usage: 'propose',
    summary: "propose a federation from the guardians' cards, and sign it as this node",
    help: [
      "First collect every guardian's card (wardkeep guardian card). This node's own card is optional.",
      "Without --home and --holder it asks for the app's home, and offers the address that came with this build.",
      'Four guardians are recommended, and get 3-of-4 by default. In 2-of-3 and 3-of-5, one corrupt guardian can double the guesses at memorable information.',
    ].join('\n'),
    options: { ...DIR_OPTION, ...PROPOSE_OPTIONS },
    schema: z.strictObject({
      dir: dirField,
      name: z.string(),
      cardFile: z.array(z.string()).min(1),
      ...homeFields,
      recoverThreshold: wholeNumber(1, 50).optional(),
      approvalThreshold: wholeNumber(1, 50).optional(),
      delay: wholeNumber(0, 366 * 86_400).optional(),
      inheritanceWaiting: wholeNumber(0, 3660 * 86_400).optional(),
      payloadBytes: wholeNumber(1024, 16 * 1024 * 1024).optional(),
      openEnrolment: z.boolean().optional(),
      trial: z.literal(true).optional(),
    }),
    async run({ options, terminal }) {
      const { name, recoverThreshold, approvalThreshold, openEnrolment, payloadBytes } = options;
      const policies = {
        openEnrolment,
        recoveryDelaySeconds: options.delay,
        inheritanceWaitingSeconds: options.inheritanceWaiting,
        payloadBytes,
        trial: options.trial,
      };
      const cards = await readCards(options.cardFile, terminal);
      const node = consoleOf(options.dir);
      const home = await askHome(options, (await node.send('home')).offered, terminal);
      const body = { name, cards, recoverThreshold, approvalThreshold, policies, home };
      const proposal = await node.send('propose', { body });
      const next =
        'The proposal was sent. Read the fingerprint to the other guardians; each signs with: wardkeep federation sign --dir DIR';
      return {
        json: { proposal },
        text: [...configLines(proposal), '', ...proposedHomeLines(proposal), ...sizeAdviceLines(proposal), '', next],
      };
    },
  });

  defineCommand(group, session, {
    usage: 'show',
    summary: "show the federation's config, or the pending proposals",
    options: { ...DIR_OPTION },
    schema: z.strictObject({ dir: dirField }),
    async run({ options: { dir } }) {
      const node = consoleOf(dir);
      const federation = await node.send('federation');
      if (federation.config !== null) {
        const home = await node.send('home');
        const text = [
          ...configLines(federation.config),
          '',
          ...homeViewLines(home),
          ...windingDownLines(federation.windingDown),
        ];
        return { json: { ...federation, home }, text };
      }
      const { proposals } = await listProposals(node, true);
      return { json: { ...federation, proposals }, text: proposalLines(proposals) };
    },
  });

  defineCommand(group, session, {
    usage: 'fingerprint',
    summary: 'show the twelve-word fingerprint that guardians compare aloud',
    options: { ...DIR_OPTION },
    schema: z.strictObject({ dir: dirField }),
    async run({ options: { dir } }) {
      const node = consoleOf(dir);
      const { config } = await node.send('federation');
      const shown = config ?? chooseProposal((await listProposals(node, false)).proposals, {});
      const { configId, fingerprint } = shown;
      return { json: { configId, fingerprint }, text: fingerprintLines(fingerprint) };
    },
  });

  defineCommand(group, session, {
    usage: 'sign',
    summary: 'sign a proposed federation after all guardians have compared its fingerprint',
    help: 'The fingerprint is not secret. Without --fingerprint, the command shows the proposal and asks for confirmation.',
    options: {
      ...DIR_OPTION,
      '--fingerprint <words>': 'the twelve words as another guardian reads them to you, as one argument',
      '--home <url>': "the app's home that you agree to, which the fingerprint does not cover",
      '--config <id>': 'config id of the proposal; required if there are several',
    },
    schema: z.strictObject({
      dir: dirField,
      fingerprint: z.string().optional(),
      home: z.string().optional(),
      config: z.string().optional(),
    }),
    async run({ options: { dir, fingerprint, home, config }, terminal }) {
      const node = consoleOf(dir);
      const { proposals } = await listProposals(node, true);
      const chosen = chooseProposal(proposals, { fingerprint, configId: config });
      if (chosen.status === 'proposed') {
        if (fingerprint === undefined) await confirmFingerprint(proposalLines([chosen]), terminal);
        if (fingerprint !== undefined || home !== undefined) await confirmHome(chosen.home, home, terminal);
      }
      return signed(node, chosen);
    },
  });

  defineCommand(group, session, {
    usage: 'abandon',
    summary: 'abandon an unsealed proposal so that this node can sign another',
    options: { ...DIR_OPTION, '--config <id>': 'config id of the proposal; required if there are several' },
    schema: z.strictObject({ dir: dirField, config: z.string().optional() }),
    async run({ options: { dir, config } }) {
      const node = consoleOf(dir);
      const { configId } = chooseProposal((await listProposals(node, false)).proposals, { configId: config });
      const proposal = await node.send('abandon', { body: { configId } });
      return { json: { proposal }, text: [`Abandoned: ${proposal.name}.`] };
    },
  });

  defineCommand(group, session, {
    usage: 'wind-down',
    summary: 'declare that the federation is winding down (irreversible)',
    help: 'Takes effect once an approval quorum has declared it. New owners can then no longer enrol; everything else keeps working.',
    options: { ...DIR_OPTION, '--name <name>': 'name of the federation, as confirmation (prompts if omitted)' },
    schema: z.strictObject({ dir: dirField, name: z.string().optional() }),
    async run({ options: { dir, name: named }, terminal }) {
      const name = named ?? (await askName(terminal));
      const windingDown = await consoleOf(dir).send('windDown', { body: { name } });
      return { json: { windingDown }, text: ['Declared.', ...windingDownLines(windingDown)] };
    },
  });

  addTermsCommands(group, session);
  addHomeCommand(group, session);
}

async function askName(terminal: Terminal): Promise<string> {
  if (!terminal.isInteractive) throw new CliError('USAGE', 'pass --name with the name of the federation');
  return terminal.ask('This is irreversible. Type the name of the federation: ');
}

async function signed(node: NodeConsole, { configId, home }: ProposalView): Promise<CommandOutcome> {
  const proposal = await node.send('sign', { body: { configId, home } });
  const { missing, status } = proposal;
  const rest = `Signed. Still missing: guardian ${missing.join(', ')}.`;
  const sealed = `${proposal.name} is sealed: all guardians have signed.`;
  return {
    json: { proposal },
    text: [...proposedHomeLines(proposal), status === 'sealed' || missing.length === 0 ? sealed : rest],
  };
}

const proposedHomeLines = ({ home }: ProposalView): string[] =>
  home === null ? ['The proposal names no home for the app.'] : homeLines(home);

function proposalLines(proposals: readonly ProposalView[]): string[] {
  const current = proposals.filter(({ status }) => status !== 'refused');
  if (current.length === 0) {
    return ['No federation and no proposals yet. Collect the cards, then run: wardkeep federation propose'];
  }
  return current.flatMap((proposal) => [
    `Proposed by guardian ${String(proposal.proposedBy)}, signed by ${proposal.signedBy.join(', ')}; config ${proposal.configId}`,
    ...configLines(proposal),
    '',
    ...proposedHomeLines(proposal),
    ...(proposal.preflight?.failures ?? []).map(({ detail }) => `  not ready: ${detail}`),
    ...sizeAdviceLines(proposal),
    '',
  ]);
}

/** @param withPreflight - also check connectivity between the guardians, which takes a moment */
function listProposals(node: NodeConsole, withPreflight: boolean): Promise<AdminResponse<'proposals'>> {
  return node.send('proposals', { query: { preflight: withPreflight } });
}

/**
 * Selects a proposal by fingerprint or config id, or the only one.
 *
 * @throws CliError FINGERPRINT_DIFFERS if none has the fingerprint, USAGE if there is none, AMBIGUOUS
 */
export function chooseProposal(
  proposals: readonly ProposalView[],
  by: { readonly fingerprint?: string | undefined; readonly configId?: string | undefined },
): ProposalView {
  const current = proposals.filter(({ status }) => status !== 'refused');
  const named = by.configId === undefined ? current : current.filter(({ configId }) => configId === by.configId);
  const { fingerprint: typed } = by;
  const matches = typed === undefined ? named : named.filter(({ fingerprint }) => matchesWords(fingerprint, typed));
  const [one, ...others] = matches;
  if (one === undefined) {
    if (named.length > 0)
      throw new CliError('FINGERPRINT_DIFFERS', 'no proposal on this node has that fingerprint: do not sign');
    throw new CliError('USAGE', 'no matching proposal: ask the proposer, or run wardkeep federation propose');
  }
  if (others.length > 0) throw new CliError('AMBIGUOUS', 'several federations are proposed: select one with --config');
  return one;
}
