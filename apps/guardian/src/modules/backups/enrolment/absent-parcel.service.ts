import { Inject, Injectable, type OnModuleInit } from '@nestjs/common';
import { fromUtf8, utf8 } from '@wardkeep/crypto/internal';
import {
  type Body,
  type CommitRequest,
  getGuardian,
  hasGuardian,
  parseEnvelopeOf,
  verifyReceipt,
} from '@wardkeep/protocol/internal';
import { z } from 'zod';
import { Database } from '../../../platform/database/index.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import { type Delivery, OutboxService } from '../../../platform/outbox/outbox.service.js';
import { AbsentParcelRepository } from '../storage/absent-parcel.repository.js';
import { BackupRepository, type BackupRow } from '../storage/backup.repository.js';
import { FederationService } from '../../membership/federation.service.js';
import { PeerClient } from '../../peers/peer.client.js';
import { PeerRejectedError } from '../../peers/transport.js';
import { toWireStatement } from '../../replication/shared-statement.service.js';
import { StatementService } from '../../statements/statement.service.js';
import { BackupCopyService } from './backup-copy.service.js';
import { ParcelTurnService } from './parcel-turn.service.js';

const KIND = 'absent-parcel';
const NOT_ITS_TURN = 'another holder delivers first';
/** On top of the upload at the minimum rate. */
const DELIVERY_TIMEOUT_MS = 50_000;
const PUSH_BATCH = 32;
const payloadSchema = z.strictObject({ manifestId: z.string(), notBefore: z.int() });

/** The recipient already has a newer version. */
const SUPERSEDED_CODES = new Set(['BACKUP_SUPERSEDED', 'VERSION_STALE', 'VERSION_TAKEN']);
/** The recipient verified the parcel but does not yet know the terms, versions, epoch or generation it depends on. */
const NOT_YET_KNOWN_CODES = new Set([
  'GENERATION_UNKNOWN',
  'PAYLOAD_TOO_LARGE',
  'POLICY_TOO_HIGH',
  // Also from a guardian below the version floor, who accepts the commit once upgraded.
  'RECEIPTS_TOO_FEW',
  'VERSION_TOO_HIGH',
  'WRONG_EPOCH',
]);
const NOT_VERIFIED = 422;

/** Whether a rejection is permanent. Others are retried, even for months: the recipient's share depends on it. */
const isFinal = ({ code, status }: PeerRejectedError): boolean =>
  SUPERSEDED_CODES.has(code) || (status === NOT_VERIFIED && !NOT_YET_KNOWN_CODES.has(code));

/**
 * Stores and delivers the parcels of guardians that the owner's device could not reach (docs/protocol/backups.md). A
 * parcel and everything sent with it belong to the epoch of its commit.
 */
@Injectable()
export class AbsentParcelService implements OnModuleInit {
  constructor(
    private readonly db: Database,
    private readonly turns: ParcelTurnService,
    private readonly federation: FederationService,
    private readonly statements: StatementService,
    private readonly backups: BackupRepository,
    private readonly parcels: AbsentParcelRepository,
    private readonly peers: PeerClient,
    private readonly outbox: OutboxService,
    private readonly copies: BackupCopyService,
    @Inject(LOG) private readonly log: Log,
  ) {}

  onModuleInit(): void {
    this.outbox.register(KIND, (delivery) => this.deliver(delivery), { lane: 'transfers' });
  }

  /** Stores the parcels that a commit names for guardians without a receipt, and queues their delivery. */
  async store(commit: Body<'commit'>, parcels: CommitRequest['absentParcels']): Promise<void> {
    if (parcels.length === 0) return;
    const { manifestId, receipts, epoch } = commit;
    const row = await this.backups.find(this.db, manifestId);
    const membership = await this.federation.current();
    const config = membership.findEpoch(epoch);
    if (row?.status !== 'committed' || config === null) return;
    const self = this.federation.self(membership).index;
    const holders = receipts.map((receipt) => parseEnvelopeOf(receipt, 'receipt').body.signer.index);
    const notBefore = this.turns.firstTurnAt(self, holders);
    const wanted = parcels.filter(
      ({ index }) => index !== self && !holders.includes(index) && getGuardian(config, index).index === index,
    );
    if (wanted.length === 0) return;
    await this.db.write(async (tx) => {
      for (const { index, parcel } of wanted) {
        if (!(await this.parcels.insert(tx, manifestId, index, parcel))) continue;
        await this.outbox.enqueue(tx, {
          kind: KIND,
          destination: String(index),
          payload: utf8(JSON.stringify({ manifestId, notBefore })),
          dedupeKey: `${KIND}/${manifestId}/${String(index)}`,
        });
      }
    });
  }

  private async deliver({ destination, payload, signal }: Delivery): Promise<void> {
    const index = Number(destination);
    const { manifestId, notBefore } = payloadSchema.parse(JSON.parse(fromUtf8(payload)));
    const parcel = await this.parcels.find(this.db, manifestId, index);
    // Another holder has delivered it.
    if (parcel === null) return;
    if (!this.turns.hasCome(notBefore)) throw new Error(NOT_ITS_TURN);
    const { current } = await this.federation.current();
    if (hasGuardian(current, index)) {
      // Probe first, so that the payload is not read on every retry while the guardian is down.
      await this.peers.safeCall(index, 'offer', { ids: [] }, { signal }).catch((error: unknown) => {
        this.turns.noteAbsent(index);
        throw error;
      });
      await this.sendParcel(index, manifestId, parcel, signal);
    }
    await this.db.write((tx) => this.parcels.drop(tx, manifestId, index));
    this.turns.noteDelivered(index);
  }

  /** Throws if the delivery should be retried. */
  private async sendParcel(index: number, manifestId: string, parcel: string, signal: AbortSignal): Promise<void> {
    const row = await this.backups.find(this.db, manifestId);
    if (!(await this.turns.maySend(index, row?.stored_bytes ?? 0))) throw new Error(NOT_ITS_TURN);
    const found = row?.status === 'committed' ? await this.copies.deliveryOf(row, parcel) : null;
    // Superseded by a newer version or a later epoch.
    if (row === null || found === null) return;
    try {
      await this.pushStatements(row, index, signal);
      const { receipt } = await this.peers.call(index, 'parcel', found.content, {
        timeoutMs: DELIVERY_TIMEOUT_MS,
        signal,
      });
      verifyReceipt(receipt, await this.federation.current(), found.version, { index });
      await this.statements.accept({ text: receipt }, `peer/${index}`);
    } catch (error) {
      if (!(error instanceof PeerRejectedError) || !isFinal(error)) throw error;
      this.log.warn({ index, manifestId, code: error.code }, 'guardian permanently rejected its parcel');
    }
  }

  /** Pushes the backup's statements in local arrival order. The recipient parks them until the parcel arrives. */
  private async pushStatements(row: BackupRow, index: number, signal: AbortSignal): Promise<void> {
    const stored = await this.copies.statementsOf(row);
    for (let sent = 0; sent < stored.length; sent += PUSH_BATCH) {
      const statements = stored.slice(sent, sent + PUSH_BATCH).map(toWireStatement);
      await this.peers.safeCall(index, 'push', { statements }, { signal });
    }
  }
}
