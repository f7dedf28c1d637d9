/** The device store, and serialised updates to it. */
import type { StatementId } from '@wardkeep/protocol/internal';
import { EMPTY_STATE, encodeStoredState, type DeviceState } from './device-state.js';
import { forgetStateOf, parseStateOf } from './parsed-states.js';
import { createStoreQueue } from './store-queue.js';

/** Storage for the device state, such as a file or IndexedDB. It holds one text, which contains private keys. */
export interface DeviceStore {
  /** @returns the last saved text; null if there is none */
  load(): Promise<string | null>;
  /** Replaces the text atomically. It must be durable when the promise resolves. */
  save(text: string): Promise<void>;
  /**
   * Runs a load and save under a lock shared with other users of the store, such as other browser tabs. Optional for a
   * store that only one process uses.
   */
  exclusively?<T>(work: () => Promise<T>): Promise<T>;
}

/** Each id makes a move by QR codes longer. */
const MAX_DROPPED = 32;

/** Keeps concurrent operations from overwriting each other's updates. */
const queueUpdate = createStoreQueue();

/**
 * Reads the device state. Makes no request, and never writes.
 *
 * @example
 * ```ts
 * const { backups } = await readState(context);
 * for (const { backupId, label } of backups) console.log(backupId, label);
 * ```
 * @throws InputError STATE_MALFORMED, STATE_UNSUPPORTED
 */
export async function readState(context: { readonly store: DeviceStore }): Promise<DeviceState> {
  const text = await context.store.load();
  if (text !== null) return parseStateOf(context.store, text);
  forgetStateOf(context.store);
  return EMPTY_STATE;
}

/**
 * Reads, changes and saves the device state. Updates to one store run one at a time.
 *
 * @param change - returns the new state; must not mutate the old one or call this function
 */
export async function changeState(
  context: { readonly store: DeviceStore },
  change: (state: DeviceState) => DeviceState,
): Promise<DeviceState> {
  const { store } = context;
  const perform = async (): Promise<DeviceState> => {
    const next = change(await readState(context));
    await store.save(encodeStoredState(next));
    forgetStateOf(store);
    return next;
  };
  return queueUpdate(store, () => store.exclusively?.(perform) ?? perform());
}

/** An in-memory store, for tests and for wallets that persist the exported state themselves. */
export function memoryStore(initial: string | null = null): DeviceStore {
  let text = initial;
  return {
    async load() {
      return text;
    },
    async save(next) {
      text = next;
    },
  };
}

/** Returns a copy of `list` in which `entry` replaces the matching entries, or is appended if none matches. */
export function withEntry<T>(list: readonly T[], entry: T, replaces: (old: T) => boolean): T[] {
  const at = list.findIndex(replaces);
  const rest = list.filter((old) => !replaces(old));
  rest.splice(at === -1 ? rest.length : at, 0, entry);
  return rest;
}

/** Records that the user has discarded these claims, or the enrolments with these manifests. */
export const withDropped = (state: DeviceState, ids: readonly StatementId[]): DeviceState =>
  ids.length === 0
    ? state
    : { ...state, dropped: [...new Set([...(state.dropped ?? []), ...ids])].slice(-MAX_DROPPED) };
