import { Injectable } from '@nestjs/common';
import { CryptoError, memoize } from '@wardkeep/crypto/internal';
import {
  type PathCommitments,
  Membership,
  type VerifiedEpochPart,
  type Path,
  isProtocolError,
  verifyEpochPart,
  verifyManifest,
} from '@wardkeep/protocol/internal';
import type { Reads } from '../../platform/database/index.js';
import type { BackupRow } from '../backups/storage/backup-rows.js';
import { DamageMarkService } from '../backups/storage/damage-mark.service.js';
import { EpochPartRepository } from '../backups/storage/epoch-part.repository.js';

const MAX_BACKUPS = 500;

interface PathInForce {
  readonly epochPart: string;
  readonly commitments: PathCommitments;
}

/** Reads the Feldman commitments of a stored backup from its verified epoch part. */
@Injectable()
export class PathCommitmentsService {
  #reading: { readonly membership: Membership; readonly read: (texts: string) => VerifiedEpochPart } | undefined;

  constructor(
    private readonly parts: EpochPartRepository,
    private readonly marks: DamageMarkService,
  ) {}

  /**
   * Call this outside a transaction.
   *
   * @returns Null if the current epoch's part has not reached this node, or if the version is damaged; it is then
   *   marked for repair.
   */
  async find(
    reader: Reads,
    { manifest_id: manifestId, manifest }: BackupRow,
    path: Path,
    membership: Membership,
  ): Promise<PathInForce | null> {
    const row = await this.parts.find(reader, manifestId, membership.current.epoch);
    if (row === null) return null;
    try {
      const commitments = this.#readerFor(membership)(`${manifest}\n${row.text}`).paths.get(path);
      return commitments === undefined ? null : { epochPart: row.text, commitments };
    } catch (error) {
      if (!isProtocolError(error) && !(error instanceof CryptoError)) throw error;
      await this.marks.mark('version', manifestId, ['unreadable']);
      return null;
    }
  }

  #readerFor(membership: Membership): (texts: string) => VerifiedEpochPart {
    if (this.#reading?.membership === membership) return this.#reading.read;
    const { federationId } = membership;
    // Canonical JSON contains no line breaks.
    const read = memoize((texts) => {
      const [manifest = '', part = ''] = texts.split('\n');
      return verifyEpochPart(part, verifyManifest(manifest, { federationId }), membership);
    }, MAX_BACKUPS);
    this.#reading = { membership, read };
    return read;
  }
}
