import { Injectable } from '@nestjs/common';
import { LIMITS } from '@wardkeep/protocol/internal';
import { Database, type Tx } from '../../../platform/database/index.js';
import { ParkedStatementService } from '../../replication/parked-statement.service.js';
import { StatementRepository } from '../../statements/statement.repository.js';
import { ClaimKindRegistry } from '../claim-kind.registry.js';
import { ClaimNameRepository } from '../claim-name.repository.js';
import { ClaimNotifier } from '../claim-notifier.js';
import { ClaimRepository } from '../claim.repository.js';
import { EvidenceRepository } from '../evidence/evidence.repository.js';
import { KeptDetailsRepository } from '../identity/kept-details.repository.js';

/** Claims erased per transaction. */
const BATCH = 50;

/**
 * Erases personal data after its retention period; signed statements remain (docs/protocol/claims.md). Works in small
 * transactions, so it resumes after a crash.
 */
@Injectable()
export class ClaimErasureService {
  constructor(
    private readonly db: Database,
    private readonly statements: StatementRepository,
    private readonly parked: ParkedStatementService,
    private readonly claims: ClaimRepository,
    private readonly names: ClaimNameRepository,
    private readonly evidence: EvidenceRepository,
    private readonly kept: KeptDetailsRepository,
    private readonly kinds: ClaimKindRegistry,
    private readonly notifier: ClaimNotifier,
  ) {}

  /** Erases everything past its retention period, and returns the number of claims erased. */
  async sweep(now: number): Promise<number> {
    const before = now - LIMITS.keptSeconds * 1000;
    const ended = { ended: before, released: now - LIMITS.keptReleasedSeconds * 1000, now };
    return eraseInBatches(
      this.db,
      (limit) => this.claims.listErasable(this.db, ended, limit),
      (tx, claimId) => this.eraseClaim(tx, claimId, now),
    );
  }

  /** Erases names, evidence, contacts and notification records. The lookup tag stays, so an owner sees the claim. */
  private async eraseClaim(tx: Tx, claimId: string, now: number): Promise<void> {
    if (!(await this.claims.erase(tx, claimId, now))) return;
    const carriers = this.kinds.listDetailCarriers().map(({ type }) => type);
    await this.statements.dropAttachments(tx, { claim_id: claimId }, ['claim', ...carriers, 'evidence']);
    await this.kept.dropOfClaim(tx, claimId);
    await this.evidence.dropOf(tx, claimId);
    await this.parked.forget(tx, claimId);
    await this.notifier.forget(tx, claimId);
    await this.names.drop(tx, claimId);
  }
}

/** Erases everything that `list` returns, one batch per transaction, and returns the count. */
export async function eraseInBatches(
  db: Database,
  list: (limit: number) => Promise<string[]>,
  erase: (tx: Tx, id: string) => Promise<void>,
): Promise<number> {
  let erased = 0;
  for (let found = BATCH; found === BATCH; erased += found) {
    const due = await list(BATCH);
    found = due.length;
    if (found === 0) break;
    await db.write(async (tx) => {
      for (const id of due) await erase(tx, id);
    });
  }
  return erased;
}
