import { Injectable } from '@nestjs/common';
import {
  type Membership,
  ballotsOf,
  findOverrideQuorum,
  type OverriddenKey,
  type OverrideTarget,
} from '@wardkeep/protocol/internal';
import type { Tx } from '../../../platform/database/index.js';
import { OwnerKeyOverrideRepository } from '../../backups/policies/owner-key-override.repository.js';
import { StatementRepository } from '../../statements/statement.repository.js';
import { ClaimRepository } from '../claim.repository.js';
import { ClaimFactsService } from './claim-facts.service.js';
import type { ClaimSnapshot } from './claim-snapshot.js';
import { ReleaseRepository } from './release.repository.js';

/** Turns a quorum of overrides into the stored loss of an owner key's rights. */
@Injectable()
export class OverrideQuorumService {
  constructor(
    private readonly claims: ClaimRepository,
    private readonly facts: ClaimFactsService,
    private readonly statements: StatementRepository,
    private readonly overrides: OwnerKeyOverrideRepository,
    private readonly releases: ReleaseRepository,
  ) {}

  /**
   * Starts an owner key's waiting period once q guardians that approve the claim have overridden it. Restores the key's
   * rights if they fall below q: revoking an approval or withdrawing the claim before any release also revokes the override.
   *
   * @returns Whether anything changed.
   */
  async settle(tx: Tx, { claim, facts, ballots, membership, state }: ClaimSnapshot): Promise<boolean> {
    const subjects = new Map(facts.overrides.map((each) => [`${each.backupId}/${each.ownerKey}`, each] as const));
    const { kind } = claim;
    const isCalledOff = facts.isWithdrawn && state.status !== 'released' && claim.status !== 'released';
    let isChanged = false;
    for (const { backupId, ownerKey } of subjects.values()) {
      const about = { claimId: claim.claim_id, kind, backupId, ownerKey };
      const here = isCalledOff ? null : findOverrideQuorum(ballots, facts.overrides, about, membership);
      const stored = await this.overrides.find(tx, backupId, ownerKey, kind);
      // With no stored override there is nothing to restore, so fewer than q never cause a search of other claims.
      if (here === null && stored === null) continue;
      // A release is final, and so is the override that enabled it.
      if (stored !== null && (await this.releases.hasReleased(tx, claim.claim_id, backupId, stored.effective_at)))
        continue;
      const found = here ?? (await this.findElsewhere(tx, about, membership));
      const key = { backup_id: backupId, owner_key: ownerKey, kind };
      const did =
        found === null
          ? this.overrides.drop(tx, backupId, ownerKey, kind)
          : this.overrides.put(tx, { ...key, effective_at: found.effectiveAt, since: found.since });
      if (await did) isChanged = true;
    }
    return isChanged;
  }

  /** Looks for a quorum under another claim, since all claims of one kind share the key's override row. */
  private async findElsewhere(tx: Tx, about: OverrideTarget, membership: Membership): Promise<OverriddenKey | null> {
    for (const claimId of await this.statements.listOverridden(tx, about.backupId)) {
      const other = claimId === about.claimId ? null : await this.claims.find(tx, claimId);
      if (other?.kind !== about.kind) continue;
      const { votes, vouches, overrides, isWithdrawn } = await this.facts.of(tx, claimId);
      if (isWithdrawn && other.status !== 'released') continue;
      const ballots = ballotsOf(votes, vouches, membership);
      const found = findOverrideQuorum(ballots, overrides, { ...about, claimId }, membership);
      if (found !== null) return found;
    }
    return null;
  }
}
