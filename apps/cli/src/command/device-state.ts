import { asOneOperation, clientContext, type ClientContext } from '@wardkeep/client/internal';
import { fileStore } from '@wardkeep/client/node';
import { homedir } from 'node:os';
import { join } from 'node:path';
import * as z from 'zod';
import type { Call } from './define-command.js';
import { progressOn } from '../terminal/progress.js';

export const STATE_OPTION = {
  '--state <dir>': 'state folder with your keys (default: WARDKEEP_STATE, or ~/.wardkeep)',
} as const;

export const stateField = z.string().min(1).optional();

export function stateFolder(state: string | undefined): string {
  // WARDKEEP_STATE: The state folder of an owner or claimant, if `--state` is omitted. Defaults to `~/.wardkeep`.
  return state ?? process.env.WARDKEEP_STATE ?? join(homedir(), '.wardkeep');
}

/** The store that each running command has locked, by the command's signal. */
const locked = new WeakMap<
  AbortSignal,
  { readonly folder: string; readonly store: Awaited<ReturnType<typeof fileStore>> }
>();

/** Each command's last context, by its signal. All steps of a command share one allowance for slow guardians. */
const contexts = new WeakMap<AbortSignal, ClientContext>();

/**
 * Runs `work` with the device state locked. Calls within it share the store, and so what the client remembers of responses.
 *
 * @throws InputError STATE_BUSY if another process uses the folder
 */
export async function withDevice<T>(
  { terminal, signal }: Pick<Call<unknown>, 'terminal' | 'signal'>,
  state: string | undefined,
  work: (context: ClientContext) => Promise<T>,
): Promise<T> {
  const folder = stateFolder(state);
  const outer = locked.get(signal);
  const isNested = outer?.folder === folder;
  const store = isNested ? outer.store : await fileStore(folder);
  if (!isNested) locked.set(signal, { folder, store });
  const progress = progressOn(terminal);
  const context = asOneOperation(clientContext({ store, signal, onProgress: progress.listener }), contexts.get(signal));
  contexts.set(signal, context);
  try {
    return await work(context);
  } finally {
    progress.end();
    if (!isNested) {
      locked.delete(signal);
      await store.release();
    }
  }
}
