import { Injectable } from '@nestjs/common';
import {
  type ClaimQueryBody,
  type ClaimQueryResponse,
  isListComplete,
  isWillAtStake,
  parseEnvelopeOf,
  requireEpochStarted,
  verifyParsed,
  requireFresh,
  shownDelayEnd,
  claimRules,
  latest,
  LIMITS,
  recoveryDeadline,
  expiredBackups,
  unopenedBackups,
  verifyKemOffer,
  findForgottenAt,
  hasRecordGap,
  hasUnmatched,
  mayLearnOfLosses,
  memoryOf,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { Database } from '../../platform/database/index.js';
import { fromInput } from '../../platform/problem/index.js';
import { EvidenceRepository } from '../claims/evidence/evidence.repository.js';
import { isPauseShown } from '../claims/pause/objections.js';
import type { BackupSnapshot, ClaimSnapshot } from '../claims/status/claim-snapshot.js';
import { ClaimStatusService } from '../claims/status/claim-status.service.js';
import { hasJoined, heirsProgressOf, withAliases } from '../inheritance/claim-progress.js';
import { FederationService } from '../membership/federation.service.js';
import { QuorumReadService } from '../replication/quorum-read.service.js';
import { ClaimedItemsService } from './claimed-items.service.js';
import { EstateReleasesService, versionsOfHeir } from './estate/estate-releases.service.js';
import { PageCutter } from './page-cutter.js';
import { isInterrupted, shownDispute, shownItems, shownVoidingCause } from './shown-items.js';
import { UnavailableBackupsService } from './unavailable-backups.service.js';

/** Prefetch limit. With more backups under one identity, the next request cannot be predicted. */
const MAX_PREFETCHED = 4;

/** A manifest id stands for its backup, but only once the claimant may see that version. */
const backupIdsIn = (ids: readonly string[], shown: readonly BackupSnapshot[]): ReadonlySet<string> =>
  new Set([...ids, ...shown.flatMap(({ manifestId, backupId }) => (ids.includes(manifestId) ? backupId : []))]);

/** Reports a claim's status to its claimant, including the backups that it may open and their guess counters. */
@Injectable()
export class ClaimQueryService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly evidence: EvidenceRepository,
    private readonly claimStatus: ClaimStatusService,
    private readonly quorumRead: QuorumReadService,
    private readonly releases: EstateReleasesService,
    private readonly unavailable: UnavailableBackupsService,
    private readonly items: ClaimedItemsService,
  ) {}

  /**
   * @param text - A `claim-query`, signed by the claim's session key in any epoch that has begun.
   * @throws ProblemError CLAIM_NOT_FOUND, FEDERATION_MOVED, SIGNATURE_INVALID, CLOCK_SKEW, …
   */
  async query(
    text: string,
    { kem, page = { from: 0, skip: 0 }, only }: Omit<ClaimQueryBody, 'query'> = {},
  ): Promise<ClaimQueryResponse> {
    const query = await fromInput(() => parseEnvelopeOf(text, 'claim-query'));
    const snapshot = await this.getSnapshot(query.body.claimId, page.from);
    const { membership, claim, state, facts, ballot } = snapshot;
    // Throws on a departed guardian, whose empty list of backups would wrongly suggest that there are none.
    this.federation.self(membership);
    // An heir who joined the claim may query its status, but does not receive its backups.
    const isJoined = hasJoined(facts, query.body.signer.key);
    const signerKey = isJoined ? query.body.signer.key : claim.session_key;
    const kemKey = await fromInput(() => {
      requireEpochStarted(query.body, membership);
      verifyParsed(query, { federationId: membership.federationId, signerKey });
      // A leaked query must not let its holder follow the claim for weeks.
      requireFresh(query.body.issuedAt, this.clock.now());
      return verifyKemOffer(kem, query.body.nonce);
    });
    const hasPause = isPauseShown(snapshot, this.clock.now());
    const isRejected = state.isRejected === true && !state.isWithdrawn;
    const reached = isRejected ? 'rejected' : claim.status === 'released' ? 'released' : state.status;
    // The claimant must learn that anything more needs a new claim. Owners and guardians still see the release.
    const hasExpired = reached === 'released' && this.clock.now() > state.expiresAt;
    // Read before the items, so that a delay that ends in between cannot make an empty list look complete.
    const isListed = isListComplete(claim.kind, state, this.clock.now());
    const shown = shownItems(snapshot, this.clock.now());
    const cutter = new PageCutter(page, only && backupIdsIn(only, shown.backups));
    const visible = isJoined || hasExpired || isRejected ? [] : cutter.cut(shown.backups);
    const atStakeFirst = shown.wills.toSorted((a, b) => Number(isWillAtStake(b)) - Number(isWillAtStake(a)));
    // A ticket request comes next, so start the quorum read while the claimant's device derives its keys.
    for (const {
      row,
      state: { status },
    } of visible.slice(0, MAX_PREFETCHED)) {
      if (status !== 'releasable') continue;
      this.quorumRead.prefetch({ claimId: claim.claim_id, backupId: row.backup_id, manifestId: row.manifest_id });
    }
    const [described, lost, wills] = await Promise.all([
      Promise.all(visible.map((backup) => this.items.describeBackup(backup, snapshot, this.clock.now()))),
      only ? [] : this.unavailable.list(snapshot, this.clock.now()),
      isJoined ? [] : this.items.describeWills(cutter.cut(atStakeFirst), snapshot, this.clock.now(), kemKey),
    ]);
    const unusable = visible.filter((_, at) => described[at]?.length === 0);
    // They stay in `backups` too, where clients find their details. An attempt gets CLAIM_EXPIRED.
    const expired = expiredBackups(state, visible, this.clock.now());
    if (hasExpired && claim.kind === 'recovery') expired.push(...unopenedBackups(snapshot.backups, snapshot.wills));
    const unavailable = [
      ...unusable.map(({ backupId }) => ({ backupId, reason: 'damaged' })),
      ...expired,
      ...cutter.cut(lost),
    ];
    const heirs = claimRules(claim.kind).isForHeirs && (await this.describeHeirs(snapshot, cutter, signerKey));
    // A further page shows that other owners exist.
    const nextPage = cutter.findNext(mayLearnOfLosses(claim.kind, state, this.clock.now()) ? snapshot.nextFrom : null);
    const [voidedBy, forgottenAt] = [shownVoidingCause(snapshot, this.clock.now()), findForgottenAt(membership)];
    const response: ClaimQueryResponse = {
      status: hasExpired ? 'expired' : reached,
      openedAt: claim.opened_at,
      expiresAt: this.visibleExpiry(snapshot, shown.backups),
      approvalsNeeded: ballot.config.size.approvalThreshold,
      epoch: membership.current.epoch,
      votes: facts.votes.slice(-128).map(({ vote }) => vote.statement.text),
      vouches: facts.vouches.slice(-128).map(({ vouch }) => vouch.text),
      admissions: facts.admissions.slice(-128).map(({ text }) => text),
      evidence: (await this.evidence.list(this.db, claim.claim_id)).map(({ digest, isHere }) => ({ digest, isHere })),
      delayEndsAt: shownDelayEnd(state, hasPause, this.clock.now()),
      ...(hasPause && { hasPause }),
      ...(voidedBy !== undefined && { voidedBy }),
      ...(forgottenAt !== null && { forgottenAt }),
      ...(state.approvedAt !== null && hasRecordGap(memoryOf(membership)) && { hasRecordGap: true }),
      ...shownDispute(snapshot, this.clock.now()),
      backups: described.flat(),
      ...(isListed && { isListed }),
      ...(!hasExpired && !isRejected && hasUnmatched(state, snapshot.backups) && { hasUnmatched: true }),
      ...(claim.kind === 'recovery' && (state.approvedAt !== null || wills.length > 0) && { wills }),
      ...(unavailable.length === 0 ? {} : { unavailable: unavailable.slice(0, LIMITS.backupsPerClaim) }),
      ...(heirs && { heirs }),
      ...(nextPage && { nextPage }),
    };
    return isJoined ? withAliases(response, claim.claim_id, versionsOfHeir(snapshot, signerKey)) : response;
  }

  private async getSnapshot(claimId: string, from: number): Promise<ClaimSnapshot> {
    const snapshot = await this.claimStatus.getForClaimant(claimId, from);
    return isInterrupted(snapshot) ? this.claimStatus.get(this.db, claimId) : snapshot;
  }

  private async describeHeirs(
    snapshot: ClaimSnapshot,
    cutter: PageCutter,
    signerKey: string,
  ): Promise<ClaimQueryResponse['heirs']> {
    const unconfirmedNames = await this.unavailable.listUnconfirmedNames(snapshot);
    const { joins, backups } = heirsProgressOf(snapshot, this.clock.now());
    const shown = await this.releases.addTo(cutter.cut(backups), snapshot, signerKey);
    return { joins, backups: shown, ...(unconfirmedNames.length > 0 && { unconfirmedNames }) };
  }

  /** Backups can extend a claim's lifetime. Before the delay ends, only those count that the claimant is shown. */
  private visibleExpiry({ claim, state }: ClaimSnapshot, shown: readonly BackupSnapshot[]): number {
    const { approvedAt, delayEndsAt, expiresAt } = state;
    if (approvedAt === null || delayEndsAt === null) return claim.expires_at;
    if (this.clock.now() >= delayEndsAt) return expiresAt;
    return recoveryDeadline(state, latest(delayEndsAt, ...shown.map((each) => each.state.releasableAt)));
  }
}
