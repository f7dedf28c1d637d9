import { Injectable } from '@nestjs/common';
import {
  agreedNames,
  ballotsOf,
  bounceInForce,
  claimRules,
  decisionDeadline,
  earlierClaim,
  heirsBackupState,
  heirsTermsOn,
  effectiveHolds,
  isClosedByRejections,
  parseGuardianIndex,
  type BackupState,
  type EarlierClaim,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import type { Reads } from '../../platform/database/index.js';
import { BackupRepository, type BackupRow } from '../backups/storage/backup.repository.js';
import type { ClaimedVersion } from '../claims/claim-kind.registry.js';
import { ClaimNameRepository } from '../claims/claim-name.repository.js';
import { ClaimRepository } from '../claims/claim.repository.js';
import { ClaimIdentityService } from '../claims/identity/claim-identity.service.js';
import { ClaimFactsService } from '../claims/status/claim-facts.service.js';
import type { ClaimContext } from '../claims/status/claim-snapshot.js';
import { groupByBackup } from '../claims/status/stored-backup.js';
import { FederationService } from '../membership/federation.service.js';
import { StatementRepository } from '../statements/statement.repository.js';
import { inheritanceFactsOf } from './inheritance-facts.js';
import { OwnerNotificationRepository } from './owner-notification.repository.js';
import { latest, signedAt, SIGNS_OF_LIFE } from './signs-of-life.js';

type Evaluator<T> = (version: ClaimedVersion) => T;

/** Gathers the inputs for the protocol's `heirsBackupState` (docs/protocol/inheritance.md). */
@Injectable()
export class InheritanceStatusService {
  constructor(
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly statements: StatementRepository,
    private readonly backups: BackupRepository,
    private readonly claims: ClaimRepository,
    private readonly facts: ClaimFactsService,
    private readonly identities: ClaimIdentityService,
    private readonly names: ClaimNameRepository,
    private readonly notices: OwnerNotificationRepository,
  ) {}

  /** Lists the backups under those names of the deceased that q guardians have confirmed from documents. */
  async listBackups(reader: Reads, { claim, ballots }: ClaimContext): Promise<BackupRow[]> {
    const agreed = agreedNames(ballots, claim.claim_id);
    if (agreed.size === 0) return [];
    const names = await this.names.list(reader, claim.claim_id);
    const found = new Map<string, BackupRow>();
    for (const { digest, lookup_tag: tag } of names) {
      if (!agreed.has(digest)) continue;
      for (const row of await this.backups.listByIdentity(reader, tag)) found.set(row.manifest_id, row);
    }
    return [...found.values()];
  }

  /** Returns an evaluator of one version, which yields null if the owner excluded heirs from the only path. */
  async prepare(
    reader: Reads,
    about: ClaimContext,
    backupIds: readonly string[],
  ): Promise<Evaluator<BackupState | null>> {
    const { claim, membership, facts, ballots } = about;
    const { claim_id: claimId, kind, opened_at: openedAt } = claim;
    const signs = groupByBackup(await this.statements.list(reader, { backup_id: backupIds }, SIGNS_OF_LIFE));
    const notified = await this.notices.listTold(reader, claimId);
    const bounces = await this.notices.listBounces(reader, backupIds);
    const own = this.federation.findSelf(membership.current);
    const self = own === null ? null : parseGuardianIndex(own.index);
    const now = this.clock.now();
    const decidedBy = decisionDeadline({ kind, openedAt, admittedAt: facts.admittedAt });
    const earlier = await this.prepareEarlier(reader, about, backupIds);
    const { matches, certified, holds } = inheritanceFactsOf(facts);
    return (version) => {
      const { row, on, path, policies, vetoed, overriddenAt, stands, released } = version;
      const { backup_id: backupId } = row;
      const terms = heirsTermsOn(on, policies, { membership, unlock: path.unlock }, openedAt);
      if (terms === null) return null;
      const signed = (signs.get(backupId) ?? []).filter(stands).map(signedAt);
      return heirsBackupState({
        claimId,
        backupId,
        ballots,
        matches,
        certified: certified.filter(({ body }) => body.backupId === backupId),
        self,
        terms,
        isOwnerTold: notified.has(backupId),
        bouncedAt: bounceInForce(bounces.get(backupId) ?? null, policies, openedAt),
        signedBefore: latest(signed.filter((at) => at <= openedAt)),
        signedLast: latest(signed),
        openedAt,
        holds: effectiveHolds(holds),
        earlier: earlier?.(version) ?? null,
        decidedBy,
        vetoed,
        overriddenAt,
        released,
        now,
      });
    };
  }

  /** Evaluates the earlier claim that this one continues. Progress carries over only for backups that both cover. */
  private async prepareEarlier(
    reader: Reads,
    { claim, membership }: ClaimContext,
    backupIds: readonly string[],
  ): Promise<Evaluator<EarlierClaim | null> | null> {
    const before = claim.continues_id === null ? null : await this.claims.find(reader, claim.continues_id);
    if (before === null || !claimRules(before.kind).isForHeirs) return null;
    const { claim_id: claimId, kind, opened_at: openedAt } = before;
    const facts = await this.facts.of(reader, claimId);
    const ballots = ballotsOf(facts.votes, facts.vouches, membership);
    const about = { claim: before, membership, facts, ballots };
    const found = new Set((await this.listBackups(reader, about)).map((row) => row.backup_id));
    if (found.size === 0) return null;
    const evaluate = await this.prepare(reader, about, backupIds);
    const notified = await this.notices.listTold(reader, claimId);
    const bounces = await this.notices.listBounces(reader, backupIds);
    const vetoes = groupByBackup(facts.vetoes);
    const known = {
      isRejected: isClosedByRejections(ballots, claimId),
      decidedBy: decisionDeadline({ kind, openedAt, admittedAt: facts.admittedAt }),
      isSamePerson: this.identities.haveSameClaimant(before, claim),
      holds: effectiveHolds(inheritanceFactsOf(facts).holds),
    };
    return (version) => {
      const { backup_id: backupId } = version.row;
      if (!found.has(backupId)) return null;
      const vetoed = version.isVetoed(vetoes.get(backupId) ?? []);
      const state = evaluate({ ...version, vetoed, released: false });
      const progress = state === null ? null : earlierClaim(state, { ...known, isOwnerTold: notified.has(backupId) });
      // Even if a new policy ends the bounce for the later claim, the earlier claim's mail did not arrive.
      const hasBounced = bounceInForce(bounces.get(backupId) ?? null, version.policies, openedAt) !== null;
      return progress !== null && hasBounced ? { ...progress, isOwnerTold: false } : progress;
    };
  }
}
