import { Injectable } from '@nestjs/common';
import { equalBytes } from '@wardkeep/crypto/internal';
import { ballotsOf, claimRules, confirmedNames, type HeirsRecord } from '@wardkeep/protocol/internal';
import { together, type Reads } from '../../platform/database/index.js';
import type { BackupRow } from '../backups/storage/backup-rows.js';
import { ClaimNameRepository } from '../claims/claim-name.repository.js';
import { ClaimRepository } from '../claims/claim.repository.js';
import { ClaimIdentityService } from '../claims/identity/claim-identity.service.js';
import { ClaimFactsService } from '../claims/status/claim-facts.service.js';
import type { ClaimContext } from '../claims/status/claim-snapshot.js';
import { ClaimStatusService } from '../claims/status/claim-status.service.js';
import { inheritanceFactsOf, laterChecksOf, nameFactsOf } from './inheritance-facts.js';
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
  async listTags(reader: Reads, context: ClaimContext): Promise<Uint8Array[]> {
    return (await this.#listConfirmed(reader, context)).map(({ tag }) => tag);
  }

  async #listConfirmed(reader: Reads, context: ClaimContext): Promise<{ tag: Uint8Array; since: number }[]> {
    const confirmed = confirmedNames(nameFactsOf(context));
    if (confirmed.size === 0) return [];
    return (await this.names.list(reader, context.claim.claim_id)).flatMap(({ digest, lookup_tag: tag }) => {
      const since = confirmed.get(digest);
      return since === undefined ? [] : [{ tag, since }];
    });
  }

  async read(reader: Reads, context: ClaimContext, rows: readonly BackupRow[]): Promise<HeirsRecord> {
    const { claim, facts } = context;
    const backupIds = [...new Set(rows.map((row) => row.backup_id))];
    const [names, warnedAt, bouncedAt, continues] = await together([
      this.#listConfirmed(reader, context),
      this.notices.listTold(reader, claim.claim_id),
      this.notices.listBounces(reader, backupIds),
      this.#readEarlier(reader, context),
    ]);
    const matchedAt = new Map(facts.kindStatements.map((row) => [row.id, row.received_at]));
    const namedAt = new Map(
      names.flatMap(({ tag, since }) =>
        rows.filter((row) => equalBytes(row.lookup_tag, tag)).map((row) => [row.manifest_id, since] as const),
      ),
    );
    const laterChecks = laterChecksOf(context);
    return { ...inheritanceFactsOf(facts), laterChecks, matchedAt, namedAt, warnedAt, bouncedAt, continues };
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
