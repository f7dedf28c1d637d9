import { readState } from '@wardkeep/client/internal';
import type { Call } from '../command/define-command.js';
import { withDevice } from '../command/device-state.js';

export const NEW_KEY_OPTION = {
  '--new-key':
    "if this folder's key is reported stolen, make a new one; it is a separate owner, whose vetoes and check-ins do not count for earlier backups",
} as const;

/** Two keys are two owners, so a person is told before a state folder makes its first. */
export async function warnOfNewKey(call: Call<{ readonly state?: string | undefined }>): Promise<void> {
  if (!call.terminal.isInteractive) return;
  const { owners } = await withDevice(call, call.options.state, readState);
  if (owners.length > 0) return;
  call.terminal.err(
    'This makes a new owner key. If another state folder has backups of yours, use that one (--state): check-ins and vetoes count for one key only.\n',
  );
}
