import { Injectable } from '@nestjs/common';
import {
  type Ballot,
  type KnownVote,
  type Membership,
  overrideEffectiveAt,
  ballotsOf,
} from '@wardkeep/protocol/internal';
import type { Tx } from '../../../platform/database/index.js';
import { OwnerKeyOverrideRepository } from '../../backups/policies/owner-key-override.repository.js';
import { StatementRepository } from '../../statements/statement.repository.js';
import { ClaimKindRegistry } from '../claim-kind.registry.js';
import { ClaimRepository } from '../claim.repository.js';
import { ClaimFactsService } from './claim-facts.service.js';
import type { ClaimSnapshot, OverrideSubject, KnownOverride } from './claim-snapshot.js';
import { ReleaseRepository } from './release.repository.js';

/** An override that q guardians have signed. Times are in Unix milliseconds. */
interface FoundOverride {
  /** The time from which the key counts as compromised, or null if all of its actions are void. */
  readonly since: number | null;
  /** When the quorum was completed. The wait starts then, even on a node that learns of it years later. */
  readonly knownAt: number;
}

/** Turns a quorum of overrides into the stored loss of an owner key's rights. */
@Injectable()
export class OverrideQuorumService {
  constructor(
    private readonly claims: ClaimRepository,
    private readonly facts: ClaimFactsService,
    private readonly statements: StatementRepository,
    private readonly overrides: OwnerKeyOverrideRepository,
    private readonly releases: ReleaseRepository,
    private readonly kinds: ClaimKindRegistry,
  ) {}

  /**
   * Starts an owner key's waiting period once q guardians that approve the claim have overridden it. Restores the key's
   * rights if they fall below q: revoking an approval or withdrawing the claim also revokes the override.
   *
   * @returns Whether anything changed.
   */
  async settle(tx: Tx, { claim, facts, ballots, membership }: ClaimSnapshot): Promise<boolean> {
    const subjects = new Map(facts.overrides.map((each) => [`${each.backupId}/${each.ownerKey}`, each] as const));
    const { kind } = claim;
    let isChanged = false;
    for (const { backupId, ownerKey } of subjects.values()) {
      const about = { claimId: claim.claim_id, kind, backupId, ownerKey };
      // A release is final, and so is the override that enabled it.
      if (claim.status === 'released' && (await this.releases.hasReleased(tx, claim.claim_id, backupId))) continue;
      const here = facts.isWithdrawn ? null : this.findQuorum(ballots, facts.overrides, about, membership);
      // With no stored override there is nothing to restore, so fewer than q never cause a search of other claims.
      if (here === null && (await this.overrides.find(tx, backupId, ownerKey, kind)) === null) continue;
      const found = here ?? (await this.findElsewhere(tx, about, membership));
      const effectiveAt = overrideEffectiveAt(found?.knownAt ?? 0, kind);
      const row = { backup_id: backupId, owner_key: ownerKey, kind, effective_at: effectiveAt };
      const did =
        found === null
          ? this.overrides.drop(tx, backupId, ownerKey, kind)
          : this.overrides.put(tx, { ...row, since: found.since });
      if (await did) isChanged = true;
    }
    return isChanged;
  }

  /** Looks for a quorum under another claim, since all claims of one kind share the key's override row. */
  private async findElsewhere(tx: Tx, about: OverrideSubject, membership: Membership): Promise<FoundOverride | null> {
    for (const claimId of await this.statements.listOverridden(tx, about.backupId)) {
      if (claimId === about.claimId || (await this.claims.find(tx, claimId))?.kind !== about.kind) continue;
      const { votes, vouches, overrides, isWithdrawn } = await this.facts.of(tx, claimId);
      if (isWithdrawn) continue;
      const ballots = ballotsOf(votes, vouches, membership);
      const found = this.findQuorum(ballots, overrides, { ...about, claimId }, membership);
      if (found !== null) return found;
    }
    return null;
  }

  /** Finds q guardians of one config that both approve the claim and have overridden the key. */
  private findQuorum(
    ballots: readonly Ballot<KnownVote>[],
    overrides: readonly KnownOverride[],
    about: OverrideSubject,
    membership: Membership,
  ): FoundOverride | null {
    const asOf = (time: number, { config, votes: all }: Ballot<KnownVote>): Pick<FoundOverride, 'since'> | null => {
      const ballot = {
        config,
        votes: all.filter(({ vote, knownAt }) => knownAt <= time || vote.decision === 'reject'),
      };
      const signed = overrides.filter(({ by, knownAt }) => by.configId === config.id && knownAt <= time);
      return this.kinds.get(about.kind).findOverride(signed, about, ballot, membership);
    };
    for (const ballot of ballots) {
      const found = asOf(Infinity, ballot);
      if (found === null) continue;
      const times = [...overrides, ...ballot.votes].map(({ knownAt }) => knownAt).toSorted((a, b) => a - b);
      return { ...found, knownAt: times.find((time) => asOf(time, ballot) !== null) ?? Math.max(...times) };
    }
    return null;
  }
}
