import { isTakeOver, LIMITS } from '@wardkeep/protocol/internal';
import { type Reads, together } from '../../../platform/database/index.js';
import type { BackupRepository, OwnerFilter } from '../../backups/storage/backup.repository.js';
import type { OwnerHistoryRepository } from '../../backups/storage/owner-history.repository.js';
import { findBody } from '../../backups/storage/stored-backup.js';

/** The owner of one version, or the page of owners that begins with the key of this rank, from 0. */
export type OwnerChoice = { readonly manifestId: string } | { readonly from: number };

/**
 * Selects some owners among all who have enrolled under a person's names. It includes the keys of every item that was
 * taken over or released: those may be theirs, and nobody can plant one without a guardian.
 */
export class OwnerFocus implements OwnerFilter {
  /** False while nothing has been left out. */
  wasUsed = false;
  /** The rank with which the next page begins; null if there is none. */
  nextFrom: number | null = null;
  #keys: Promise<string[] | null> | undefined;

  constructor(
    private readonly backups: BackupRepository,
    private readonly histories: OwnerHistoryRepository,
    private readonly reader: Reads,
    private readonly tags: readonly Uint8Array[],
    private readonly choice: OwnerChoice,
  ) {}

  listKeys(): Promise<string[] | null> {
    return (this.#keys ??= 'from' in this.choice ? this.#readPage(this.choice.from) : this.#readOwner(this.choice));
  }

  async #readOwner({ manifestId }: { readonly manifestId: string }): Promise<string[]> {
    const [own, linked] = await together([this.backups.find(this.reader, manifestId), this.#readLinked()]);
    this.wasUsed = true;
    return [...new Set([own?.owner_key ?? '', ...linked])];
  }

  /** A page takes whole owners until it is full, because each of an owner's items can stop a claim for the others. */
  async #readPage(from: number): Promise<string[] | null> {
    const ranked = await this.backups.listOwnersByRank(this.reader, this.tags, from, LIMITS.backupsPerClaim + 1);
    const keys: string[] = [];
    let size = 0;
    for (const { owner_key: key, versions } of ranked) {
      if (size >= LIMITS.backupsPerClaim) break;
      keys.push(key);
      size += versions;
    }
    if (keys.length < ranked.length) this.nextFrom = from + keys.length;
    else if (from === 0) return null;
    this.wasUsed = true;
    // Each page must know whether backups of several owners fit.
    const [linked, matched] = await together([
      this.#readLinked(),
      this.backups.listMatchedKeys(this.reader, this.tags),
    ]);
    return [...new Set([...keys, ...linked, ...matched])];
  }

  async #readLinked(): Promise<string[]> {
    const [handOvers, released, reported] = await together([
      this.backups.listHandOvers(this.reader, this.tags),
      this.backups.listReleasedKeys(this.reader, this.tags),
      this.histories.listLinkedKeys(this.reader, this.tags),
    ]);
    const linked = handOvers.flatMap((row) => {
      const body = findBody(row.text);
      return [row.owner_key, isTakeOver(body) ? body.newOwnerKey : row.signer_key];
    });
    return [...linked, ...released, ...reported];
  }
}
