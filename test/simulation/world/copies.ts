// Each guardian's rescue sheet and storage, or her download, which outlive its machines. The node's own worker sends the copies.
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { ageRecipientOf, decodeBase64url, decryptAgeWithKey, systemRng } from '@wardkeep/crypto/internal';
import {
  createRescueSheet,
  encodeBodyWhole,
  readShareFileHeader,
  type RescueSheet,
  runningDownloadDigests,
} from '@wardkeep/protocol/internal';
import type { MemoryStorage } from '@wardkeep/testing';
import type { Federation } from './federation.js';
import { type Guardian, OperatorError } from './guardian.js';
import * as product from './product.js';

export interface StoredCopy {
  readonly guardian: string;
  readonly name: string;
  readonly bytes: Uint8Array;
  /** Null for a download, which has no passphrase here. */
  readonly sheet: RescueSheet | null;
}

export async function* chunksOf({ bytes }: StoredCopy): AsyncGenerator<Uint8Array> {
  yield bytes;
}

export const isOfEpoch = ({ name }: StoredCopy, epoch: number): boolean => name.includes(`.keys${epoch}.`);

export class Copies {
  /** Names of the guardians whose storage refuses uploads. */
  readonly full = new Set<string>();
  readonly #kept = new Map<string, { readonly sheet: RescueSheet; readonly storage: MemoryStorage }>();

  /** Names of the guardians who have lost their sheet, or cannot get into their storage. */
  readonly unreachable = new Set<string>();
  /** Names of the files that a storage has lost by itself. */
  readonly wiped = new Set<string>();
  /** By the name of a guardian without storage: the one file on her USB stick. */
  readonly #sticks = new Map<string, StoredCopy | null>();

  /** @param hasDownloader - Whether one guardian always keeps downloads instead of a storage. */
  constructor(
    private readonly federation: Federation,
    readonly hasDownloader = false,
  ) {
    product.StorageClient.prototype.open = ({ user }: { user: string }) => this.#kept.get(user)!.storage;
  }

  /** What the storages hold, each guardian's oldest file first. */
  get stored(): StoredCopy[] {
    return [...this.#kept].flatMap(([guardian, { sheet, storage }]) =>
      storage.copies.map((name) => ({ guardian, name, bytes: storage.files.get(name)!, sheet })),
    );
  }

  /** What the guardians could open after a fire at this instant. */
  get surviving(): StoredCopy[] {
    const downloads = [...this.#sticks.values()].flatMap((download) => download ?? []);
    return [...this.stored.filter(({ guardian }) => !this.unreachable.has(guardian)), ...downloads];
  }

  isDownloader({ name }: Guardian): boolean {
    return this.#sticks.has(name);
  }

  /** Overwrites her stick with a new download, and shows that. */
  async download(guardian: Guardian, isCut = false): Promise<void> {
    const body = encodeBodyWhole({ passphrase: null, downloadId: 'page' });
    const whole = (await guardian.serve('console', { method: 'POST', path: '/admin/v1/share-file', body }))!.bytes;
    const bytes = isCut ? whole.subarray(0, -1) : whole;
    const { place, createdAt } = await readShareFileHeader(bytes, null);
    const name = `${guardian.name}.keys${place!.epoch}.${createdAt}.wkshare`;
    this.#sticks.set(guardian.name, isCut ? null : { guardian: guardian.name, name, bytes, sheet: null });
    const digests = runningDownloadDigests();
    digests.update(bytes);
    try {
      await guardian.operate('PUT', '/share-file/checked', { ...digests.finish(), isInAnotherBuilding: true });
    } catch (error) {
      if (!(isCut && error instanceof OperatorError && error.code === 'DOWNLOAD_DAMAGED')) throw error;
    }
  }

  /** Empties a guardian's storage behind her node's back. */
  wipe({ name }: Guardian): void {
    const { storage } = this.#kept.get(name)!;
    for (const file of storage.copies) this.wiped.add(file);
    storage.files.clear();
    this.full.delete(name);
  }

  /** She has her sheet and her storage again, and tests them if there is a copy to test them with. */
  async drill(guardian: Guardian): Promise<void> {
    if ((await guardian.operate('GET', '/copies')).copies.length === 0) return;
    const { sheet } = this.#kept.get(guardian.name)!;
    const { head } = await guardian.operate('POST', '/copies/head');
    await readShareFileHeader(decodeBase64url(head), sheet);
    this.unreachable.delete(guardian.name);
    await guardian.operate('POST', '/copies/drill', { recipient: await ageRecipientOf(sheet.identity) });
  }

  /** The operators of new and restored nodes set up their copies. */
  async setUp(): Promise<void> {
    const { guardians, up } = this.federation;
    if (this.hasDownloader && !guardians.some((each) => this.isDownloader(each)))
      this.#sticks.set(guardians.findLast(({ name }) => !this.#kept.has(name))!.name, null);
    for (const guardian of up.filter((each) => !this.isDownloader(each))) {
      const { fingerprint, storage } = await guardian.operate('GET', '/copies');
      if (storage !== null) continue;
      const { name } = guardian;
      if (!this.#kept.has(name)) {
        const sheet = createRescueSheet({ fingerprint, guardian: name, storage: null, now: Date.now() }, systemRng);
        const read = (path: string) => (this.full.has(name) ? Promise.reject(new Error('full')) : readFile(path));
        this.#kept.set(name, { sheet, storage: new product.MemoryStorage(read) });
      }
      this.full.delete(name);
      this.unreachable.delete(name);
      const recipient = await ageRecipientOf(this.#kept.get(name)!.sheet.identity);
      await guardian.operate('PUT', '/copies', { recipient, storage: { ...product.MEMORY_STORAGE_FORM, user: name } });
    }
  }

  /** Makes a guardian's newest copy of an epoch the file that it is restored from. */
  async fetch(guardian: Guardian, epoch: number, stored = this.surviving): Promise<void> {
    const copy = stored.findLast((each) => each.guardian === guardian.name && isOfEpoch(each, epoch));
    if (copy === undefined) throw new Error(`${guardian.name} has no copy of epoch ${epoch}`);
    const path = join(this.federation.site.folder, copy.name);
    await writeFile(path, copy.sheet === null ? copy.bytes : decryptAgeWithKey(chunksOf(copy), copy.sheet));
    guardian.shareFile = { path, at: (await readShareFileHeader(copy.bytes, copy.sheet)).createdAt };
  }
}
