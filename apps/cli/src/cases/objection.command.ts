import { statementIdField } from '@wardkeep/protocol/internal';
import type { Command } from 'commander';
import * as z from 'zod';
import { defineCommand, type Session } from '../command/define-command.js';
import { DIR_OPTION, dirField, consoleOf } from '../node/node-console.js';
import { caseOutcome, CLAIM_ARGUMENT, findCase } from './find-case.js';

export function defineObjectionCommands(group: Command, session: Session): void {
  defineCommand(group, session, {
    usage: 'pause <claim>',
    args: [CLAIM_ARGUMENT],
    summary: 'alert every guardian that someone objects; the first pause adds a week to the wait',
    options: DIR_OPTION,
    schema: z.strictObject({ dir: dirField }),
    async run({ options: { dir }, args: [claim = ''] }) {
      const node = consoleOf(dir);
      return caseOutcome(await node.send('pause', { params: { claimId: await findCase(node, claim) } }));
    },
  });

  defineCommand(group, session, {
    usage: 'dismiss <claim>',
    args: [CLAIM_ARGUMENT],
    summary: 'record that objections or questions about a key need nothing from you; a pause or a dispute stays',
    options: {
      ...DIR_OPTION,
      '--objection <id...>': 'the pauses, rejections and questions that you checked, from case show',
    },
    schema: z.strictObject({ dir: dirField, objection: z.array(statementIdField) }),
    async run({ options: { dir, objection: ids }, args: [claim = ''] }) {
      const node = consoleOf(dir);
      return caseOutcome(
        await node.send('dismissObjections', { params: { claimId: await findCase(node, claim) }, body: { ids } }),
      );
    },
  });
}
