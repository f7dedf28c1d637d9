import { Injectable, type OnModuleInit } from '@nestjs/common';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import { Database, together } from '../../../platform/database/index.js';
import { OwnerClaimsRegistry, type OwnerClaim } from '../../backups/enrolment/owner-claims.registry.js';
import type { BackupRow } from '../../backups/storage/backup.repository.js';
import { StatementRepository } from '../../statements/statement.repository.js';
import { ClaimKindRegistry } from '../claim-kind.registry.js';
import { ClaimNameRepository } from '../claim-name.repository.js';
import { ClaimRepository, type ClaimRow } from '../claim.repository.js';
import type { ClaimSnapshot } from './claim-snapshot.js';
import { ClaimStatusService } from './claim-status.service.js';

/** Claims considered per identity. Each is evaluated in full, however many backups were planted under it. */
const MAX_CLAIMS = 32;
/** Capacity of a check-up response. */
const MAX_LISTED = 256;

/** Lists the claims on an owner's backups in a check-up, for a veto. Each kind decides when its claims show. */
@Injectable()
export class CheckUpClaimsService implements OnModuleInit {
  constructor(
    private readonly db: Database,
    private readonly owners: OwnerClaimsRegistry,
    private readonly statements: StatementRepository,
    private readonly claims: ClaimRepository,
    private readonly claimStatus: ClaimStatusService,
    private readonly names: ClaimNameRepository,
    private readonly kinds: ClaimKindRegistry,
  ) {}

  onModuleInit(): void {
    this.owners.register(this);
  }

  async findOn(rows: readonly BackupRow[]): Promise<OwnerClaim[]> {
    const own = rows.filter(({ status }) => status === 'committed');
    const identities = new Map(own.map(({ lookup_tag: tag }) => [encodeBase64url(tag), tag]));
    const found: OwnerClaim[] = [];
    for (const [name, tag] of identities) {
      const under = own.filter((row) => encodeBase64url(row.lookup_tag) === name);
      const claims = await this.listClaims(tag);
      if (claims.length === 0) continue;
      const texts = await this.statements.list(this.db, { id: claims.map((claim) => claim.claim_id) });
      for (const snapshot of await this.claimStatus.snapshotsOf(this.db, claims)) {
        const text = texts.find(({ id }) => id === snapshot.claim.claim_id)?.text;
        if (text !== undefined) found.push(...this.describe(snapshot, text, under));
      }
    }
    return found.slice(0, MAX_LISTED).sort((a, b) => b.openedAt - a.openedAt);
  }

  private async listClaims(tag: Uint8Array): Promise<readonly ClaimRow[]> {
    const [own, naming] = await together([
      this.claims.listVotedOn(this.db, tag, MAX_CLAIMS),
      this.names.listClaims(this.db, tag, MAX_CLAIMS),
    ]);
    const found = new Map(own.map((claim) => [claim.claim_id, claim]));
    for (const claimId of naming) {
      const claim = found.has(claimId) ? null : await this.claims.find(this.db, claimId);
      if (claim !== null) found.set(claimId, claim);
    }
    return [...found.values()];
  }

  /** Returns one entry for each of the owner's versions that the claim covers. */
  private describe(snapshot: ClaimSnapshot, text: string, own: readonly BackupRow[]): OwnerClaim[] {
    const { claim, state, tally, backups } = snapshot;
    const further = this.kinds.get(claim.kind).checkUpEntries(snapshot, own);
    if (further === null) return [];
    const isClosed = ['rejected', 'withdrawn', 'expired'].includes(state.status);
    const manifests = new Set(own.map((row) => row.manifest_id));
    const evaluated = backups.filter(({ row }) => manifests.has(row.manifest_id));
    const about = evaluated.map(({ row, state: { status, releasableAt } }) => ({ row, status, releasableAt }));
    return [...about, ...further].map(({ row, status, releasableAt }) => ({
      claim: text,
      backupId: row.backup_id,
      status: isClosed ? state.status : status,
      openedAt: claim.opened_at,
      approvals: tally.approvals.size,
      releasableAt,
    }));
  }
}
