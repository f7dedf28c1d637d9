import { listUnreachableGuardians, openFederation, canEnrolWithoutSpare } from '@wardkeep/client/internal';
import type { FederationId } from '@wardkeep/protocol/internal';
import type { Call } from '../command/define-command.js';
import { withDevice } from '../command/device-state.js';
import type { SpareOptions } from './no-spare.js';

/** On a terminal, names the guardians that are down before the first question is asked. */
export async function warnOfUnreachable(
  call: Call<{ readonly state?: string | undefined } & SpareOptions>,
  federationId?: FederationId,
): Promise<void> {
  if (!call.terminal.isInteractive) return;
  await withDevice(call, call.options.state, async (context) => {
    const down = await listUnreachableGuardians(context, federationId);
    if (down.length === 0) return;
    const { guardians, size } = (await openFederation(context, federationId)).config;
    const names = guardians.filter(({ index }) => down.includes(index)).map(({ name }) => name);
    const isNew = call.options.withoutSpare !== undefined;
    const isShort = size.guardians - down.length < size.minReceipts;
    const advice =
      isNew && isShort && (await canEnrolWithoutSpare(context, federationId))
        ? 'You can prepare the backup now and wait for them. --without-spare finishes it at once, but you must then keep your own copy.'
        : isShort
          ? 'The backup cannot be finished until they are back. You can prepare it now: wardkeep check-up then finishes it.'
          : `To finish without them, pass --min-receipts ${String(size.minReceipts)}.`;
    call.terminal.err(`Not responding: ${names.join(', ')}. ${advice}\n`);
  });
}
