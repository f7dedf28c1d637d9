/** Keeps a store's last parsed state. An operation on many items reads it dozens of times between two changes. */
import { SecretBytes } from '@wardkeep/crypto/internal';
import { parseDeviceState, type DeviceState } from './device-state.js';

/** Characters. A longer text has documents in it, of which no second copy may stay in memory. */
const MAX_LENGTH = 2 ** 21;

const lastParsed = new WeakMap<object, { readonly text: string; readonly state: DeviceState }>();

function copyOf(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (value instanceof SecretBytes) return SecretBytes.from(value.reveal());
  if (Array.isArray(value)) return value.map(copyOf);
  return Object.fromEntries(Object.entries(value).map(([name, member]) => [name, copyOf(member)]));
}

/**
 * Equals `parseDeviceState`. The caller has just loaded the text, so a change by another process is never missed. It gets a
 * copy, whose secrets it may wipe.
 */
export async function parseStateOf(store: object, text: string): Promise<DeviceState> {
  if (text.length > MAX_LENGTH) return parseDeviceState(text);
  const last = lastParsed.get(store);
  const parsed = last?.text === text ? last : { text, state: await parseDeviceState(text) };
  lastParsed.set(store, parsed);
  return copyOf(parsed.state) as DeviceState;
}

/** Called once a store has changed, so that no secret that it has erased stays here. */
export const forgetStateOf = (store: object): void => void lastParsed.delete(store);
