// Each guardian's rescue sheet and storage, which outlive its machines. The node's own worker sends the copies.
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { ageRecipientOf, decryptAgeWithKey, systemRng } from '@wardkeep/crypto/internal';
import { createRescueSheet, readShareFileHeader, type RescueSheet } from '@wardkeep/protocol/internal';
import type { MemoryStorage } from '@wardkeep/testing';
import type { Federation } from './federation.js';
import type { Guardian } from './guardian.js';
import * as product from './product.js';

export interface StoredCopy {
  readonly guardian: string;
  readonly name: string;
  readonly bytes: Uint8Array;
  readonly sheet: RescueSheet;
}

export async function* chunksOf({ bytes }: StoredCopy): AsyncGenerator<Uint8Array> {
  yield bytes;
}

export const isOfEpoch = ({ name }: StoredCopy, epoch: number): boolean => name.includes(`.keys${epoch}.`);

export class Copies {
  /** Names of the guardians whose storage refuses uploads. */
  readonly full = new Set<string>();
  readonly #kept = new Map<string, { readonly sheet: RescueSheet; readonly storage: MemoryStorage }>();

  constructor(private readonly federation: Federation) {
    product.StorageClient.prototype.open = ({ user }: { user: string }) => this.#kept.get(user)!.storage;
  }

  /** What a fire at this instant would leave, each guardian's oldest file first. */
  get stored(): StoredCopy[] {
    return [...this.#kept].flatMap(([guardian, { sheet, storage }]) =>
      storage.copies.map((name) => ({ guardian, name, bytes: storage.files.get(name)!, sheet })),
    );
  }

  /** The operators of new and restored nodes set up their copies. */
  async setUp(): Promise<void> {
    for (const guardian of this.federation.up) {
      const { fingerprint, storage } = await guardian.operate('GET', '/copies');
      if (storage !== null) continue;
      const { name } = guardian;
      if (!this.#kept.has(name)) {
        const sheet = createRescueSheet({ fingerprint, guardian: name, storage: null, now: Date.now() }, systemRng);
        const read = (path: string) => (this.full.has(name) ? Promise.reject(new Error('full')) : readFile(path));
        this.#kept.set(name, { sheet, storage: new product.MemoryStorage(read) });
      }
      this.full.delete(name);
      const recipient = await ageRecipientOf(this.#kept.get(name)!.sheet.identity);
      await guardian.operate('PUT', '/copies', { recipient, storage: { ...product.MEMORY_STORAGE_FORM, user: name } });
    }
  }

  /** Makes a guardian's newest copy of an epoch the file that it is restored from. */
  async fetch(guardian: Guardian, epoch: number, stored = this.stored): Promise<void> {
    const copy = stored.findLast((each) => each.guardian === guardian.name && isOfEpoch(each, epoch));
    if (copy === undefined) throw new Error(`${guardian.name} has no copy of epoch ${epoch}`);
    const path = join(this.federation.site.folder, copy.name);
    await writeFile(path, decryptAgeWithKey(chunksOf(copy), copy.sheet));
    guardian.shareFile = { path, at: (await readShareFileHeader(copy.bytes, copy.sheet)).createdAt };
  }
}
