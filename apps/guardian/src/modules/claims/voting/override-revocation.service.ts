import { Injectable } from '@nestjs/common';
import type { OverrideRevocationRequest } from '@wardkeep/operator';
import {
  compareTimes,
  type DatedSignature,
  earliest,
  EARLIEST_ZONE_MS,
  isDatedSignature,
  isRevocationOf,
  signingKeyField,
  type StatementId,
  statementIdField,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database, type Tx } from '../../../platform/database/index.js';
import type { OperatorCaller } from '../../../platform/http/index.js';
import { FederationService } from '../../membership/federation.service.js';
import { VersionFloorService } from '../../peers/version-floor.service.js';
import { ReadinessGuardService } from '../../peers/readiness-guard.service.js';
import { claimProblem } from '../claim-problems.js';
import type { ClaimContext } from '../status/claim-snapshot.js';
import { ClaimStatusService } from '../status/claim-status.service.js';
import { DecisionService } from './decision.service.js';
import { requireRoom } from './own-overrides.js';
import { StatementRepository } from '../../statements/statement.repository.js';

interface Revocation {
  readonly ownerKey: string;
  /** The later date, if the override is to stay. */
  readonly since?: number | undefined;
}

/** Signs this guardian's share of revoking an override, or of moving its date later. */
@Injectable()
export class OverrideRevocationService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly floor: VersionFloorService,
    private readonly readiness: ReadinessGuardService,
    private readonly claimStatus: ClaimStatusService,
    private readonly decisions: DecisionService,
    private readonly statements: StatementRepository,
  ) {}

  /**
   * Any current guardian can sign, also after the claim has ended. Repeating it changes nothing.
   *
   * @throws ProblemError GUARDIAN_OUTDATED, CLAIM_NOT_FOUND, OVERRIDE_NOT_FOUND, SINCE_INVALID
   */
  async revoke(
    claimId: StatementId,
    { ownerKey, since }: OverrideRevocationRequest,
    operator: OperatorCaller,
  ): Promise<void> {
    await this.readiness.ensure();
    await this.floor.ensure();
    await this.db.write(async (tx) => {
      const snapshot = await this.claimStatus.get(tx, claimId);
      const keys = snapshot.facts.overrides.map((each) => each.ownerKey).filter((key) => key === (ownerKey ?? key));
      if (keys.length === 0) throw claimProblem('OVERRIDE_NOT_FOUND', 'the claim has no such override');
      for (const key of new Set(keys))
        await this.sign(tx, await this.claimStatus.get(tx, claimId), { ownerKey: key, since }, operator);
    });
  }

  /** Like {@link revoke}, in the transaction of a caller that has checked the version floor. */
  async sign(tx: Tx, context: ClaimContext, revocation: Revocation, operator: OperatorCaller): Promise<void> {
    await this.#signOne(tx, context, revocation, operator);
    for (const adopter of await this.#listAdopters(tx, context, revocation))
      await this.#signOne(tx, adopter, revocation, operator);
  }

  /** An heirs' date before the death rests only on the owner's report, so it is corrected together with that (promise 1). */
  async #listAdopters(
    tx: Tx,
    { claim, facts }: ClaimContext,
    { ownerKey, since }: Revocation,
  ): Promise<ClaimContext[]> {
    if (claim.kind !== 'recovery') return [];
    const items = facts.overrides.filter((each) => each.ownerKey === ownerKey).map(({ backupId }) => backupId);
    const rows = await this.statements.list(tx, { backup_id: [...new Set(items)] }, 'dated-override');
    const found: ClaimContext[] = [];
    for (const claimId of new Set(rows.flatMap((row) => row.claim_id ?? []))) {
      const other = await this.claimStatus.get(tx, claimId);
      const isAdopted = (signature: DatedSignature): boolean =>
        other.facts.votes.some(({ vote: { guardian, statement } }) => {
          const { death } = statement.body;
          if (death === undefined || guardian !== signature.guardian) return false;
          return signature.statement.body.since < earliest(Date.parse(death.date) - EARLIEST_ZONE_MS, since);
        });
      const signatures = other.facts.overrides.filter(isDatedSignature).filter((each) => each.ownerKey === ownerKey);
      if (signatures.some(isAdopted)) found.push(other);
    }
    return found;
  }

  async #signOne(
    tx: Tx,
    { claim, facts, membership }: ClaimContext,
    { ownerKey, since }: Revocation,
    operator: OperatorCaller,
  ): Promise<void> {
    const signatures = facts.overrides.filter((each) => each.ownerKey === ownerKey);
    const dates = signatures.filter(isDatedSignature).map(({ statement }) => statement.body.since);
    if (since !== undefined && (since > this.clock.now() || dates.every((date) => date >= since)))
      throw claimProblem(
        'SINCE_INVALID',
        'the new date must be after a signed date of the override, and not in the future',
      );
    const { index } = this.federation.self(membership);
    const own = facts.revocations.filter(({ statement: { by } }) => by.index === index);
    const isSigned = own
      .filter((each) => membership.countsNow(each.statement.by) && signatures.every((one) => isRevocationOf(each, one)))
      .some(({ statement: { body } }) => compareTimes(body.since ?? null, since ?? null) >= 0);
    if (isSigned) return;
    requireRoom(own.length + 1);
    const statement = await this.federation.sign('override-revocation', {
      claimId: statementIdField.parse(claim.claim_id),
      ownerKey: signingKeyField.parse(ownerKey),
      ...(since !== undefined && { since }),
    });
    await this.decisions.record(tx, statement, operator, 'case.override-revocation');
  }
}
