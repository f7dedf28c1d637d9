import { Injectable } from '@nestjs/common';
import {
  ballotsOf,
  claimRules,
  claimState,
  isFinalClaimStatus,
  LIMITS,
  verifyClaimParcels,
  verifyParsedClaim,
  type ParsedStatement,
  type VerifiedStatement,
} from '@wardkeep/protocol/internal';
import { Database, type Tx } from '../../../platform/database/index.js';
import { PendingRecordService } from '../../backups/storage/pending-record.service.js';
import { FederationService } from '../../membership/federation.service.js';
import {
  HandlesStatement,
  isFromPeer,
  type AcceptContext,
  type ApplyContext,
  type StatementHandler,
} from '../../statements/statement-handler.js';
import { ClaimKindRegistry } from '../claim-kind.registry.js';
import { claimProblem } from '../claim-problems.js';
import { URGENT_CLAIM_TRAITS } from '../claim-traits.js';
import { ClaimRepository } from '../claim.repository.js';
import { IdentityCheckWorker } from '../identity/identity-check.worker.js';
import { ClaimSettlementService } from '../status/claim-settlement.service.js';
import { ClaimAdmissionService } from './claim-admission.service.js';
import { ClaimQuotaService } from './claim-quota.service.js';

/** How long a claim that a peer delivers late waits for its admission to follow, in milliseconds. */
const ADMISSION_GRACE_MS = 86_400_000;

/** Verifies and stores claims from clients and peers, including every guardian's parcel. */
@Injectable()
@HandlesStatement({ type: 'claim', ...URGENT_CLAIM_TRAITS, awaitedOn: 'claim', bounds: [] })
export class ClaimHandler implements StatementHandler<'claim'> {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly claims: ClaimRepository,
    private readonly quotas: ClaimQuotaService,
    private readonly admissions: ClaimAdmissionService,
    private readonly identities: IdentityCheckWorker,
    private readonly settlement: ClaimSettlementService,
    private readonly pending: PendingRecordService,
    private readonly kinds: ClaimKindRegistry,
  ) {}

  async verify(statement: ParsedStatement<'claim'>, context: AcceptContext): Promise<VerifiedStatement<'claim'>> {
    const { origin } = context;
    const isFromClient = origin === 'client' || origin === 'admitted';
    if (statement.body.practice === true && isFromClient) {
      throw claimProblem('PRACTICE_REFUSED', 'only a guardian can open a practice claim');
    }
    const membership = await this.federation.current();
    // Peers may deliver claims from past epochs, which remain valid. Clients can open one only in the current epoch.
    if (isFromClient) membership.requireCurrent(statement.body.configId);
    // Check the quota before any signature, so that a sender over its quota costs only a count.
    await this.quotas.find(this.db, statement.id, origin);
    const claim = verifyParsedClaim(statement, membership);
    const { wire, receivedAt } = context;
    // Peers erase personal data. For a claim past the retention period, this node needs the session key but no parcels.
    const isErased = isFromPeer(origin) && claim.body.issuedAt < receivedAt - LIMITS.keptSeconds * 1000;
    if (wire.parcels !== undefined || !isErased) verifyClaimParcels(claim, wire.parcels ?? []);
    return claim;
  }

  async apply(tx: Tx, claim: VerifiedStatement<'claim'>, { origin, receivedAt }: ApplyContext): Promise<void> {
    const { body, id } = claim;
    const row = newClaimRow(claim, await this.quotas.take(tx, id, origin), receivedAt);
    const membership = await this.federation.current();
    const state = claimState({
      claimId: id,
      kind: body.kind,
      openedAt: row.opened_at,
      admittedAt: null,
      ballots: ballotsOf([], [], membership),
      isWithdrawn: false,
      backups: [],
      defaultDelaySeconds: membership.policies[claimRules(body.kind).delay],
      now: receivedAt,
    });
    const { needsAdmission } = this.kinds.get(body.kind);
    const isLate = needsAdmission && isFromPeer(origin) && state.status === 'expired';
    await this.claims.insert(tx, {
      ...row,
      status: isLate ? 'open' : state.status,
      expires_at: isLate ? receivedAt + ADMISSION_GRACE_MS : state.expiresAt,
      closed_at: isFinalClaimStatus(state.status) && !isLate ? receivedAt : null,
    });
    await this.pending.addIfUnreadable(tx, { kind: 'claim', id }, claim);
    // The guardian that issued the code has spoken to the claimant, which counts as an admission.
    if (origin === 'admitted') await this.admissions.sign(tx, id, 'self');
    // A peer's admission may have arrived before the claim.
    if (needsAdmission) await this.settlement.settle(tx, id);
    tx.afterCommit(() => this.identities.wake());
  }
}

/** Builds a new claim's columns, except status and expiry. `origin` is the quota that it counts against. */
export function newClaimRow({ id, body }: ParsedStatement<'claim'>, origin: string, receivedAt: number) {
  return {
    claim_id: id,
    kind: body.kind,
    path: body.path,
    origin,
    session_key: body.signer.key,
    sealing_key: body.sealingKey,
    identity_digest: body.identityDigest,
    identity_status: 'pending',
    practice: body.practice === true ? 1 : 0,
    continues_id: body.continues ?? null,
    // A claimant cannot extend a claim's lifetime by signing a future time.
    opened_at: Math.min(body.issuedAt, receivedAt),
  };
}
