import type { ReshareView } from '@wardkeep/operator';
import type { Command } from 'commander';
import * as z from 'zod';
import { CliError, NodeError } from '../command/cli-error.js';
import { defineCommand, type Session } from '../command/define-command.js';
import { DIR_OPTION, dirField, consoleOf } from '../node/node-console.js';
import { matchesWords, confirmSigning } from '../terminal/confirm.js';
import { disputeLines } from './dispute.view.js';
import { chooseReshare, listReshares, RESHARE_ARGUMENT, namesFor } from './find-reshare.js';
import { guardianNamer } from './reshare.view.js';

type Outcome = NonNullable<ReshareView['dispute']>[number];

export function addSettleCommand(group: Command, session: Session): void {
  defineCommand(group, session, {
    usage: 'settle [id]',
    args: [RESHARE_ARGUMENT],
    summary: 'choose the outcome of a reshare on which the nodes cannot reach agreement (irreversible)',
    help: 'Call all other guardians first, and make the same choice on every node. wardkeep reshare show lists the choices.',
    options: {
      ...DIR_OPTION,
      '--nothing-changes': 'abort the reshare; the safe choice if you are unsure',
      '--outcome <words>': 'commit the outcome with these twelve words, as one argument',
      '--allow-conflict': 'sign even though other guardians chose differently; the reshare may then never be settled',
      '--yes': 'sign without asking for confirmation',
    },
    schema: z.strictObject({
      dir: dirField,
      nothingChanges: z.boolean().default(false),
      outcome: z.string().optional(),
      allowConflict: z.boolean().default(false),
      yes: z.boolean().default(false),
    }),
    async run({ options: { dir, nothingChanges, outcome: typed, allowConflict, yes }, args: [id], terminal }) {
      if (nothingChanges === (typed !== undefined))
        throw new CliError('USAGE', 'pass either --nothing-changes or --outcome "twelve words"');
      const node = consoleOf(dir);
      const found = chooseReshare(await listReshares(node), id);
      const { reshareId, dispute, settlements, maySettle } = found;
      if (dispute === null) throw new NodeError('RESHARE_ASKS_NOTHING', 'this reshare needs no manual settlement');
      if (!maySettle)
        throw new CliError(
          'USAGE',
          'this guardian cannot settle the reshare, or already has: see wardkeep reshare show',
        );
      const nameOf = guardianNamer(await namesFor(node, found));
      const chosen = typed === undefined ? null : outcomeOf(dispute, typed);
      const others = settlements.filter(({ words }) => words?.join(' ') !== chosen?.words.join(' '));
      if (others.length > 0 && !allowConflict)
        throw new CliError(
          'USAGE',
          `a different outcome was irreversibly chosen by ${others.map(({ index }) => nameOf(index)).join(', ')}: call them first, and add --allow-conflict only if you must`,
        );
      const choice =
        chosen === null ? 'nothing changes' : `commit the outcome with the words ${chosen.words.join(' ')}`;
      await confirmSigning(yes, [...disputeLines(found, nameOf), '', `Your choice: ${choice}.`], terminal);
      const outcome = chosen === null ? null : { courseId: chosen.courseId, root: chosen.root };
      const body = { reshareId, outcome };
      const reshare = await node.send('settleReshare', { body });
      const next = `The reshare is settled once ${String(reshare.needed)} guardians have made the same choice: wardkeep reshare show --dir DIR`;
      return { json: { reshare }, text: [`Signed: ${choice}.`, next] };
    },
  });
}

function outcomeOf(dispute: readonly Outcome[], typed: string): Outcome {
  const outcome = dispute.find(({ words }) => matchesWords(words, typed));
  if (outcome !== undefined) return outcome;
  throw new CliError(
    'FINGERPRINT_DIFFERS',
    'no guardian has prepared an outcome with these words: see wardkeep reshare show',
  );
}
