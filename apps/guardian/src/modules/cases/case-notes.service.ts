import { Inject, Injectable, type OnModuleInit } from '@nestjs/common';
import { encodeBase64url, type Rng, utf8 } from '@wardkeep/crypto/internal';
import { CASE_NOTES, type CaseView, type VoteRequest } from '@wardkeep/operator';
import { AuditRepository } from '../../platform/audit/audit.repository.js';
import { Clock } from '../../platform/clock/clock.js';
import { RNG } from '../../platform/clock/rng.js';
import { Database, type Tx } from '../../platform/database/index.js';
import type { OperatorCaller } from '../../platform/http/index.js';
import { Keystore } from '../../platform/keystore/keystore.js';
import { claimProblem } from '../claims/claim-problems.js';
import { ClaimExpiryWorker } from '../claims/retention/claim-expiry.worker.js';
import { requireLive } from '../claims/status/claim-snapshot.js';
import { ClaimStatusService } from '../claims/status/claim-status.service.js';
import { HoldsEpochContents, type EpochContents, reseal } from '../membership/epoch-contents.js';
import { FederationService } from '../membership/federation.service.js';
import { CaseNoteRepository, type CaseNoteRow } from './case-note.repository.js';

/** How long notes are kept after their claim closes, in milliseconds. */
const RETENTION_MS = 30 * 86_400_000;

type InsertNote = (tx: Tx) => Promise<void>;

/** Operators' notes on cases: encrypted at rest, never replicated, and deleted some time after the claim closes. */
@Injectable()
@HoldsEpochContents()
export class CaseNotesService implements EpochContents, OnModuleInit {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    @Inject(RNG) private readonly rng: Rng,
    private readonly keystore: Keystore,
    private readonly audit: AuditRepository,
    private readonly federation: FederationService,
    private readonly claimStatus: ClaimStatusService,
    private readonly notes: CaseNoteRepository,
    private readonly expiry: ClaimExpiryWorker,
  ) {}

  onModuleInit(): void {
    this.expiry.onErasure((now) => this.db.write((tx) => this.notes.dropOfClosed(tx, now - RETENTION_MS)));
  }

  /** Oldest first. */
  async list(claimId: string): Promise<CaseView['notes']> {
    return (await this.notes.list(this.db, claimId)).map((row) => ({
      noteId: row.note_id,
      author: row.author,
      writtenAt: row.written_at,
      text: this.open(row),
    }));
  }

  /** Returns the text of the newest note. */
  async findLast(claimId: string): Promise<string | null> {
    const last = await this.notes.findLast(this.db, claimId);
    return last === null ? null : this.open(last);
  }

  /** @throws ProblemError CLAIM_NOT_FOUND, CLAIM_CLOSED, NOTES_FULL, EPOCH_OVER, FEDERATION_MOVED */
  async add(claimId: string, text: string, operator: OperatorCaller): Promise<void> {
    const insert = await this.prepare(claimId, text, operator);
    await this.db.write(async (tx) => {
      requireLive(await this.claimStatus.getClaim(claimId, tx));
      if ((await this.notes.list(tx, claimId)).length >= CASE_NOTES.most)
        throw claimProblem('NOTES_FULL', `a case has at most ${String(CASE_NOTES.most)} notes; remove one first`);
      await insert(tx);
    });
  }

  /** Prepares the note that keeps a claimant's former name and date of birth. It comes once per vote, so no limit applies. */
  async prepareCorrections(
    claimId: string,
    vote: VoteRequest,
    operator: OperatorCaller,
  ): Promise<InsertNote | undefined> {
    if (vote.decision === 'reject') return undefined;
    const nameOf = ({ givenNames, surname }: typeof vote.identity): string => `${givenNames} ${surname}`.trim();
    const { identity, formerName: name, formerBirthDate: date } = vote;
    const lines = [
      ...(name === undefined ? [] : [`${nameOf(name.identity)} → ${nameOf(identity)} (${name.proof})`]),
      ...(date === undefined ? [] : [`${date.dateOfBirth} → ${identity.dateOfBirth} (${date.proof})`]),
    ];
    return lines.length === 0 ? undefined : this.prepare(claimId, lines.join('\n'), operator);
  }

  private async prepare(claimId: string, text: string, operator: OperatorCaller): Promise<InsertNote> {
    const membership = await this.federation.current();
    this.federation.self(membership);
    const { epoch } = membership.current;
    const about = { claim_id: claimId, note_id: encodeBase64url(this.rng.bytes(16)) };
    const sealed = this.keystore.encryptAtRest(epoch, contextOf(about), utf8(text));
    return async (tx) => {
      await this.federation.requireEpoch(tx, epoch);
      await this.notes.insert(tx, { ...about, author: operator.name, sealed, epoch, written_at: this.clock.now() });
      await this.audit.record(tx, operator, 'case.note', claimId);
    };
  }

  /** Removes a note, regardless of its author. Idempotent. */
  async remove(claimId: string, noteId: string, operator: OperatorCaller): Promise<void> {
    await this.db.write(async (tx) => {
      if (await this.notes.drop(tx, claimId, noteId)) await this.audit.record(tx, operator, 'case.unnote', claimId);
    });
  }

  async reencrypt(tx: Tx, toEpoch: number, limit: number): Promise<number> {
    const rows = await this.notes.listSealedBefore(tx, toEpoch, limit);
    for (const row of rows) {
      const anew = reseal(this.keystore, contextOf(row), row.sealed, row.epoch, toEpoch);
      if (!(await this.notes.reseal(tx, row, anew, toEpoch))) throw new Error('note changed during the transaction');
    }
    return rows.length;
  }

  /** Live notes are re-encrypted in each epoch, so only a departed guardian has any left to drop. */
  async drop(tx: Tx, epoch: number): Promise<void> {
    await this.notes.dropOfEpoch(tx, epoch);
  }

  private open(row: CaseNoteRow): string {
    return this.keystore.decryptTextAtRest(row.epoch, contextOf(row), row.sealed);
  }
}

const contextOf = ({ claim_id: claimId, note_id: noteId }: Pick<CaseNoteRow, 'claim_id' | 'note_id'>): string =>
  `case_notes/sealed/${claimId}/${noteId}`;
