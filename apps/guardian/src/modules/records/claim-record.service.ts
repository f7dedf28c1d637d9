import { Injectable } from '@nestjs/common';
import {
  earliest,
  type FederationSize,
  type ReportedStatus,
  statementOf,
  isTakeOver,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { Database, type Tx } from '../../platform/database/index.js';
import { ClaimRepository } from '../claims/claim.repository.js';
import { EvidenceRepository } from '../claims/evidence/evidence.repository.js';
import { DetailsTransferService } from '../claims/identity/details-transfer.service.js';
import { IdentityCheckWorker } from '../claims/identity/identity-check.worker.js';
import { newClaimRow } from '../claims/intake/claim.handler.js';
import { ClaimSettlementService } from '../claims/status/claim-settlement.service.js';
import { GuessCounterService } from '../release/attempts/guess-counter.service.js';
import type { RecordOutcome } from './backup-record.service.js';
import { type CheckedEntry, type CheckedRecord, RecordEntryService } from './record-entry.service.js';

/**
 * Merges a claim's record and derives its status, overrides and guess counters. Live handlers are not called, because
 * they would treat every statement as new.
 */
@Injectable()
export class ClaimRecordService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly claims: ClaimRepository,
    private readonly entries: RecordEntryService,
    private readonly evidence: EvidenceRepository,
    private readonly people: DetailsTransferService,
    private readonly identities: IdentityCheckWorker,
    private readonly counters: GuessCounterService,
    private readonly settling: ClaimSettlementService,
  ) {}

  /**
   * Merges a record. It can be repeated with more reports: statements are only added, and time bounds only narrow.
   *
   * @param size - Thresholds of the witnesses' config.
   * @param isNew - Whether the record has never been complete here. Only then can a disagreement between witnesses lock
   *   it.
   */
  async merge(record: CheckedRecord, size: FederationSize, isNew: boolean): Promise<RecordOutcome> {
    const { subject, entries, claim: reported, isDated } = record;
    const opening = entries.find(({ statement }) => statement.id === subject.id);
    if (opening?.basis === 'none') await this.entries.offer([opening]);
    const known = await this.claims.find(this.db, subject.id);
    // Live intake has rejected or parked the claim, or no guardian has it.
    if (known === null && opening?.basis !== 'corroborated') return { isLocked: false, isSettled: isDated };
    const isErased = known !== null && known.erased_at !== null;
    const direct = entries.filter((entry) => entry.basis !== 'none');
    const people = await this.people.choose(isErased ? [] : entries, size);
    await this.db.write(async (tx) => {
      for (const entry of direct) await this.#save(tx, isErased ? { ...entry, attachments: null } : entry);
      await this.people.keep(tx, people.found);
      await this.#derive(tx, subject.id, opening, reported);
    });
    const isOffered = await this.entries.offer(entries.filter((entry) => entry.basis === 'none' && entry !== opening));
    this.identities.wake();
    const isLocked = isNew && reported.status === 'disputed';
    // Asking again daily keeps the claim from being erased, and reopens it once this node has the backup that it waits for.
    const isExpiredHere = (await this.claims.find(this.db, subject.id))?.status === 'expired';
    const isComplete = reported.status === 'live' && !isExpiredHere && isDated && isOffered && !people.isMissing;
    return { isLocked, isSettled: isComplete || (reported.status === 'closed' && isDated && isOffered) };
  }

  /** A take-over that arrives with a backup's record shows that its claim was released. */
  async settleTakeOvers(tx: Tx, { entries }: CheckedRecord): Promise<void> {
    const bodies = entries.filter(({ basis }) => basis === 'corroborated').map(({ statement }) => statement.body);
    for (const { claimId } of bodies.filter(isTakeOver))
      if ((await this.claims.find(tx, claimId)) !== null) await this.settling.settle(tx, claimId);
  }

  async #save(tx: Tx, entry: CheckedEntry): Promise<void> {
    if (!(await this.entries.save(tx, entry))) return;
    const { text, body } = entry.statement;
    if (body.type === 'evidence') await this.evidence.insert(tx, body.claimId, body.items);
    if (body.type === 'claim') {
      const row = newClaimRow(statementOf(text, 'claim'), `peer/${entry.from}`, entry.receivedAt);
      await this.claims.insert(tx, { ...row, status: 'open', expires_at: row.opened_at });
    }
  }

  async #derive(tx: Tx, claimId: string, opening: CheckedEntry | undefined, reported: ReportedStatus): Promise<void> {
    if (opening !== undefined) await this.claims.backdate(tx, claimId, opening.receivedAt);
    await this.counters.recountClaim(tx, claimId);
    // The claim may have expired here only because the approvals arrived too late.
    if (reported.status === 'live') await this.claims.reopen(tx, claimId, this.clock.now());
    if (reported.status === 'closed') await this.#close(tx, claimId, reported.closedAt);
    await this.settling.settle(tx, claimId);
  }

  /**
   * A claim that has ended must not be judged again: a policy or an owner key from after its end could bring it back to life. The
   * statements still show whether it was rejected or withdrawn.
   */
  async #close(tx: Tx, claimId: string, closedAt: number): Promise<void> {
    const claim = await this.claims.find(tx, claimId);
    if (claim === null || claim.status === 'released') return;
    // It may have expired here before the statements that ended it arrived.
    const { status, expiresAt: dueAt } = await this.settling.findEnding(tx, claimId);
    // A claim that ended early keeps versions until its expiry, here as on the nodes that saw it end.
    const expiresAt = status === 'expired' ? Math.min(claim.expires_at, closedAt) : dueAt;
    const ended = { status, approvedAt: claim.approved_at, expiresAt };
    await this.claims.move(tx, claimId, claim.status, ended, earliest(closedAt, claim.closed_at));
  }
}
