import { Injectable } from '@nestjs/common';
import type { GuardianStatement, Path, VerifiedEnrolment } from '@wardkeep/protocol/internal';
import { together, type Tx } from '../../../platform/database/index.js';
import { AbsentParcelRepository } from './absent-parcel.repository.js';
import { BackupPartRepository } from './backup-part.repository.js';
import { BackupRepository } from './backup.repository.js';
import { EpochPartRepository } from './epoch-part.repository.js';
import { PayloadRepository } from './payload.repository.js';

/** A verified version, with its secrets encrypted for storage. */
export interface NewBackup {
  readonly enrolment: VerifiedEnrolment;
  /** This node's receipt for the version. */
  readonly receipt: GuardianStatement<'receipt'>;
  readonly lookupTag: Uint8Array;
  readonly lookupSealed: Uint8Array;
  readonly parts: readonly (readonly [Path, Uint8Array])[];
  readonly storedBytes: number;
}

/** Inserts and deletes a version's rows across five tables. */
@Injectable()
export class BackupContentService {
  constructor(
    private readonly backups: BackupRepository,
    private readonly epochParts: EpochPartRepository,
    private readonly parts: BackupPartRepository,
    private readonly payloads: PayloadRepository,
    private readonly absent: AbsentParcelRepository,
  ) {}

  /** Stores a version with status `staged`. */
  async insert(tx: Tx, backup: NewBackup, now: number): Promise<void> {
    const { manifest, epochPart, policy, payload } = backup.enrolment;
    const { header } = manifest.body;
    const { epoch } = epochPart;
    const row = {
      manifest_id: manifest.id,
      backup_id: header.backupId,
      backup_version: header.backupVersion,
      owner_key: header.ownerKey,
      lookup_tag: backup.lookupTag,
      lookup_sealed: backup.lookupSealed,
      lookup_epoch: epoch,
      manifest: manifest.text,
      policy: policy.text,
      policy_id: policy.id,
      policy_number: policy.body.number,
      receipt: backup.receipt.text,
      stored_bytes: backup.storedBytes,
      staged_at: now,
    };
    await together([
      this.backups.insert(tx, row),
      this.epochParts.insert(tx, manifest.id, epochPart),
      ...backup.parts.map(([path, sealed]) => this.parts.insert(tx, manifest.id, { path, epoch, sealed })),
      this.payloads.insert(tx, manifest.id, payload),
    ]);
  }

  /** Deletes a version's parts, parcels and payload in all epochs. Its row stays, so its number is never reused. */
  async drop(tx: Tx, manifestId: string): Promise<void> {
    await this.parts.drop(tx, manifestId);
    await this.payloads.drop(tx, manifestId);
    await this.absent.dropVersion(tx, manifestId);
    await this.epochParts.drop(tx, manifestId);
  }
}
