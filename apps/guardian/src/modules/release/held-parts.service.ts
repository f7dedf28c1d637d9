import { Injectable } from '@nestjs/common';
import { CryptoError } from '@wardkeep/crypto/internal';
import { type HeldParts, type Path, wipeParts } from '@wardkeep/protocol/internal';
import { Database } from '../../platform/database/index.js';
import { Keystore } from '../../platform/keystore/keystore.js';
import { BackupPartRepository } from '../backups/storage/backup-part.repository.js';
import { DamageMarkService } from '../backups/storage/damage-mark.service.js';
import { decryptParts } from '../backups/storage/parts-at-rest.js';
import { attemptProblem } from './attempt-problems.js';

/** Decrypts this guardian's parts (secret shares) of a path, for one evaluation or release. */
@Injectable()
export class HeldPartsService {
  constructor(
    private readonly db: Database,
    private readonly keystore: Keystore,
    private readonly parts: BackupPartRepository,
    private readonly marks: DamageMarkService,
  ) {}

  /**
   * @returns The parts. The caller must wipe them.
   * @throws ProblemError PARTS_NOT_HELD if this guardian never received them, or they are damaged.
   */
  async get(manifestId: string, path: Path, epoch: number): Promise<HeldParts> {
    const held = await this.#find(manifestId, path, epoch);
    if (held === 'absent') throw attemptProblem('PARTS_NOT_HELD', 'this guardian holds no parts of the backup');
    if (held === 'damaged') throw attemptProblem('PARTS_NOT_HELD', "this guardian's parts of the backup are damaged");
    return held;
  }

  async inspect(manifestId: string, path: Path, epoch: number): Promise<'intact' | 'absent' | 'damaged'> {
    const held = await this.#find(manifestId, path, epoch);
    if (typeof held === 'string') return held;
    wipeParts(held);
    return 'intact';
  }

  async #find(manifestId: string, path: Path, epoch: number): Promise<HeldParts | 'absent' | 'damaged'> {
    const row = await this.parts.find(this.db, manifestId, path, epoch);
    if (row === null) return 'absent';
    try {
      return decryptParts(this.keystore, epoch, manifestId, path, row.sealed);
    } catch (error) {
      if (!(error instanceof CryptoError)) throw error;
      await this.marks.mark('version', manifestId, ['shares']);
      return 'damaged';
    }
  }
}
