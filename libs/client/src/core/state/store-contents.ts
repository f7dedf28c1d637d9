/** What a device store holds: the state's text, and attachments. A store without a place for those has them inside its text. */
import {
  decodeBase64url,
  decodeLargeBase64url,
  encodeBase64url,
  encodeHex,
  encodeLargeBase64url,
  sha256,
} from '@wardkeep/crypto/internal';
import * as z from 'zod';
import type { Attachment } from './attachment-state.js';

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
  /** Without it, the text also holds documents and large backups until guardians have them, which can be 150 MB. */
  readonly attachments?: AttachmentStore;
}

/** Storage for byte strings of up to 16 MiB. They are already encrypted. A name is 64 hexadecimal digits. */
export interface AttachmentStore {
  /** @returns null if there is none of this name */
  load(name: string): Promise<Uint8Array | null>;
  /** Stores the bytes atomically. They must be durable when the promise resolves. */
  save(name: string, bytes: Uint8Array): Promise<void>;
  remove(name: string): Promise<void>;
  /** @returns the names of all stored byte strings */
  list(): Promise<readonly string[]>;
}

interface Parts {
  readonly text: string | null;
  /** Base64url by name. */
  readonly embedded: ReadonlyMap<string, string>;
}

const nameOf = ({ digest }: Attachment): string => encodeHex(decodeBase64url(digest));

/** Whether the bytes are those that the attachment names. */
export const isAttachment = (bytes: Uint8Array, { digest, length }: Attachment): boolean =>
  bytes.length === length && encodeBase64url(sha256(bytes)) === digest;

const withEmbedded = z.looseObject({ attachments: z.record(z.string().regex(/^[0-9a-f]{64}$/), z.string()) });

/** Any other fault is left for the parser of the state to report. */
function split(whole: string | null): Parts {
  const plain = { text: whole, embedded: new Map<string, string>() };
  if (whole?.includes('"attachments"') !== true) return plain;
  try {
    const { attachments, ...state } = withEmbedded.parse(JSON.parse(whole));
    return { text: JSON.stringify(state), embedded: new Map(Object.entries(attachments)) };
  } catch {
    return plain;
  }
}

/** Concatenates, because an engine then copies nothing until the text is read. */
function join(text: string, embedded: Parts['embedded']): string {
  if (embedded.size === 0) return text;
  const members = [...embedded].map(([name, content]) => `"${name}":"${content}"`).reduce((a, b) => `${a},${b}`);
  return `${text.slice(0, -1)},"attachments":{${members}}}`;
}

/** The parts of the last text of each store in memory. They cost it nothing, because that text consists of them. */
const lastSaved = new WeakMap<DeviceStore, { readonly whole: string; readonly parts: Parts } | null>();

/** An in-memory store, for tests and for wallets that persist the exported state themselves. */
export function memoryStore(initial: string | null = null): DeviceStore {
  let text = initial;
  const store: DeviceStore = {
    async load() {
      return text;
    },
    async save(next) {
      text = next;
    },
  };
  lastSaved.set(store, null);
  return store;
}

/** One reading of a store. Change it only under the store's lock. */
export class StoreContents {
  /** Without embedded attachments. */
  readonly text: string | null;
  readonly #store: DeviceStore;
  readonly #embedded: Map<string, string>;

  private constructor(store: DeviceStore, { text, embedded }: Parts) {
    this.#store = store;
    this.text = text;
    this.#embedded = new Map(embedded);
  }

  static async load(store: DeviceStore): Promise<StoreContents> {
    const whole = await store.load();
    const last = lastSaved.get(store);
    return new StoreContents(store, last?.whole === whole ? last.parts : split(whole));
  }

  /** @returns null if the bytes are missing or damaged */
  async find(attachment: Attachment): Promise<Uint8Array | null> {
    const name = nameOf(attachment);
    const embedded = this.#embedded.get(name);
    const bytes = embedded === undefined ? await this.#store.attachments?.load(name) : findDecoded(embedded);
    return bytes && isAttachment(bytes, attachment) ? bytes : null;
  }

  async attach(attachment: Attachment, bytes: Uint8Array): Promise<void> {
    const { attachments } = this.#store;
    if (attachments === undefined) this.#embedded.set(nameOf(attachment), encodeLargeBase64url(bytes));
    else await attachments.save(nameOf(attachment), bytes);
  }

  /** @param named - the attachments of the state that `text` encodes */
  async save(text: string, named: readonly Attachment[]): Promise<void> {
    const names = new Set(named.map(nameOf));
    const embedded = new Map([...this.#embedded].filter(([name]) => names.has(name)));
    const whole = join(text, embedded);
    await this.#store.save(whole);
    if (lastSaved.has(this.#store)) lastSaved.set(this.#store, { whole, parts: { text, embedded } });
  }

  /** Removes every other attachment that lies beside the text. */
  async keepOnly(named: readonly Attachment[]): Promise<void> {
    const { attachments } = this.#store;
    const names = new Set(named.map(nameOf));
    const stored = (await attachments?.list()) ?? [];
    for (const name of stored) if (!names.has(name)) await attachments?.remove(name);
  }
}

function findDecoded(text: string): Uint8Array | null {
  try {
    return decodeLargeBase64url(text);
  } catch {
    // Its only error says that the text is damaged, as null does.
    return null;
  }
}
