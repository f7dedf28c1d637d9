import { listUnreachableGuardians, openFederation } from '@wardkeep/client/internal';
import type { Call } from '../command/define-command.js';
import { withDevice } from '../command/device-state.js';

/** On a terminal, names the guardians that are down before the first question is asked. */
export async function warnOfUnreachable(call: Call<{ readonly state?: string | undefined }>): Promise<void> {
  if (!call.terminal.isInteractive) return;
  await withDevice(call, call.options.state, async (context) => {
    const down = await listUnreachableGuardians(context);
    if (down.length === 0) return;
    const { guardians, size } = (await openFederation(context)).config;
    const names = guardians.filter(({ index }) => down.includes(index)).map(({ name }) => name);
    const advice =
      size.guardians - down.length < size.minReceipts
        ? 'The backup cannot be finished until they are back.'
        : `To finish without them, pass --min-receipts ${String(size.minReceipts)}.`;
    call.terminal.err(`Not responding: ${names.join(', ')}. ${advice}\n`);
  });
}
