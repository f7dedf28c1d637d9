import { Injectable } from '@nestjs/common';
import type { CaseView } from '@wardkeep/operator';
import { isUnlockFor, parseEnvelopeOf, unlockOf } from '@wardkeep/protocol/internal';
import { Database } from '../../platform/database/index.js';
import type { ClaimRow } from '../claims/claim.repository.js';
import { EvidenceRepository } from '../claims/evidence/evidence.repository.js';
import { acceptedOf } from '../statements/accepted-statements.js';
import { EquivocationRepository } from '../statements/equivocation.repository.js';
import { StatementRepository, type StatementRow } from '../statements/statement.repository.js';

const MAX_ENTRIES = 500;

/** Reads the stored records that case views list. */
@Injectable()
export class CaseRecordsService {
  constructor(
    private readonly db: Database,
    private readonly statements: StatementRepository,
    private readonly equivocations: EquivocationRepository,
    private readonly evidence: EvidenceRepository,
  ) {}

  /** Lists the statements about a claim in order of arrival. */
  timelineOf(claimId: string): Promise<StatementRow[]> {
    return this.statements.list(this.db, { claim_id: claimId }, undefined, { limit: MAX_ENTRIES });
  }

  /** Lists the unlocks of these versions that serve a claim, in order of arrival. */
  async unlocksOf(claimId: string, manifestIds: readonly string[]): Promise<StatementRow[]> {
    if (manifestIds.length === 0) return [];
    const rows = await this.statements.list(this.db, { manifest_id: manifestIds }, 'unlock', { limit: MAX_ENTRIES });
    return rows.filter((row) => isUnlockFor(unlockOf(acceptedOf(row, 'unlock')), claimId));
  }

  async equivocationsOn(claimId: string): Promise<CaseView['equivocations']> {
    const rows = await this.equivocations.listOn(this.db, claimId, MAX_ENTRIES);
    return rows.map((row) => ({
      firstId: row.first_id,
      secondId: row.second_id,
      signerKey: row.signer_key,
      guardian: row.signer_index,
    }));
  }

  /** Lists evidence in the order that the claimant declared it, and whether each file has arrived. */
  async evidenceOf(claimId: string): Promise<CaseView['evidence']> {
    const here = new Map((await this.evidence.list(this.db, claimId)).map(({ digest, isHere }) => [digest, isHere]));
    const lists = await this.statements.list(this.db, { claim_id: claimId }, 'evidence');
    const views = new Map<string, CaseView['evidence'][number]>();
    for (const { text, received_at: namedAt } of lists) {
      for (const item of parseEnvelopeOf(text, 'evidence').body.items) {
        if (!views.has(item.digest))
          views.set(item.digest, { ...item, namedAt, isHere: here.get(item.digest) === true });
      }
    }
    return [...views.values()];
  }
}

export function otherClaimOf({ claim_id, kind, status, opened_at }: ClaimRow): CaseView['earlierClaims'][number] {
  return { claimId: claim_id, kind, status, openedAt: opened_at };
}

/** Converts a statement to a timeline entry. */
export function entryOf(row: StatementRow): CaseView['timeline'][number] {
  return {
    id: row.id,
    type: row.type,
    guardian: row.signer_index,
    signerKey: row.signer_key,
    origin: row.origin,
    receivedAt: row.received_at,
    logIndex: row.log_index,
    statement: row.text,
  };
}
