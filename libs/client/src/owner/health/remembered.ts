/** Keeps what guardians said in the last check-up, so that the next one moves only what has changed. */
import { changeState, readState, type ClientContext, type DeviceState } from '../../core/index.js';
import { memoryOf, ResponseMemory } from '../../core/response-memory.js';
import type { DeviceOwnerKey } from '../owner-key.js';

type LastCheckUp = NonNullable<DeviceState['lastCheckUps']>[number];

/** Enough for the claims that are open at one time. An old history must not lengthen the request. */
const MAX_TEXTS = 6;
/** Characters of one guardian's parts. Fewer are not worth a write, and more could be a dishonest guardian's ballast. */
const [MIN_STORED, MAX_STORED] = [512, 512 * 1024];

const statementsOf = (backups: DeviceState['backups'], guardian: number): string[] =>
  backups.flatMap(({ backupVersion, manifest, epochPart, policy, receipts }) => [
    ...[manifest, epochPart, policy],
    ...receipts.filter(({ index }) => index === guardian && backupVersion === 1).map(({ receipt }) => receipt),
  ]);

/** The memories of one owner key, by guardian index. */
class KeyMemory {
  readonly #memories = new Map<number, ResponseMemory>();
  readonly #backups: DeviceState['backups'];
  readonly stored: LastCheckUp | undefined;

  constructor({ backups, lastCheckUps = [] }: DeviceState, key: string) {
    this.#backups = backups.filter(({ ownerKey }) => ownerKey === key);
    this.stored = lastCheckUps.find(({ ownerKey }) => ownerKey === key);
  }

  of(guardian: number): ResponseMemory {
    const memory = this.#memories.get(guardian) ?? this.#load(guardian);
    this.#memories.set(guardian, memory);
    return memory;
  }

  ofBackup(guardian: number, id: string): ResponseMemory {
    const backups = this.#backups.filter(({ backupId }) => backupId === id);
    return new ResponseMemory({ own: statementsOf(backups, guardian) });
  }

  #load(guardian: number): ResponseMemory {
    const own = statementsOf(this.#backups, guardian);
    const parts = (this.stored?.parts ?? []).filter(({ from }) => from.includes(guardian)).map(({ part }) => part);
    return new ResponseMemory({ own, parts, maxTexts: MAX_TEXTS });
  }
}

/** An operation takes its key from the state once, so its requests share one memory. */
const keyMemories = new WeakMap<DeviceOwnerKey, Promise<KeyMemory>>();

function keyMemoryOf(context: ClientContext, owner: DeviceOwnerKey): Promise<KeyMemory> {
  const memory = keyMemories.get(owner) ?? readState(context).then((state) => new KeyMemory(state, owner.stored.key));
  keyMemories.set(owner, memory);
  return memory;
}

/** @param only - as in the request. A limited one names no statement of other backups, and its response is not stored */
export async function memoryFor(
  context: ClientContext,
  owner: DeviceOwnerKey,
  guardian: number,
  only: string | undefined,
): Promise<ResponseMemory> {
  if (only === 'claims') return memoryOf(context, JSON.stringify([owner.stored.key, guardian, only]));
  const memory = await keyMemoryOf(context, owner);
  return only === undefined ? memory.of(guardian) : memory.ofBackup(guardian, only);
}

/**
 * Stores the last responses of these guardians, each part once. It writes only if they have changed, as when a claim has appeared.
 * They only save bytes, so a full or busy store must not fail the check-up that shows the claim.
 */
export async function saveLastCheckUp(
  context: ClientContext,
  owner: DeviceOwnerKey,
  guardians: readonly number[],
): Promise<void> {
  const memory = await keyMemoryOf(context, owner);
  const senders = new Map<string, number[]>();
  for (const index of guardians) {
    const texts = memory.of(index).parts.map((part) => JSON.stringify(part));
    const length = texts.reduce((sum, text) => sum + text.length, 0);
    if (length < MIN_STORED || length > MAX_STORED) continue;
    for (const text of texts) senders.set(text, [...(senders.get(text) ?? []), index]);
  }
  const parts = [...senders].map(([text, from]) => ({ part: JSON.parse(text) as unknown, from }));
  if (JSON.stringify(parts) === JSON.stringify(memory.stored?.parts ?? [])) return;
  const { key: ownerKey } = owner.stored;
  await changeState(context, (state) => ({
    ...state,
    lastCheckUps: [...(state.lastCheckUps ?? []).filter((each) => each.ownerKey !== ownerKey), { ownerKey, parts }],
  })).catch(() => undefined);
}
