import { Injectable } from '@nestjs/common';
import {
  type VerifiedManifest,
  type BackupCopy,
  type VerifiedEpochPart,
  Membership,
  verifyManifest,
  parseEnvelopeOf,
  verifyCommit,
  verifyStoredPolicy,
  type Parcel,
  requirePayload,
  verifyEpochPart,
  isProtocolError,
  ProtocolError,
} from '@wardkeep/protocol/internal';
import type { Tx } from '../../../platform/database/index.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { StatementService } from '../../statements/statement.service.js';
import { BackupRepository } from './backup.repository.js';
import { expectedOf, isStagedAsCommitted } from './commit-facts.js';
import { EpochPartRepository } from './epoch-part.repository.js';
import { OwnerRepository } from './owner.repository.js';
import { encryptLookup } from './parts-at-rest.js';
import { PayloadRepository } from './payload.repository.js';

/** A copy that was verified against the signatures of its owner and guardians. */
export interface VerifiedBackupCopy {
  readonly manifest: VerifiedManifest;
  readonly copy: BackupCopy;
  readonly parts: readonly VerifiedEpochPart[];
}

/** Verifies and stores a backup that another guardian supplies. The sender is not trusted. */
@Injectable()
export class CopyImportService {
  constructor(
    private readonly keystore: Keystore,
    private readonly intake: StatementService,
    private readonly backups: BackupRepository,
    private readonly epochParts: EpochPartRepository,
    private readonly owners: OwnerRepository,
    private readonly payloads: PayloadRepository,
  ) {}

  /**
   * Verifies a copy as the guardians did at enrolment. The sender may already be in a later epoch, so parts of unknown
   * epochs are dropped.
   *
   * @returns Null if the copy lacks the part of the epoch in which it was committed.
   * @throws ProtocolError as `verifyManifest`, `verifyEpochPart`, `verifyStoredPolicy` and `verifyCommit`.
   */
  verify(copy: BackupCopy, membership: Membership): VerifiedBackupCopy | null {
    const manifest = verifyManifest(copy.manifest, { federationId: membership.federationId });
    const { header } = manifest.body;
    const commit = parseEnvelopeOf(copy.commit, 'commit');
    const parts = copy.epochParts.flatMap((text) => knownPart(text, manifest, membership));
    const committed = parts.find(({ epoch }) => epoch === commit.body.epoch);
    if (committed === undefined) return null;
    verifyCommit(commit, membership, expectedOf({ manifest, epochPart: committed }));
    if (parts.some((part) => part !== committed && part.statement !== null))
      throw new ProtocolError('WRONG_SUBJECT', 'copy has an epoch part that is neither committed nor certified');
    verifyStoredPolicy(parseEnvelopeOf(copy.policy, 'policy'), [], membership, header);
    return { manifest, parts, copy: { ...copy, epochParts: parts.map(({ text }) => text) } };
  }

  /**
   * Stores a copy as a committed version. The caller merges its history in the same transaction, which stores its
   * policy.
   *
   * @param payload - Null if no guardian has it intact.
   * @param lookup - The lookup id and nonce from the dealings.
   * @param epoch - The epoch whose storage key encrypts the lookup id.
   * @param now - Milliseconds since 1970.
   * @throws ProtocolError PAYLOAD_DIGEST_MISMATCH.
   */
  async insert(
    tx: Tx,
    { manifest, copy, parts }: VerifiedBackupCopy,
    payload: Uint8Array | null,
    lookup: Pick<Parcel, 'lookupId' | 'nonce'>,
    { epoch, now }: { readonly epoch: number; readonly now: number },
  ): Promise<void> {
    const { header } = manifest.body;
    const { length } = manifest.body.payload;
    if (payload !== null) requirePayload(payload, manifest.body.payload);
    const held = await this.backups.find(tx, manifest.id);
    if (held?.status === 'staged' && !isStagedAsCommitted(held.receipt, copy.commit)) {
      // The receipt is for shares that fit no other guardian's. The version becomes a copy, which the merge commits.
      for (const part of parts) await this.epochParts.replace(tx, manifest.id, part);
      await this.backups.amend(tx, manifest.id, { receipt: null });
      await this.intake.take(tx, {
        statement: parseEnvelopeOf(copy.commit, 'commit'),
        origin: 'self',
        skipEffects: true,
      });
    }
    if (held !== null) return;
    const policy = parseEnvelopeOf(copy.policy, 'policy');
    const commit = parseEnvelopeOf(copy.commit, 'commit');
    await this.backups.insert(tx, {
      manifest_id: manifest.id,
      backup_id: header.backupId,
      backup_version: header.backupVersion,
      owner_key: header.ownerKey,
      lookup_tag: this.keystore.lookupHmac(lookup.lookupId),
      lookup_sealed: encryptLookup(this.keystore, epoch, manifest.id, lookup),
      lookup_epoch: epoch,
      manifest: manifest.text,
      policy: policy.text,
      policy_id: policy.id,
      policy_number: policy.body.number,
      receipt: null,
      stored_bytes: length,
      staged_at: now,
    });
    for (const part of parts) await this.epochParts.insert(tx, manifest.id, part);
    if (payload !== null) await this.payloads.insert(tx, manifest.id, payload);
    await this.#admit(tx, header.ownerKey, length, copy.quotaBytes, now);
    const origin = 'self' as const;
    await this.intake.take(tx, { statement: manifest, origin }, { statement: commit, origin, skipEffects: true });
    await this.backups.transition(tx, manifest.id, 'staged', 'committed', now);
  }

  /** The quota is not enforced, because other guardians have already accepted the backup. */
  async #admit(tx: Tx, ownerKey: string, bytes: number, quota: number | null, now: number): Promise<void> {
    if (await this.owners.isKnown(tx, ownerKey)) await this.owners.raiseQuota(tx, ownerKey, quota ?? 0);
    else
      await this.owners.insert(tx, {
        owner_key: ownerKey,
        quota_bytes: Math.max(quota ?? 0, bytes),
        created_at: now,
      });
    await this.owners.charge(tx, ownerKey, bytes);
  }
}

/** @returns The verified part, or nothing if its epoch is unknown to this membership. */
function knownPart(text: string, manifest: VerifiedManifest, membership: Membership): VerifiedEpochPart[] {
  try {
    return [verifyEpochPart(text, manifest, membership)];
  } catch (error) {
    if (isProtocolError(error, 'WRONG_CONFIG') || isProtocolError(error, 'WRONG_EPOCH')) return [];
    throw error;
  }
}
