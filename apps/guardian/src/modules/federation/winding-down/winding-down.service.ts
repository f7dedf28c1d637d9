import { Injectable } from '@nestjs/common';
import type { WindingDownView } from '@wardkeep/operator';
import { enrolmentDecision, hasGuardian, isWindingDown, type Membership } from '@wardkeep/protocol/internal';
import { AuditRepository } from '../../../platform/audit/audit.repository.js';
import type { OperatorCaller } from '../../../platform/http/index.js';
import { defineProblems, requireAllowed } from '../../../platform/problem/index.js';
import { FederationService } from '../../membership/federation.service.js';
import { StatementService } from '../../statements/statement.service.js';
import { type Declaration, WindingDownRepository } from './winding-down.repository.js';

const reject = defineProblems({
  /** The federation is winding down and accepts no new owners. */
  FEDERATION_WINDING_DOWN: 403,
  /** The name given as confirmation is not the federation's. */
  WINDING_DOWN_NAME_DIFFERS: 422,
});

/**
 * Orderly shutdown of a federation (docs/protocol/membership.md). Once q guardians have declared it, new enrolments are
 * rejected. Existing owners can still use, recover and move their backups.
 */
@Injectable()
export class WindingDownService {
  constructor(
    private readonly federation: FederationService,
    private readonly statements: StatementService,
    private readonly declarations: WindingDownRepository,
    private readonly audit: AuditRepository,
  ) {}

  /** @returns One declaration per guardian, in order of arrival. */
  list(): Promise<Declaration[]> {
    return this.declarations.list();
  }

  /** Reports which guardians have declared it, and since when it is in force. */
  async describe(membership: Membership): Promise<WindingDownView> {
    const declared = (await this.listIn(membership)).map((row) => row.guardian_index);
    return {
      inForceSince: await this.findStart(membership),
      declaredBy: declared.toSorted((a, b) => a - b),
      needed: membership.size.approvalThreshold,
      declaredHere: declared.includes(this.federation.ownPosition(membership).index),
    };
  }

  /** Returns when this node saw a quorum of declarations, in milliseconds since the Unix epoch; null before that. */
  async findStart(membership: Membership): Promise<number | null> {
    const rows = await this.listIn(membership);
    const declared = rows.map((row) => row.guardian_index);
    return rows.find((_, at) => isWindingDown(declared.slice(0, at + 1), membership))?.known_at ?? null;
  }

  /** The declarations of current guardians. */
  async listIn({ current }: Membership): Promise<Declaration[]> {
    return (await this.list()).filter((row) => hasGuardian(current, row.guardian_index));
  }

  /**
   * Declares, as this guardian, that the federation is winding down. Idempotent and irreversible.
   *
   * @param name - The federation's name, typed by the operator as confirmation.
   * @throws ProblemError WINDING_DOWN_NAME_DIFFERS, NOT_SEALED.
   */
  async declare(operator: OperatorCaller, name: string): Promise<WindingDownView> {
    const membership = await this.federation.current();
    if (name !== membership.name) {
      throw reject('WINDING_DOWN_NAME_DIFFERS', 'name must match the name of the federation');
    }
    if (!(await this.describe(membership)).declaredHere) {
      const { id: configId } = membership.current;
      const statement = await this.federation.sign('winding-down', { configId });
      await this.statements.publish(statement, undefined, (tx) =>
        this.audit.record(tx, operator, 'federation.wind-down', configId),
      );
    }
    return this.describe(membership);
  }

  /**
   * Rejects new enrolments while the federation is winding down.
   *
   * @param isHere - Whether this node already has the backup. New versions of existing backups are always allowed.
   * @throws ProblemError FEDERATION_WINDING_DOWN.
   */
  async requireEnrolmentOpen(isHere: () => Promise<boolean>): Promise<void> {
    const declared = (await this.list()).map((row) => row.guardian_index);
    const membership = await this.federation.current();
    if (!isWindingDown(declared, membership)) return;
    requireAllowed(enrolmentDecision({ declared, isKnown: await isHere() }, membership), reject);
  }
}
