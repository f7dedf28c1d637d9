/** Runs the wallet calls of one store one at a time, so that a double tap makes one backup or claim. */
import type { ClientContext, DeviceStore } from '../internal/index.js';

const lastCalls = new WeakMap<DeviceStore, Promise<unknown>>();

export function inTurn<T>({ store }: ClientContext, work: () => Promise<T>): Promise<T> {
  const call = (lastCalls.get(store) ?? Promise.resolve()).then(work);
  // The result may hold a mnemonic, and the error belongs to the caller.
  const forget = (): void => undefined;
  lastCalls.set(store, call.then(forget, forget));
  return call;
}
