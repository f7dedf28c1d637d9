import { Injectable } from '@nestjs/common';
import { agreedNames, ballotsOf, claimRules, type HeirsRecord } from '@wardkeep/protocol/internal';
import { together, type Reads } from '../../platform/database/index.js';
import { ClaimNameRepository } from '../claims/claim-name.repository.js';
import { ClaimRepository } from '../claims/claim.repository.js';
import { ClaimIdentityService } from '../claims/identity/claim-identity.service.js';
import { ClaimFactsService } from '../claims/status/claim-facts.service.js';
import type { ClaimContext } from '../claims/status/claim-snapshot.js';
import { ClaimStatusService } from '../claims/status/claim-status.service.js';
import { inheritanceFactsOf } from './inheritance-facts.js';
import { OwnerNotificationRepository } from './owner-notification.repository.js';

/** Loads the inputs of the protocol's `deriveClaim` that only an inheritance claim has. */
@Injectable()
export class HeirsRecordService {
  constructor(
    private readonly claims: ClaimRepository,
    private readonly facts: ClaimFactsService,
    private readonly claimStatus: ClaimStatusService,
    private readonly identities: ClaimIdentityService,
    private readonly names: ClaimNameRepository,
    private readonly notices: OwnerNotificationRepository,
  ) {}

  /** The lookup tags of those names of the deceased that q guardians have confirmed from documents. */
  async listTags(reader: Reads, { claim, ballots }: ClaimContext): Promise<Uint8Array[]> {
    const agreed = agreedNames(ballots, claim.claim_id);
    if (agreed.size === 0) return [];
    const names = await this.names.list(reader, claim.claim_id);
    return names.filter(({ digest }) => agreed.has(digest)).map((name) => name.lookup_tag);
  }

  async read(reader: Reads, context: ClaimContext, backupIds: readonly string[]): Promise<HeirsRecord> {
    const { claim, facts } = context;
    const [warnedAt, bouncedAt, continues] = await together([
      this.notices.listTold(reader, claim.claim_id),
      this.notices.listBounces(reader, backupIds),
      this.#readEarlier(reader, context),
    ]);
    const matchedAt = new Map(facts.kindStatements.map((row) => [row.id, row.received_at]));
    return { ...inheritanceFactsOf(facts), matchedAt, warnedAt, bouncedAt, continues };
  }

  async #readEarlier(reader: Reads, { claim, membership, focus }: ClaimContext): Promise<HeirsRecord['continues']> {
    const before = claim.continues_id === null ? null : await this.claims.find(reader, claim.continues_id);
    if (before === null || !claimRules(before.kind).isForHeirs) return null;
    const facts = await this.facts.of(reader, before.claim_id);
    const ballots = ballotsOf(facts.votes, facts.vouches, membership);
    const { record } = await this.claimStatus.readRecord(reader, { claim: before, membership, facts, ballots, focus });
    return { claim: record, isSamePerson: this.identities.haveSameClaimant(before, claim) };
  }
}
