import { Injectable } from '@nestjs/common';
import type { Reads } from '../../../platform/database/index.js';
import { BackupRepository } from '../../backups/storage/backup.repository.js';
import { StatementRepository } from '../../statements/statement.repository.js';
import { statementProblem } from '../../statements/statement-problems.js';
import { claimProblem } from '../claim-problems.js';
import { ClaimNameRepository } from '../claim-name.repository.js';
import type { ClaimRow } from '../claim.repository.js';
import { RelatedItemsService } from '../status/related-items.service.js';

/** Statements per signer and backup while this node does not know the claimed identity. */
const MAX_UNKNOWN = 2;

/** Rejects vetoes and overrides on backups that a claim does not cover, which would be replicated to no purpose. */
@Injectable()
export class ClaimScopeService {
  constructor(
    private readonly backups: BackupRepository,
    private readonly statements: StatementRepository,
    private readonly names: ClaimNameRepository,
    private readonly related: RelatedItemsService,
  ) {}

  /**
   * Requires that the backup is under the claimed identity, or for a veto that it once was: her other items may still be.
   * While the identity is unknown, allows a few statements.
   *
   * @throws ProblemError BACKUP_NOT_CLAIMED, STATEMENTS_TOO_MANY
   */
  async require(
    reader: Reads,
    claim: ClaimRow,
    backupId: string,
    { type, signerKey }: { readonly type: 'veto' | 'override' | 'dated-override'; readonly signerKey: string },
  ): Promise<void> {
    const { claim_id: claimId, lookup_tag: lookupTag } = claim;
    if (claim.identity_status === 'matches') {
      if (lookupTag !== null && (await this.backups.hasIdentity(reader, backupId, lookupTag))) return;
      if (await this.names.areOn(reader, claimId, backupId)) return;
      const tags = [claim, ...(await this.names.list(reader, claimId))].flatMap((name) => name.lookup_tag ?? []);
      if (type === 'veto' && (await this.related.wasUnder(reader, backupId, tags))) return;
      throw claimProblem('BACKUP_NOT_CLAIMED', 'the claim does not cover this backup');
    }
    const about = { claim_id: claimId, backup_id: backupId, signer_key: signerKey };
    if ((await this.statements.countOf(reader, about, type, 0)) < MAX_UNKNOWN) return;
    const detail = `at most ${String(MAX_UNKNOWN)} ${type} statements per backup are accepted until the claimed identity is verified`;
    throw statementProblem('STATEMENTS_TOO_MANY', detail);
  }
}
