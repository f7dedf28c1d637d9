import { Injectable, type OnModuleInit } from '@nestjs/common';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import { agreedNames, claimRules, isClosedStatus, itemsAtStake, itemStatusOf } from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database, together } from '../../../platform/database/index.js';
import { OwnerClaimsRegistry, type OwnerClaim } from '../../backups/enrolment/owner-claims.registry.js';
import type { BackupRow } from '../../backups/storage/backup.repository.js';
import { StatementRepository } from '../../statements/statement.repository.js';
import { ClaimNameRepository } from '../claim-name.repository.js';
import { ClaimRepository, type ClaimRow } from '../claim.repository.js';
import type { ClaimSnapshot } from './claim-snapshot.js';
import { ClaimStatusService } from './claim-status.service.js';

/** Claims considered per identity. */
const MAX_CLAIMS = 32;
/** Capacity of a check-up response. */
const MAX_LISTED = 256;

/** Lists the claims on an owner's backups in a check-up, for a veto. */
@Injectable()
export class CheckUpClaimsService implements OnModuleInit {
  constructor(
    private readonly db: Database,
    private readonly owners: OwnerClaimsRegistry,
    private readonly statements: StatementRepository,
    private readonly claims: ClaimRepository,
    private readonly claimStatus: ClaimStatusService,
    private readonly names: ClaimNameRepository,
    private readonly clock: Clock,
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
      for (const snapshot of await this.claimStatus.snapshotsOf(this.db, claims, under[0]?.manifest_id)) {
        const text = texts.find(({ id }) => id === snapshot.claim.claim_id)?.text;
        if (text !== undefined) found.push(...(await this.describe(snapshot, text, under)));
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

  /** Returns one entry for each of the owner's backups that the claim covers. */
  private async describe(snapshot: ClaimSnapshot, text: string, own: readonly BackupRow[]): Promise<OwnerClaim[]> {
    const about = { claim: text, openedAt: snapshot.claim.opened_at, approvals: snapshot.tally.approvals.size };
    return (await this.listItems(snapshot))
      .filter(({ backupId }) => own.some((row) => row.backup_id === backupId))
      .map((item) => ({ ...about, ...item }));
  }

  private async listItems(
    snapshot: ClaimSnapshot,
  ): Promise<Pick<OwnerClaim, 'backupId' | 'status' | 'releasableAt'>[]> {
    const { claim, facts, ballots, state, backups } = snapshot;
    const { isForHeirs } = claimRules(claim.kind);
    // Before an approval, even a revoked one, this would tell anyone who planted a backup that the person has asked for help.
    if (!isForHeirs && facts.votes.every(({ vote }) => vote.decision !== 'approve')) return [];
    if (isForHeirs && agreedNames(ballots, claim.claim_id).size === 0)
      return (await this.claimStatus.listNamed(snapshot)).map(({ row, isVetoed }) => ({
        backupId: row.backup_id,
        status: isClosedStatus(state.status) ? state.status : isVetoed ? 'vetoed' : 'waiting',
        releasableAt: null,
      }));
    return itemsAtStake(backups).map((item) => ({
      backupId: item.backupId,
      status: itemStatusOf(snapshot, item, this.clock.now()),
      releasableAt: item.state.releasableAt,
    }));
  }
}
