import type { DeviceStore } from './store.js';

export class PowerCut extends Error {}

/** A store with attachments that counts what is written, and can lose its power. It keeps the very bytes that it is given. */
export class CountingStore implements DeviceStore {
  text: string | null = null;
  readonly files = new Map<string, Uint8Array>();
  /** Characters of the longest text that was saved. */
  longestText = 0;
  attachedBytes = 0;
  /** Each write takes two steps, and happens between them. Nothing works once they are used up. */
  stepsLeft = Infinity;

  readonly attachments = {
    load: async (name: string) => this.files.get(name) ?? null,
    save: (name: string, bytes: Uint8Array) =>
      this.#write(() => {
        this.attachedBytes += bytes.length;
        this.files.set(name, bytes);
      }),
    remove: (name: string) => this.#write(() => this.files.delete(name)),
    list: async () => [...this.files.keys()],
  };

  readonly load = async (): Promise<string | null> => this.text;

  readonly save = (text: string): Promise<void> =>
    this.#write(() => {
      this.longestText = Math.max(this.longestText, text.length);
      this.text = text;
    });

  /** The same data, as a new process finds it. */
  restarted(): CountingStore {
    const store = new CountingStore();
    store.text = this.text;
    for (const [name, bytes] of this.files) store.files.set(name, bytes);
    return store;
  }

  async #write(write: () => unknown): Promise<void> {
    if (--this.stepsLeft < 0) throw new PowerCut();
    write();
    if (--this.stepsLeft < 0) throw new PowerCut();
  }
}
