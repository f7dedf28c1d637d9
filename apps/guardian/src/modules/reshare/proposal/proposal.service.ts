import { Injectable } from '@nestjs/common';
import type { reshareRequest } from '@wardkeep/operator';
import {
  hasGuardian,
  parseGuardianIndex,
  proposalDecision,
  type ProposedSuccessor,
  type SignedProposal,
  signingKeyField,
  type StatementId,
  successorDecision,
} from '@wardkeep/protocol/internal';
import type { z } from 'zod';
import { AuditRepository } from '../../../platform/audit/audit.repository.js';
import { Clock } from '../../../platform/clock/clock.js';
import { Database, type Tx } from '../../../platform/database/index.js';
import type { OperatorCaller } from '../../../platform/http/index.js';
import { requireAllowed } from '../../../platform/problem/index.js';
import { SerialQueue } from '../../../platform/tasks/serial-queue.js';
import { AppHomeService } from '../../federation/app-home/app-home.service.js';
import { requireOwnHost } from '../../federation/app-home/home-check.service.js';
import { AnnouncementRepository } from '../../membership/announcement.repository.js';
import { FederationService } from '../../membership/federation.service.js';
import { requireCardsAtFloor } from '../../peers/version-floor.service.js';
import { ReadinessGuardService } from '../../peers/readiness-guard.service.js';
import { ReshareRecordService } from '../state/reshare-record.service.js';
import { ReshareSignerService } from '../state/reshare-signer.service.js';
import { StatementService } from '../../statements/statement.service.js';
import { proposalProblem } from './proposal-problems.js';
import { SuccessorService } from './successor.service.js';

const DAY_MS = 86_400_000;

/** Operator actions that start a reshare: one guardian proposes it and the others agree. */
@Injectable()
export class ProposalService {
  /** Serialises signing: two concurrent requests would both pass the check for a pending reshare. */
  readonly #queue = new SerialQueue();

  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly successors: SuccessorService,
    private readonly readiness: ReadinessGuardService,
    private readonly announcements: AnnouncementRepository,
    private readonly statements: StatementService,
    private readonly reshares: ReshareRecordService,
    private readonly signer: ReshareSignerService,
    private readonly audit: AuditRepository,
    private readonly homes: AppHomeService,
  ) {}

  /**
   * Proposes the next epoch and agrees to it.
   *
   * @throws ProblemError RESHARE_PENDING, RESHARES_TOO_MANY, GUARDIAN_OUTDATED, HOME_HOST_REFUSED; as
   *   `SuccessorService.propose`; and if this node has not caught up.
   */
  propose(operator: OperatorCaller, request: z.output<typeof reshareRequest>): Promise<string> {
    return this.#queue.run(() => this.#propose(operator, request));
  }

  async #propose(operator: OperatorCaller, request: z.output<typeof reshareRequest>): Promise<string> {
    await this.readiness.ensureInformed();
    const membership = await this.federation.current();
    const { current, federationId } = membership;
    const { next: epoch } = await this.reshares.epochs();
    const { successor, guardians, now } = await this.successors.propose(request, membership, epoch);
    const home = await this.homes.find();
    const newcomers = guardians
      .filter(({ index }) => !hasGuardian(current, index))
      .map(({ card, announcement }) => ({ name: card.body.name, urls: announcement.body.urls }));
    if (home !== null) requireOwnHost(home.url, newcomers, membership.policies);
    const keys = current.guardians.map((guardian) => ({
      index: guardian.index,
      key: signingKeyField.parse(membership.findKey(current, guardian) ?? guardian.signingKey),
    }));
    const statement = await this.federation.sign('reshare-proposal', {
      configId: current.id,
      successor: successor.statement.text,
      reason: request.reason,
      deadline: now + DAY_MS,
      keys,
    });
    await this.#requireNoConflict({ ...statement, successor });
    await this.successors.requireKeys(successor, guardians);
    await this.statements.publish(statement, undefined, async (tx) => {
      // Again under the write lock: another process of this guardian may have signed in the meantime.
      if (this.db.provider === 'postgresql') await this.#requireNoConflict({ ...statement, successor });
      for (const { announcement } of guardians) await this.announcements.save(tx, announcement);
      await this.audit.record(tx, operator, 'reshare.propose', `${federationId} ${String(epoch)}`);
      // Atomic with the proposal, because the proposer's operator is never prompted to agree.
      await this.#sign(tx, statement.id, successor);
    });
    return statement.id;
  }

  /**
   * Agrees to a proposal. Idempotent.
   *
   * @throws ProblemError CARD_NOT_INCLUDED, PROPOSAL_INVALID, RESHARE_NOT_FOUND, RESHARE_OVER, RESHARE_PENDING,
   *   RESHARES_TOO_MANY, GUARDIAN_OUTDATED; and if this node has not caught up.
   */
  async agree(operator: OperatorCaller, reshareId: string): Promise<void> {
    await this.readiness.ensureInformed();
    await this.#queue.run(async () => {
      const record = await this.reshares.getOpen(reshareId);
      const epochs = await this.reshares.epochs();
      const membership = await this.federation.current();
      requireAllowed(successorDecision(record.proposal.successor, membership, epochs), proposalProblem);
      await this.#requireNoConflict(record.proposal);
      requireCardsAtFloor(
        record.proposal.successor.guardians.filter(({ index }) => !hasGuardian(membership.current, index)),
      );
      await this.successors.requireKeys(record.proposal.successor);
      await this.db.write(async (tx) => {
        if (this.db.provider === 'postgresql') await this.#requireNoConflict(record.proposal);
        await this.#sign(tx, record.id, record.proposal.successor);
        await this.audit.record(tx, operator, 'reshare.agree', reshareId);
      });
    });
  }

  async #sign(tx: Tx, reshareId: StatementId, successor: ProposedSuccessor): Promise<void> {
    const signatures = await this.successors.cosign(successor);
    await this.signer.signWithin(tx, 'reshare-agreement', { reshareId, signatures });
  }

  /** A guardian never signs two reshares of one epoch that could both commit. */
  async #requireNoConflict(proposal: Parameters<typeof proposalDecision>[0]): Promise<void> {
    const { index } = this.federation.self(await this.federation.current());
    const signed = (await this.reshares.listOpen())
      .filter(({ standing }) => standing.agreeing.includes(parseGuardianIndex(index)))
      .map((record): SignedProposal => {
        const { id: reshareId, certificate, proposal: each } = record;
        return {
          reshareId,
          epoch: each.successor.epoch,
          signedAt: each.body.issuedAt,
          isAborted: certificate?.decision === 'abort',
        };
      });
    requireAllowed(proposalDecision(proposal, signed, this.clock.now()), proposalProblem);
  }
}
