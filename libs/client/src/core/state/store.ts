/** The device store, and serialised updates to it. */
import { decodeBase64url } from '@wardkeep/crypto/internal';
import type { StatementId } from '@wardkeep/protocol/internal';
import { attachmentsOf, type StoredBytes } from './attachment-state.js';
import { EMPTY_STATE, encodeStoredState, type DeviceState } from './device-state.js';
import { forgetStateOf, parseStateOf } from './parsed-states.js';
import { releaseBytes } from './release-bytes.js';
import { StoreContents, type DeviceStore } from './store-contents.js';
import { createStoreQueue } from './store-queue.js';

export { memoryStore, type AttachmentStore, type DeviceStore } from './store-contents.js';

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
  return stateIn(context.store, await StoreContents.load(context.store));
}

async function stateIn(store: DeviceStore, { text }: StoreContents): Promise<DeviceState> {
  if (text !== null) return parseStateOf(store, text);
  forgetStateOf(store);
  return EMPTY_STATE;
}

/** @returns null for an attachment that is damaged, or missing because the state no longer names it or was copied without it */
export async function findStoredBytes(
  { store }: { readonly store: DeviceStore },
  stored: StoredBytes,
): Promise<Uint8Array | null> {
  return typeof stored === 'string' ? decodeBase64url(stored) : (await StoreContents.load(store)).find(stored);
}

/**
 * Reads, changes and saves the device state. Updates to one store run one at a time.
 *
 * @param change - returns the new state; must not mutate the old one or call this function
 */
export function changeState(
  context: { readonly store: DeviceStore },
  change: (state: DeviceState) => DeviceState,
): Promise<DeviceState> {
  return changeStateAttaching(context, async (state) => change(state));
}

/** Makes the bytes of a `storedFormOf` durable, and takes them over. */
export type Attach = (stored: StoredBytes, bytes: Uint8Array) => Promise<void>;

/** Stores that have no leftovers of an interrupted change, as far as this process knows. */
const tidy = new WeakSet<DeviceStore>();

/**
 * As {@link changeState}, for a change that adds ciphertexts. An attachment is durable before a state names it, and is removed only
 * after none does, so an interruption can leave one too many but never one too few.
 */
export async function changeStateAttaching(
  { store }: { readonly store: DeviceStore },
  change: (state: DeviceState, attach: Attach) => Promise<DeviceState>,
): Promise<DeviceState> {
  const perform = async (): Promise<DeviceState> => {
    const contents = await StoreContents.load(store);
    const state = await stateIn(store, contents);
    // Leftovers go first, because they may have filled the disk.
    if (!tidy.has(store)) await removeUnnamed(store, contents, state);
    let hasAttached = false;
    const attach: Attach = async (stored, bytes) => {
      if (typeof stored === 'string') return;
      hasAttached = true;
      tidy.delete(store);
      await contents.attach(stored, bytes);
      releaseBytes(bytes, store.attachments);
    };
    const next = await change(state, attach).catch(async (error: unknown) => {
      if (hasAttached) await removeUnnamed(store, contents, state);
      throw error;
    });
    const named = attachmentsOf(next);
    const hasDetached = attachmentsOf(state).some(({ digest }) => named.every((kept) => kept.digest !== digest));
    if (hasDetached) tidy.delete(store);
    await contents.save(encodeStoredState(next), named);
    forgetStateOf(store);
    if (!tidy.has(store)) await removeUnnamed(store, contents, next);
    return next;
  };
  return queueUpdate(store, () => store.exclusively?.(perform) ?? perform());
}

/** A leftover only takes space, and must not keep a veto from being stored. After a failure, the next change tries again. */
async function removeUnnamed(store: DeviceStore, contents: StoreContents, state: DeviceState): Promise<void> {
  await contents.keepOnly(attachmentsOf(state)).then(
    () => tidy.add(store),
    () => undefined,
  );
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
