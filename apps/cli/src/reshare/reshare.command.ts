import type { InvitationView, ReshareRequest, ReshareView } from '@wardkeep/operator';
import { parseCardBundle, ProtocolError, RESHARE_REASONS, successorSize } from '@wardkeep/protocol/internal';
import type { Command } from 'commander';
import * as z from 'zod';
import { CliError } from '../command/cli-error.js';
import { defineCommand, oneOf, type Session, wholeNumber } from '../command/define-command.js';
import { type NodeConsole, DIR_OPTION, dirField, consoleOf } from '../node/node-console.js';
import { maySwitchLines } from '../membership/suite.view.js';
import { matchesWords, confirmFingerprint, confirmSigning } from '../terminal/confirm.js';
import type { Terminal } from '../terminal/terminal.js';
import {
  chooseReshare,
  findInvitation,
  findDealingRate,
  knownConfigs,
  listReshares,
  listToShow,
  namesIn,
  waitForReshare,
  RESHARE_ARGUMENT,
  namesFor,
} from './find-reshare.js';
import {
  guardianNamer,
  changeLines,
  invitationLines,
  proposedLines,
  questionLines,
  reshareLines,
  sizeOf,
  stageLine,
  switchLines,
} from './reshare.view.js';
import { addSettleCommand } from './settle.command.js';
import { waitLines } from './waits.view.js';
import { readCards } from '../input/text-input.js';

const FINGERPRINT_OPTION = {
  '--fingerprint <words>': 'the twelve words as another guardian reads them to you, as one argument',
};
const YES_OPTION = { '--yes': 'sign without asking for confirmation' };
/** Number of unchanged polls, one per second, after which `show --wait` prints what the reshare is waiting for. */
const POLLS_BEFORE_WAITS = 5;
const indexes = z.array(wholeNumber(1, 255)).default([]);

export function addReshareCommands(group: Command, session: Session): void {
  defineCommand(group, session, {
    usage: 'propose',
    summary: 'propose a reshare, and sign it as this node',
    help: 'By default the same guardians continue with new keys. Every guardian that stays must be reachable. Owners do not need to act.',
    options: {
      ...DIR_OPTION,
      '--reason <reason>': `reason: ${RESHARE_REASONS.join(', ')}`,
      '--leaving <index...>': 'indexes of the guardians that leave',
      '--joining <file...>': 'cards of the guardians that join (wardkeep guardian card), one per line (- for stdin)',
      '--recover-threshold <t>':
        'number of shares needed to reconstruct a key (default: as now, adjusted to the new size)',
      '--approval-threshold <q>':
        'number of approvals that a claim needs (default: t if they are equal now, else as now, adjusted)',
      '--require-suite-2': 'propose nothing unless the result has suite 2 (post-quantum)',
      ...YES_OPTION,
    },
    schema: z.strictObject({
      dir: dirField,
      reason: oneOf(RESHARE_REASONS),
      leaving: indexes,
      joining: z.array(z.string()).default([]),
      recoverThreshold: wholeNumber(1, 50).optional(),
      approvalThreshold: wholeNumber(1, 50).optional(),
      requireSuite2: z.boolean().optional(),
      yes: z.boolean().default(false),
    }),
    async run({ options: { dir, yes, joining, ...asked }, terminal }) {
      const node = consoleOf(dir);
      const body = { ...asked, joining: await readCards(joining, terminal) };
      await confirmSigning(yes, await plannedLines(node, body), terminal);
      const reshare = await node.send('proposeReshare', { body });
      const next =
        'The proposal was sent. Read the fingerprint to the other guardians; each agrees with: wardkeep reshare agree --dir DIR';
      return { json: { reshare }, text: [...(await linesOf(node, reshare)), '', next] };
    },
  });

  defineCommand(group, session, {
    usage: 'show [id]',
    args: [RESHARE_ARGUMENT],
    summary: 'show the progress of a reshare and what it is waiting for',
    options: { ...DIR_OPTION, '--wait': 'wait until the reshare ends or needs a decision from you' },
    schema: z.strictObject({ dir: dirField, wait: z.boolean().default(false) }),
    async run({ options: { dir, wait }, args: [id], terminal, signal }) {
      const node = consoleOf(dir);
      const reshares = await listToShow(node, id, wait, signal);
      if (reshares.length === 0 && id === undefined)
        return { json: { reshare: null, pace: null }, text: [noneLine(await findInvitation(node))] };
      const found = chooseReshare(reshares, id, true);
      const reshare = wait ? await watch(node, found, terminal, signal) : found;
      const pace = await findDealingRate(node, reshare);
      return { json: { reshare, pace }, text: reshareLines(reshare, await namesFor(node, reshare), pace) };
    },
  });

  defineCommand(group, session, {
    usage: 'agree [id]',
    args: [RESHARE_ARGUMENT],
    summary: 'sign a proposed reshare after all guardians have compared its fingerprint',
    help: `The fingerprint is not secret. Without --fingerprint, the command shows the changes and asks for confirmation.`,
    options: { ...DIR_OPTION, ...FINGERPRINT_OPTION },
    schema: z.strictObject({ dir: dirField, fingerprint: z.string().optional() }),
    async run({ options: { dir, fingerprint }, args: [id], terminal }) {
      const node = consoleOf(dir);
      const found = chooseReshare(await listReshares(node), id);
      if (!found.isAgreed || fingerprint !== undefined)
        await requireFingerprint(found.successor.fingerprint, fingerprint, await linesOf(node, found), terminal);
      const reshare = await sendDecision(node, 'agreeToReshare', found);
      const done =
        reshare.stage === 'proposed' ? 'Signed. Waiting for other guardians' : 'Signed. The reshare has started';
      return { json: { reshare }, text: [...switchLines(reshare), `${done}: wardkeep reshare show --dir DIR`] };
    },
  });

  defineCommand(group, session, {
    usage: 'consent [id]',
    args: [RESHARE_ARGUMENT],
    summary: 'let a reshare continue without the guardians or backups that it is waiting for',
    help: `wardkeep reshare show lists what would be left out.`,
    options: { ...DIR_OPTION, ...YES_OPTION },
    schema: z.strictObject({ dir: dirField, yes: z.boolean().default(false) }),
    async run({ options: { dir, yes }, args: [id], terminal }) {
      const node = consoleOf(dir);
      const found = chooseReshare(await listReshares(node), id);
      // If no consent is needed, the node rejects the request.
      const { reshareId, question } = found;
      if (question !== null)
        await confirmSigning(yes, questionLines(question, guardianNamer(await namesFor(node, found))), terminal);
      const body = { reshareId, manifestIds: question?.backups?.map(({ manifestId }) => manifestId) };
      const reshare = await node.send('consentToReshare', { body });
      return { json: { reshare }, text: ['The reshare continues once enough guardians have consented.'] };
    },
  });

  defineCommand(group, session, {
    usage: 'abort [id]',
    args: [RESHARE_ARGUMENT],
    summary: 'vote to abort a reshare in progress (irreversible)',
    help: `The reshare is aborted once an approval quorum has voted to abort, unless it has already been decided.`,
    options: { ...DIR_OPTION },
    schema: z.strictObject({ dir: dirField }),
    async run({ options: { dir }, args: [id] }) {
      const node = consoleOf(dir);
      const reshare = await sendDecision(node, 'callOffReshare', chooseReshare(await listReshares(node), id));
      const more = `The reshare ends once ${String(reshare.needed)} guardians have voted to abort: wardkeep reshare show --wait --dir DIR`;
      return { json: { reshare }, text: ['This guardian has voted to abort.', more] };
    },
  });

  addSettleCommand(group, session);

  defineCommand(group, session, {
    usage: 'join',
    summary: "accept a federation's invitation, on a new node",
    help: "First give this node's card to a guardian (wardkeep guardian card). Without --fingerprint, the command shows the invitation and asks for confirmation.",
    options: { ...DIR_OPTION, ...FINGERPRINT_OPTION },
    schema: z.strictObject({ dir: dirField, fingerprint: z.string().optional() }),
    async run({ options: { dir, fingerprint }, terminal }) {
      const node = consoleOf(dir);
      const invitation = await findInvitation(node);
      if (invitation === null)
        throw new CliError(
          'USAGE',
          'this node has no invitation yet: give its card to a guardian (wardkeep guardian card)',
        );
      const { reshareId, successor, isAccepted } = invitation;
      if (!isAccepted || fingerprint !== undefined)
        await requireFingerprint(successor.fingerprint, fingerprint, invitationLines(invitation), terminal);
      await node.send('acceptInvitation', { body: { reshareId } });
      const next =
        'This node becomes a guardian automatically when the others are ready: wardkeep reshare show --wait --dir DIR';
      return { json: { invitation: { ...invitation, isAccepted: true } }, text: [`Joined ${successor.name}.`, next] };
    },
  });
}

/** Explains why there is no reshare to show. */
function noneLine(invitation: InvitationView | null): string {
  if (invitation === null) return 'No reshare yet. To start one: wardkeep reshare propose';
  const { isAccepted, successor } = invitation;
  if (!isAccepted) return `${successor.name} invites this node to join: wardkeep reshare join --dir DIR`;
  return `This node joins ${successor.name} automatically once all its guardians have agreed: wardkeep reshare show --wait --dir DIR`;
}

/** Previews a proposal. Its fingerprint exists only after the remaining guardians have created their new keys. */
async function plannedLines(node: NodeConsole, request: ReshareRequest): Promise<string[]> {
  const { current, names } = await knownConfigs(node);
  const { reason, leaving = [], joining = [] } = request;
  const present = current.guardians.map(({ index }) => index);
  const unknown = leaving.find((index) => !present.includes(index));
  if (unknown !== undefined)
    throw new ProtocolError('GUARDIAN_UNKNOWN', `federation has no guardian ${String(unknown)}`);
  const staying = present.filter((index) => !leaving.includes(index));
  const change = changeLines({
    reason,
    leaving: leaving.map(guardianNamer(names)),
    joining: joining.map((card) => parseCardBundle(card).card.body.name),
    staying: staying.map(guardianNamer(names)),
    before: sizeOf(current),
    after: successorSize(sizeOf(current), staying.length + joining.length, request),
  });
  return [...change, ...maySwitchLines(current)];
}

async function linesOf(node: NodeConsole, reshare: ReshareView): Promise<string[]> {
  const { current, names } = await knownConfigs(node);
  return proposedLines(reshare, current, new Map([...names, ...namesIn(reshare.successor)]));
}

/** Checks the typed fingerprint, or asks the user to compare it. */
async function requireFingerprint(
  words: readonly string[],
  typed: string | undefined,
  lines: readonly string[],
  terminal: Terminal,
): Promise<void> {
  if (typed === undefined) await confirmFingerprint(lines, terminal);
  else if (!matchesWords(words, typed))
    throw new CliError('FINGERPRINT_DIFFERS', 'no proposal on this node has that fingerprint: do not sign');
}

function sendDecision(
  node: NodeConsole,
  route: 'agreeToReshare' | 'callOffReshare',
  { reshareId }: ReshareView,
): Promise<ReshareView> {
  return node.send(route, { body: { reshareId } });
}

/** Waits, printing a line for each stage and for each prolonged wait. */
async function watch(
  node: NodeConsole,
  found: ReshareView,
  terminal: Terminal,
  signal: AbortSignal,
): Promise<ReshareView> {
  let { stage } = found;
  let waiting = { text: '', polls: 0 };
  const draw = async (view: ReshareView): Promise<void> => {
    if (!terminal.showsProgress) return;
    const text = JSON.stringify([view.dealt, view.waits]);
    waiting = { text, polls: text === waiting.text ? waiting.polls + 1 : 0 };
    if (waiting.polls === POLLS_BEFORE_WAITS)
      for (const each of waitLines(view, guardianNamer(await namesFor(node, view))))
        terminal.err(`\r\u001B[2K${each}\n`);
    const line = stageLine(view, await findDealingRate(node, view));
    terminal.err(`${view.stage === stage ? '' : '\n'}\r\u001B[2K  ${line}`);
    ({ stage } = view);
  };
  try {
    return await waitForReshare(node, found, signal, draw);
  } finally {
    if (terminal.showsProgress) terminal.err('\n');
  }
}
