import { Injectable } from '@nestjs/common';
import {
  isLockedByName,
  needsVersionFloor,
  parseEnvelopeOf,
  type EnrolmentRequest,
  verifyEnrolment,
  verifyInviteUse,
  verifyReceipt,
  type GuardianIndex,
  type Membership,
  type StageHead,
  type VerifiedEnrolment,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database, together, type Tx } from '../../../platform/database/index.js';
import { DiskCapacityService } from '../../../platform/health/disk-capacity.service.js';
import type { Payload } from '../../../platform/http/index.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { fromInput } from '../../../platform/problem/index.js';
import { BackupContentService, type NewBackup } from '../storage/backup-content.service.js';
import { BackupRepository, type VersionRow } from '../storage/backup.repository.js';
import { encryptLookup, encryptAndWipe } from '../storage/parts-at-rest.js';
import { FederationService } from '../../membership/federation.service.js';
import { FreezeService } from '../../membership/freeze.service.js';
import { VersionFloorService } from '../../peers/version-floor.service.js';
import { StatementService } from '../../statements/statement.service.js';
import { InviteHoldService } from './invite-hold.service.js';
import { InviteTurnService } from './invite-turn.service.js';
import { StagingAdmissionService, type StagingRights } from './staging-admission.service.js';

/** Approximate bytes that a version adds to the log and indexes, besides its payload. */
const ROW_OVERHEAD = 16 * 1024;

/** A verified and encrypted version, so that the transaction only has to write. */
interface PreparedStaging extends NewBackup {
  readonly membership: Membership;
  /** The plan key, sealed to each guardian. */
  readonly policyParcels: EnrolmentRequest['policyParcels'];
}

/** The first phase of an enrolment: verifies and stores a version, and signs a receipt (docs/protocol/backups.md). */
@Injectable()
export class StagingService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly disk: DiskCapacityService,
    private readonly keystore: Keystore,
    private readonly federation: FederationService,
    private readonly freeze: FreezeService,
    private readonly intake: StatementService,
    private readonly backups: BackupRepository,
    private readonly content: BackupContentService,
    private readonly admission: StagingAdmissionService,
    private readonly floor: VersionFloorService,
    private readonly holds: InviteHoldService,
    private readonly turns: InviteTurnService,
  ) {}

  /**
   * Stages a version. Repeating the request returns the same receipt.
   *
   * @param payload - Read only after the prechecks pass.
   * @throws ProblemError as {@link prepare}, {@link store} and `QuotaService.require`, a code of `verifyInviteUse` or
   *   `verifyReceipt`, DISK_FULL, GUARDIAN_OUTDATED, INVITE_HELD, and FEDERATION_WINDING_DOWN for a new backup.
   */
  async stage({ invite, receipts, ...statements }: StageHead, payload: Payload): Promise<string> {
    const manifest = await fromInput(() => parseEnvelopeOf(statements.manifest, 'manifest'));
    const versions = await this.backups.listVersions(this.db, manifest.body.header.backupId);
    const known = receiptOf(versions, manifest.id);
    const { ownerKey } = manifest.body.header;
    const verifyToken = () => this.tokenOf(invite, ownerKey);
    if (known === null) {
      const precheck = () => this.admission.precheck(manifest.body, versions, invite?.tokenKey);
      await this.holds.withUse(invite?.tokenKey, verifyToken, precheck);
      // Reserve nothing yet: an unauthenticated client could otherwise tie up the free disk space.
      await this.disk.assertCapacity();
    }
    const prepared = await this.prepare({ ...statements, manifest }, await payload.read());
    if (known !== null) return known;
    if (needsVersionFloor(prepared.enrolment.policy.body) || isLockedByName(manifest.body.header))
      await this.floor.ensure();
    const tokenKey = await verifyToken();
    const holders = await this.holdersOf(receipts, prepared);
    await this.reserveDisk(prepared.storedBytes);
    const rights = { kind: 'owner', tokenKey, slipNonce: invite?.slipNonce, holders } as const;
    const write = () => this.db.write((tx) => this.store(tx, prepared, rights));
    const receipt = await this.holds.withUse(tokenKey, verifyToken, write);
    if (tokenKey !== undefined) this.turns.end(tokenKey, ownerKey);
    return receipt;
  }

  /** Reserves disk space for a received payload, or throws ProblemError DISK_FULL. */
  async reserveDisk(bytes: number): Promise<void> {
    await this.disk.assertCapacity(bytes + ROW_OVERHEAD);
  }

  /**
   * Verifies an enrolment in the current epoch, signs the receipt, and encrypts the secrets for storage.
   *
   * @throws ProblemError with a code of `verifyEnrolment`, NOT_SEALED, FEDERATION_MOVED.
   */
  async prepare(statements: Omit<EnrolmentRequest, 'payload'>, payload: Uint8Array): Promise<PreparedStaging> {
    const membership = await this.federation.current();
    const { index } = this.federation.self(membership);
    const { epoch } = membership.current;
    const sealingKey = this.keystore.sealingKeyPair(epoch);
    const enrolment = await fromInput(() =>
      verifyEnrolment(
        { ...statements, payload },
        { membership, index, sealingKey, kemKey: this.keystore.findKemKeyPair(epoch) },
      ),
    );
    const { header } = enrolment.manifest.body;
    const receipt = await this.federation.sign('receipt', {
      backupId: header.backupId,
      backupVersion: header.backupVersion,
      manifestId: enrolment.manifest.id,
      epochPartId: enrolment.epochPart.id,
      policyId: enrolment.policy.id,
    });
    const { policyParcels } = statements;
    return { membership, enrolment, receipt, policyParcels, ...this.encrypt(enrolment, epoch) };
  }

  /**
   * Stores a version, unless it is already stored.
   *
   * @returns The stored receipt, which may be from an earlier request.
   * @throws ProblemError EPOCH_OVER, and as `StagingAdmissionService.admit`.
   */
  async store(tx: Tx, prepared: PreparedStaging, rights: StagingRights): Promise<string> {
    const { enrolment, membership } = prepared;
    const { header } = enrolment.manifest.body;
    const now = this.clock.now();
    const versions = await this.backups.listVersions(tx, header.backupId);
    const held = receiptOf(versions, enrolment.manifest.id);
    if (held !== null) return held;
    await together([
      this.freeze.requireNotFrozen(tx),
      this.federation.requireEpoch(tx, membership.current.epoch),
      this.admission.admit(tx, prepared, versions, rights, now),
    ]);
    await together([this.content.insert(tx, prepared, now), this.record(tx, prepared, rights)]);
    return prepared.receipt.text;
  }

  /** Only the receipt for a delivered parcel is replicated, so that other holders stop delivering it. */
  private async record(
    tx: Tx,
    { enrolment, receipt, policyParcels }: PreparedStaging,
    rights: StagingRights,
  ): Promise<void> {
    const { manifest, epochPart, policy } = enrolment;
    const origin = rights.kind === 'owner' ? 'client' : rights.origin;
    const own = [manifest, epochPart.statement ?? parseEnvelopeOf(epochPart.text, 'epoch-part'), policy];
    await this.intake.take(
      tx,
      ...own.map((statement) => ({
        statement,
        shared: false,
        skipEffects: true as const,
        origin,
        ...(statement === policy ? { attachments: JSON.stringify(policyParcels) } : {}),
      })),
      { statement: receipt, shared: rights.kind === 'delivered', origin: 'self', skipEffects: true },
    );
  }

  private async tokenOf(invite: StageHead['invite'], ownerKey: string) {
    if (invite === undefined) return undefined;
    const { federationId } = await this.federation.current();
    return fromInput(() => verifyInviteUse(invite, federationId, ownerKey));
  }

  private async holdersOf(
    receipts: StageHead['receipts'] = [],
    { enrolment, membership }: PreparedStaging,
  ): Promise<readonly GuardianIndex[]> {
    const { manifest, epochPart } = enrolment;
    const { backupId, backupVersion } = manifest.body.header;
    const version = { backupId, backupVersion, manifestId: manifest.id, epochPartId: epochPart.id };
    const inForce = { configId: membership.current.id };
    return fromInput(() => receipts.map((text) => verifyReceipt(text, membership, version, inForce).by.index));
  }

  private encrypt(enrolment: VerifiedEnrolment, epoch: number) {
    const { manifest, parcel, payload } = enrolment;
    const parts = encryptAndWipe(this.keystore, epoch, manifest.id, parcel);
    const partBytes = parts.reduce((sum, [, sealed]) => sum + sealed.length, 0);
    return {
      parts,
      lookupTag: this.keystore.lookupHmac(parcel.lookupId),
      lookupSealed: encryptLookup(this.keystore, epoch, manifest.id, parcel),
      storedBytes: payload.length + partBytes,
    };
  }
}

/** A receipt attests that the shares are held, so it is returned only while they are. */
function receiptOf(versions: readonly VersionRow[], manifestId: string): string | null {
  const row = versions.find((version) => version.manifest_id === manifestId);
  return row?.status === 'staged' || row?.status === 'committed' ? row.receipt : null;
}
