import { isTakeOver } from '@wardkeep/protocol/internal';
import { type Reads, together } from '../../../platform/database/index.js';
import type { BackupRepository, OwnerFilter } from '../../backups/storage/backup.repository.js';
import type { OwnerHistoryRepository } from '../../backups/storage/owner-history.repository.js';
import { findBody } from '../../backups/storage/stored-backup.js';

/**
 * Selects the owner of one version among all who have enrolled under her names. It includes the keys of every item that
 * was taken over or released: those may be hers, and nobody can plant one without a guardian.
 */
export class OwnerFocus implements OwnerFilter {
  #keys: Promise<string[]> | undefined;

  constructor(
    private readonly backups: BackupRepository,
    private readonly histories: OwnerHistoryRepository,
    private readonly reader: Reads,
    private readonly tags: readonly Uint8Array[],
    private readonly manifestId: string,
  ) {}

  /** False while nothing has been left out. */
  get wasUsed(): boolean {
    return this.#keys !== undefined;
  }

  listKeys(): Promise<string[]> {
    return (this.#keys ??= this.#read());
  }

  async #read(): Promise<string[]> {
    const [own, handOvers, released, reported] = await together([
      this.backups.find(this.reader, this.manifestId),
      this.backups.listHandOvers(this.reader, this.tags),
      this.backups.listReleasedKeys(this.reader, this.tags),
      this.histories.listLinkedKeys(this.reader, this.tags),
    ]);
    const linked = handOvers.flatMap((row) => {
      const body = findBody(row.text);
      return [row.owner_key, isTakeOver(body) ? body.newOwnerKey : row.signer_key];
    });
    return [...new Set([own?.owner_key ?? '', ...linked, ...released, ...reported])];
  }
}
