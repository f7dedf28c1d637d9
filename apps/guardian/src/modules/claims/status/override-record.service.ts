import { Injectable } from '@nestjs/common';
import { equalBytes } from '@wardkeep/crypto/internal';
import {
  compareTimes,
  datedOverridesOf,
  markOtherNames,
  isDatedSignature,
  isRevocationOf,
  isRevoked,
  type ClaimOverride,
  type OverriddenKey,
  overrideSubjects,
} from '@wardkeep/protocol/internal';
import type { Reads } from '../../../platform/database/index.js';
import { OwnerKeyOverrideRepository } from '../../backups/policies/owner-key-override.repository.js';
import { FederationService } from '../../membership/federation.service.js';
import { acceptedOf } from '../../statements/accepted-statements.js';
import type { StatementRow } from '../../statements/statement.repository.js';
import { ClaimRepository } from '../claim.repository.js';
import { ClaimFactsService } from './claim-facts.service.js';
import type { ClaimContext } from './claim-snapshot.js';

/** The state of a claim's override of one key on one item. */
export interface OverrideProgress {
  readonly backupId: string;
  readonly ownerKey: string;
  /** The earliest date that stands, and when it takes effect; null without q signatures. */
  readonly quorum: OverriddenKey | null;
  readonly isRevoked: boolean;
  /** The current guardians' revocations of all its signatures. With `since`, they only move its date. */
  readonly revocations: readonly { readonly guardian: number; readonly since: number | null }[];
}

/** Loads the statements from which the protocol derives dated overrides. Nodes keep those of ended claims too. */
@Injectable()
export class OverrideRecordService {
  constructor(
    private readonly federation: FederationService,
    private readonly claims: ClaimRepository,
    private readonly facts: ClaimFactsService,
    private readonly rows: OwnerKeyOverrideRepository,
  ) {}

  /**
   * The overrides that some items' statements belong to. Fewer than q guardians cause no query.
   *
   * @param tags - The names in question, if there are any.
   */
  async ofItems(
    reader: Reads,
    stored: readonly StatementRow[],
    tags?: readonly Uint8Array[],
  ): Promise<ClaimOverride[]> {
    const signatures = stored
      .filter(({ type }) => type === 'dated-override')
      .map((row) => acceptedOf(row, 'dated-override'));
    const found: ClaimOverride[] = [];
    for (const claimId of new Set(signatures.map(({ body }) => body.claimId))) {
      const hasQuorum = (await this.federation.current())
        .byConfig(signatures.filter(({ body }) => body.claimId === claimId))
        .some(({ config, signed }) => config.size.hasApprovalQuorum(signed.map(({ by }) => by.index)));
      if (hasQuorum) found.push(...(await this.ofClaim(reader, claimId, tags)));
    }
    return found;
  }

  /** A claim's dated overrides, including those that have ended. */
  async ofClaim(reader: Reads, claimId: string, tags?: readonly Uint8Array[]): Promise<ClaimOverride[]> {
    const claim = await this.claims.find(reader, claimId);
    if (claim === null) throw new Error('an override is stored without its claim');
    const facts = await this.facts.of(reader, claimId);
    const found = datedOverridesOf({ ...facts, claimId, kind: claim.kind }, await this.federation.current());
    const own = claim.lookup_tag;
    return markOtherNames(found, () => own !== null && tags?.every((tag) => !equalBytes(tag, own)) === true);
  }

  /** One entry for each key and item that a guardian has overridden under a claim. */
  async describe(reader: Reads, { claim, facts, membership }: ClaimContext): Promise<OverrideProgress[]> {
    const dated = facts.overrides.some(isDatedSignature) ? await this.ofClaim(reader, claim.claim_id) : [];
    const found: OverrideProgress[] = [];
    for (const { backupId, ownerKey } of overrideSubjects(facts.overrides)) {
      const isAbout = (each: Pick<ClaimOverride, 'backupId' | 'ownerKey'>) =>
        each.backupId === backupId && each.ownerKey === ownerKey;
      const signatures = facts.overrides.filter(isAbout);
      const left = signatures.filter((each) => !isRevoked(each, facts.revocations, membership));
      const row = left.every(isDatedSignature) ? null : await this.rows.find(reader, backupId, ownerKey, claim.kind);
      const [quorum = row && { since: row.since, effectiveAt: row.effective_at }] = dated
        .filter((each) => isAbout(each) && each.endedAt === null)
        .map(({ since, effectiveAt }) => ({ since, effectiveAt }))
        .sort((a, b) => compareTimes(a.since, b.since));
      const revocations = facts.revocations
        .filter((each) => membership.countsNow(each.statement.by))
        .filter((each) => signatures.every((signature) => isRevocationOf(each, signature)))
        .map(({ statement: { by, body } }) => ({ guardian: by.index, since: body.since ?? null }));
      found.push({
        backupId,
        ownerKey,
        quorum,
        revocations,
        isRevoked: quorum === null && left.length < signatures.length,
      });
    }
    return found;
  }
}
