import { Injectable } from '@nestjs/common';
import {
  parseEnvelopeOf,
  requireNamedParcels,
  type CommitRequest,
  type DeliveryHead,
  verifyCommit,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database } from '../../../platform/database/index.js';
import { fromInput } from '../../../platform/problem/index.js';
import { backupProblem } from '../storage/backup-problems.js';
import { expectedOf, isStagedAsCommitted } from '../storage/commit-facts.js';
import { PendingRecordService } from '../storage/pending-record.service.js';
import { FederationService } from '../../membership/federation.service.js';
import { StatementService } from '../../statements/statement.service.js';
import { AbsentParcelService } from './absent-parcel.service.js';
import { CommitHandler } from './commit.handler.js';
import { StagingService } from './staging.service.js';

/** The second phase of an enrolment: accepts a commit from its owner, or with its version from a peer. */
@Injectable()
export class CommitService {
  constructor(
    private readonly db: Database,
    private readonly statements: StatementService,
    private readonly commits: CommitHandler,
    private readonly absent: AbsentParcelService,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly staging: StagingService,
    private readonly pending: PendingRecordService,
  ) {}

  /**
   * Commits a version, and stores the parcels for absent guardians. Idempotent.
   *
   * @param request - Untrusted input; anyone may submit it.
   * @throws ProblemError with a code of `requireNamedParcels` or `verifyCommit`, BACKUP_NOT_FOUND, BACKUP_SUPERSEDED,
   *   OWNER_KEY_REPLACED, OWNER_KEY_OVERRIDDEN, GUARDIAN_OUTDATED, NOT_SEALED, FEDERATION_FROZEN.
   */
  async commit({ commit, absentParcels }: CommitRequest): Promise<void> {
    const { body } = await fromInput(async () => {
      const parsed = parseEnvelopeOf(commit, 'commit');
      requireNamedParcels(parsed.body, absentParcels);
      const { outcome } = await this.statements.acceptEnvelope(parsed, 'client');
      if (outcome === 'known') {
        await this.commits.applyIfStaged(parsed);
        // The commit may have arrived from a peer, in which case the freeze was not checked.
        await this.commits.requireDurable(this.db, parsed.body.manifestId);
      }
      return parsed;
    });
    await this.absent.store(body, absentParcels);
  }

  /**
   * Stages and commits an enrolment that a peer delivers. The owner signed all of it, so the peer is not trusted.
   *
   * @param from - Index of the delivering peer.
   * @throws ProblemError with a code of `verifyEnrolment`, of `verifyCommit`, or of this module.
   */
  async takeDelivery(
    { commit: text, quotaBytes, ...statements }: DeliveryHead,
    payload: Uint8Array,
    from: number,
  ): Promise<string> {
    await this.staging.reserveDisk(payload.length);
    const prepared = await this.staging.prepare(statements, payload);
    const commit = await fromInput(async () =>
      verifyCommit(
        parseEnvelopeOf(text, 'commit'),
        await this.federation.current(),
        expectedOf(prepared.enrolment),
        null,
      ),
    );
    const origin = `peer/${from}` as const;
    return this.db.write(async (tx) => {
      const receipt = await this.staging.store(tx, prepared, {
        kind: 'delivered',
        origin,
        holders: commit.holders,
        quotaBytes,
      });
      if (!isStagedAsCommitted(receipt, text))
        throw backupProblem('VERSION_TAKEN', 'this version was staged with another epoch part than its commit names');
      await this.statements.take(tx, { statement: commit, origin, notBefore: 0, skipEffects: true });
      // A transfer may have stored the commit before its version arrived.
      await this.commits.apply(tx, commit, { receivedAt: this.clock.now(), origin });
      await this.pending.add(tx, { kind: 'backup', id: commit.body.backupId }, commit.id);
      return receipt;
    });
  }
}
