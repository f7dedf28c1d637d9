import { Injectable } from '@nestjs/common';
import {
  followsWillTakeOver,
  requireEpochStarted,
  verifyParsed,
  willStatusOf,
  type Body,
  type ParsedStatement,
  type VerifiedStatement,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import type { Tx } from '../../platform/database/index.js';
import { BackupRepository } from '../backups/storage/backup.repository.js';
import { OwnerRepository } from '../backups/storage/owner.repository.js';
import { VersionColumnsService } from '../backups/storage/version-columns.service.js';
import { claimProblem } from '../claims/claim-problems.js';
import { ClaimSettlementService } from '../claims/status/claim-settlement.service.js';
import type { ClaimSnapshot, WillSnapshot } from '../claims/status/claim-snapshot.js';
import { ClaimStatusService } from '../claims/status/claim-status.service.js';
import { FederationService } from '../membership/federation.service.js';
import { AgreedClockService } from '../peers/agreed-clock.service.js';
import { QuorumReadService } from '../replication/quorum-read.service.js';
import {
  HandlesStatement,
  isFromPeer,
  type AcceptContext,
  type ApplyContext,
  type StatementHandler,
} from '../statements/statement-handler.js';
import { VersionFloorService } from '../peers/version-floor.service.js';

/** Makes a recovery's claimant the owner of a will, which stays unopened (docs/protocol/recovery.md). */
@Injectable()
@HandlesStatement({
  type: 'will-owner-key',
  shared: true,
  urgent: true,
  event: 'cases',
  record: 'backup',
  backupScope: 'to every claim',
  bounds: [{ per: 'claimed backup', max: 8 }],
})
export class WillOwnerKeyHandler implements StatementHandler<'will-owner-key'> {
  constructor(
    private readonly clock: Clock,
    private readonly agreedClock: AgreedClockService,
    private readonly federation: FederationService,
    private readonly floor: VersionFloorService,
    private readonly quorumRead: QuorumReadService,
    private readonly backups: BackupRepository,
    private readonly quotas: OwnerRepository,
    private readonly claimStatus: ClaimStatusService,
    private readonly settlement: ClaimSettlementService,
    private readonly columns: VersionColumnsService,
  ) {}

  async verify(
    statement: ParsedStatement<'will-owner-key'>,
    { origin }: AcceptContext,
  ): Promise<VerifiedStatement<'will-owner-key'>> {
    const { claimId, backupId, manifestId, newOwnerKey } = statement.body;
    const { session_key: signerKey } = await this.claimStatus.getClaim(claimId);
    const membership = await this.federation.current();
    requireEpochStarted(statement.body, membership);
    const { federationId } = membership;
    const verified = verifyParsed(statement, { federationId, signerKey, cosignerKeys: [newOwnerKey] });
    this.requireReady(await this.claimStatus.getForClaimant(claimId), statement.body, origin);
    if ((await this.agreedClock.confirm()) === null) throw notReady();
    if (isFromPeer(origin)) return verified;
    await this.floor.ensure();
    await this.quorumRead.ensure({ claimId, backupId, manifestId });
    return verified;
  }

  async apply(tx: Tx, { id, body }: VerifiedStatement<'will-owner-key'>, context: ApplyContext): Promise<void> {
    const { claimId, backupId, newOwnerKey } = body;
    const { row, takenBy } = this.requireReady(await this.claimStatus.getBefore(tx, claimId, id), body, context.origin);
    if (takenBy !== null) return;
    if (!(await this.backups.replaceOwner(tx, backupId, row.owner_key, newOwnerKey)))
      throw new Error('owner key changed during the transaction');
    await this.columns.refresh(tx, backupId);
    await this.quotas.inherit(tx, row.owner_key, newOwnerKey);
    await this.settlement.settle(tx, claimId);
  }

  /** A device that signs again for the same key is accepted, with no effect. */
  private requireReady({ wills, state }: ClaimSnapshot, body: Body<'will-owner-key'>, origin: string): WillSnapshot {
    const will = wills.find(({ backupId, manifestId }) => backupId === body.backupId && manifestId === body.manifestId);
    if (will === undefined || will.isIncomplete) throw notReady();
    const now = this.clock.now();
    const isReady = isFromPeer(origin)
      ? followsWillTakeOver(state, will, now)
      : willStatusOf(state, will, now) === 'ready';
    if (!isReady && will.takenBy !== body.newOwnerKey) throw notReady();
    return will;
  }
}

/** One answer for every cause, so that it reveals no more than a claim query. */
const notReady = () => claimProblem('WILL_NOT_READY', 'this claim cannot take over such a will now');
