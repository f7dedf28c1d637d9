import { listUnreachableGuardians, openFederation } from '@wardkeep/client/internal';
import type { FederationId } from '@wardkeep/protocol/internal';
import type { Call } from '../command/define-command.js';
import { withDevice } from '../command/device-state.js';

/** On a terminal, names the guardians that are down before the first question is asked. */
export async function warnOfUnreachable(
  call: Call<{ readonly state?: string | undefined }>,
  federationId?: FederationId,
): Promise<void> {
  if (!call.terminal.isInteractive) return;
  await withDevice(call, call.options.state, async (context) => {
    const down = await listUnreachableGuardians(context, federationId);
    if (down.length === 0) return;
    const { guardians, size } = (await openFederation(context, federationId)).config;
    const names = guardians.filter(({ index }) => down.includes(index)).map(({ name }) => name);
    const advice =
      size.guardians - down.length < size.minReceipts
        ? 'The backup cannot be finished until they are back. You can prepare it now: wardkeep check-up then finishes it.'
        : `To finish without them, pass --min-receipts ${String(size.minReceipts)}.`;
    call.terminal.err(`Not responding: ${names.join(', ')}. ${advice}\n`);
  });
}
