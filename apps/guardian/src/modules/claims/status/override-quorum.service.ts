import { Injectable } from '@nestjs/common';
import {
  type Membership,
  ballotsOf,
  type ClaimOverride,
  earliest,
  locksKeyOut,
  findOverrideQuorum,
  isDatedSignature,
  isRevoked,
  type KnownOverride,
  type OverrideStatements,
  type OverriddenKey,
  type OverrideTarget,
  overrideSubjects,
} from '@wardkeep/protocol/internal';
import type { Tx } from '../../../platform/database/index.js';
import { OwnerKeyOverrideRepository } from '../../backups/policies/owner-key-override.repository.js';
import { StatementRepository } from '../../statements/statement.repository.js';
import { ClaimRepository } from '../claim.repository.js';
import { ClaimFactsService } from './claim-facts.service.js';
import type { ClaimSnapshot, KnownFacts } from './claim-snapshot.js';
import { OverrideRecordService } from './override-record.service.js';
import { ReleaseRepository } from './release.repository.js';

/** The `override` statements that q guardians have not revoked. */
const unrevoked = ({ overrides, revocations }: OverrideStatements, membership: Membership): KnownOverride[] =>
  overrides.flatMap((each) => (isDatedSignature(each) || isRevoked(each, revocations, membership) ? [] : [each]));

/** A restart of all waits must not give a thief his rights back, so the approvals that it has voided still count here. */
const findQuorum = (facts: KnownFacts, about: OverrideTarget, membership: Membership): OverriddenKey | null =>
  findOverrideQuorum(
    ballotsOf(facts.votes, facts.vouches, membership, null),
    unrevoked(facts, membership),
    about,
    membership,
  );

/** Turns a quorum of overrides into the stored loss of an owner key's rights. */
@Injectable()
export class OverrideQuorumService {
  constructor(
    private readonly claims: ClaimRepository,
    private readonly facts: ClaimFactsService,
    private readonly statements: StatementRepository,
    private readonly overrides: OwnerKeyOverrideRepository,
    private readonly releases: ReleaseRepository,
    private readonly records: OverrideRecordService,
  ) {}

  /** Rewrites the rows that sum up the dated overrides of the keys that a claim names. Call it once the claim's status is stored. */
  async summarize(tx: Tx, { facts }: ClaimSnapshot): Promise<void> {
    const signatures = facts.overrides.filter(isDatedSignature);
    if (signatures.length === 0) return;
    const about = { backup_id: [...new Set(signatures.map(({ backupId }) => backupId))] };
    const dated = await this.records.ofItems(tx, await this.statements.list(tx, about, 'dated-override'));
    const all = await this.#lockingOut(tx, dated);
    for (const { backupId, ownerKey } of overrideSubjects(signatures)) {
      const standing = all.filter(
        (each) => each.backupId === backupId && each.ownerKey === ownerKey && each.endedAt === null,
      );
      const effectiveAt = earliest(...standing.map((each) => each.effectiveAt));
      const since = earliest(...standing.map((each) => each.since));
      const stored = await this.overrides.find(tx, backupId, ownerKey, 'dated');
      if (stored?.effective_at === effectiveAt && stored.since === since) continue;
      if (stored !== null) await this.overrides.drop(tx, backupId, ownerKey, 'dated');
      if (effectiveAt !== null)
        await this.overrides.put(tx, {
          backup_id: backupId,
          owner_key: ownerKey,
          kind: 'dated',
          effective_at: effectiveAt,
          since,
        });
    }
  }

  async #lockingOut(tx: Tx, overrides: readonly ClaimOverride[]): Promise<ClaimOverride[]> {
    const found: ClaimOverride[] = [];
    for (const claimId of new Set(overrides.flatMap((each) => each.claimId ?? []))) {
      const [claim, { votes }] = [await this.claims.find(tx, claimId), await this.facts.of(tx, claimId)];
      if (claim !== null && locksKeyOut({ status: claim.status, votes }))
        found.push(...overrides.filter((each) => each.claimId === claimId));
    }
    return found;
  }

  /**
   * Starts an owner key's waiting period once q guardians that approve the claim have signed an `override`. Restores the key's
   * rights if they fall below q: revoking an approval or withdrawing the claim before any release also revokes the override.
   *
   * @returns Whether anything changed.
   */
  async settle(tx: Tx, { claim, facts, membership, state }: ClaimSnapshot): Promise<boolean> {
    const signatures = facts.overrides.filter((each) => !isDatedSignature(each));
    const { kind } = claim;
    const isCalledOff = facts.isWithdrawn && state.status !== 'released' && claim.status !== 'released';
    let isChanged = false;
    for (const { backupId, ownerKey } of overrideSubjects(signatures)) {
      const about = { claimId: claim.claim_id, kind, backupId, ownerKey };
      const here = isCalledOff ? null : findQuorum(facts, about, membership);
      const stored = await this.overrides.find(tx, backupId, ownerKey, kind);
      // With no stored override there is nothing to restore, so fewer than q never cause a search of other claims.
      if (here === null && stored === null) continue;
      // A release is final, and so is the override that enabled it, unless q guardians revoke it.
      const wasRevoked = signatures.some(
        (each) => each.ownerKey === ownerKey && isRevoked(each, facts.revocations, membership),
      );
      if (
        stored !== null &&
        !wasRevoked &&
        (await this.releases.hasReleased(tx, claim.claim_id, backupId, stored.effective_at))
      )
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
      const facts = await this.facts.of(tx, claimId);
      if (facts.isWithdrawn && other.status !== 'released') continue;
      const found = findQuorum(facts, { ...about, claimId }, membership);
      if (found !== null) return found;
    }
    return null;
  }
}
