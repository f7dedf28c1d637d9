import { estateRecord } from '@wardkeep/client/internal';
import type { Command } from 'commander';
import * as z from 'zod';
import { defineCommand, type Session } from '../command/define-command.js';
import { STATE_OPTION, stateField, withDevice } from '../command/device-state.js';
import { estateLines } from './estate-record.view.js';

export function defineRecord(group: Command, session: Session): void {
  defineCommand(group, session, {
    usage: 'record',
    summary: 'print the record of an estate: the death, the votes, your items and who has received them',
    help: 'Works once enough guardians have approved an inheritance claim that you opened or joined. It prints no secret.',
    options: {
      ...STATE_OPTION,
      '--claim <id>': 'claim id (default: the newest inheritance claim in the state folder)',
    },
    schema: z.strictObject({ state: stateField, claim: z.string().optional() }),
    async run(call) {
      const record = await withDevice(call, call.options.state, (context) => estateRecord(context, call.options.claim));
      return { json: record, text: estateLines(record) };
    },
  });
}
