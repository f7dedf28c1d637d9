/** Storage for a node's copies that needs no rclone: `app.get(StorageClient).open = () => storage`. */

/** A valid form for a node whose storage is in memory. Nothing can listen at its address. */
export const MEMORY_STORAGE_FORM = Object.freeze({
  kind: 'webdav',
  url: 'https://127.0.0.1:0',
  folder: '',
  user: 'guardian',
  password: 'password of the storage',
} as const);

export class MemoryStorage {
  readonly files = new Map<string, Uint8Array>();
  /** Names of deleted files of which a version is left. */
  readonly hidden = new Set<string>();
  /** With false, a deletion only hides a file. */
  mayDeleteVersions = true;

  /** @param readFile - Reads a file of the node, as that of `node:fs/promises` does. */
  constructor(private readonly readFile: (path: string) => Promise<Uint8Array>) {}

  /** The names of the share files, the oldest first. */
  get copies(): string[] {
    return [...this.files.keys()].filter((name) => name.endsWith('.wkshare'));
  }

  list(): Promise<{ name: string; bytes: number }[]> {
    return Promise.resolve([...this.files].map(([name, { length }]) => ({ name, bytes: length })));
  }

  async upload(path: string, name: string): Promise<void> {
    this.files.set(name, await this.readFile(path));
  }

  async *read(name: string, _signal?: unknown, bytes?: number): AsyncGenerator<Uint8Array> {
    const file = await Promise.resolve(this.files.get(name));
    if (file !== undefined) yield file.subarray(0, bytes);
  }

  remove(name: string): Promise<void> {
    if (this.files.delete(name)) this.hidden.add(name);
    return this.removeVersions([name]);
  }

  listVersions(): Promise<{ versions: { name: string; isCurrent: boolean }[]; isComplete: boolean }> {
    const versions = [...this.files.keys(), ...this.hidden].map((name) => ({ name, isCurrent: this.files.has(name) }));
    return Promise.resolve({ versions, isComplete: true });
  }

  removeVersions(names: readonly string[]): Promise<void> {
    if (this.mayDeleteVersions) for (const name of names) this.hidden.delete(name);
    return Promise.resolve();
  }

  /** An upload to memory has no parts. */
  removeParts(): Promise<void> {
    return Promise.resolve();
  }
}
