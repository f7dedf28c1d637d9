import { pendingActsOf, readState, resendAct, undoChange, type PendingAct } from '@wardkeep/client/internal';
import type { Command } from 'commander';
import * as z from 'zod';
import { CliError } from '../command/cli-error.js';
import { defineAction, type Session } from '../command/define-command.js';
import { STATE_OPTION, stateField, withDevice } from '../command/device-state.js';
import { describeAct, pendingActLines } from './pending-acts.view.js';

function getAct(acts: readonly PendingAct[], actId: string): PendingAct {
  const act = acts.find((each) => each.actId === actId);
  if (act === undefined)
    throw new CliError('USAGE', 'no such request is pending: wardkeep pending lists those that are');
  return act;
}

export function definePendingCommand(command: Command, session: Session): void {
  defineAction(command, session, {
    help: 'A pending request may take effect at any time, and cannot be discarded. Only vetoes are sent again by themselves, with each check-up.',
    options: {
      ...STATE_OPTION,
      '--resend <id>': 'send the same request again',
      '--undo <id>': 'sign the conditions, heirs and address from before a pending change again',
    },
    schema: z.strictObject({ state: stateField, resend: z.string().optional(), undo: z.string().optional() }),
    run: (call) =>
      withDevice(call, call.options.state, async (context) => {
        const { resend, undo } = call.options;
        if (resend !== undefined && undo !== undefined)
          throw new CliError('USAGE', 'give --resend or --undo, not both');
        const before = pendingActsOf(await readState(context));
        const named = resend ?? undo;
        const act = named === undefined ? null : getAct(before, named);
        if (act !== null) await (undo === undefined ? resendAct : undoChange)(context, act.actId);
        const pendingActs = pendingActsOf(await readState(context));
        const done = act === null ? [] : [`${undo === undefined ? 'Confirmed' : 'Undone'}: ${describeAct(act)}.`];
        if (undo !== undefined)
          done.push('If guardians had the change, what it tightened still applies for the usual delay.');
        const left = pendingActs.length === 0 ? ['Nothing is pending.'] : pendingActLines(pendingActs);
        return { json: { pendingActs }, text: [...done, ...left] };
      }),
  });
}
