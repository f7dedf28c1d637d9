import { Injectable, type OnModuleInit } from '@nestjs/common';
import {
  type ConditionId,
  isErasureWaitingFor,
  isReshareWaitingFor,
  isWindingDownAsked,
  listUnsignedTerms,
} from '@wardkeep/operator';
import type { Membership } from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { ErasureService } from '../claims/retention/erasure.service.js';
import { HomeVoteService } from '../federation/app-home/home-vote.service.js';
import { TermsService } from '../federation/terms.service.js';
import { WindingDownService } from '../federation/winding-down/winding-down.service.js';
import { ConfigRepository } from '../membership/config.repository.js';
import { FederationService } from '../membership/federation.service.js';
import { NodeTaskRegistry } from '../notifications/tasks/node-task-registry.js';
import type { NodeTask } from '../notifications/tasks/task-notices.js';
import { HealthService } from '../repair/health.service.js';
import { ReshareViewService } from '../reshare/reshare-view.service.js';
import { InvitationService } from '../reshare/transition/invitation.service.js';
import { AllowanceService } from './allowance.service.js';
import { CHORES } from './conditions/chores.js';
import { ConditionStateRepository } from './conditions/condition-state.repository.js';

/** Finds what waits for this guardian outside cases, for the messages to its operators. */
@Injectable()
export class NodeTasksService implements OnModuleInit {
  constructor(
    private readonly clock: Clock,
    private readonly registry: NodeTaskRegistry,
    private readonly federation: FederationService,
    private readonly configs: ConfigRepository,
    private readonly invitations: InvitationService,
    private readonly reshares: ReshareViewService,
    private readonly terms: TermsService,
    private readonly homes: HomeVoteService,
    private readonly winding: WindingDownService,
    private readonly conditions: ConditionStateRepository,
    private readonly health: HealthService,
    private readonly erasures: ErasureService,
    private readonly allowances: AllowanceService,
  ) {}

  onModuleInit(): void {
    this.registry.register(() => this.#list());
  }

  async #list(): Promise<NodeTask[]> {
    const membership = await this.federation.find();
    if (membership === null) return this.#listInvitations();
    const self = this.federation.findSelf(membership.current);
    if (self === null) return [];
    return [
      ...(await this.#listDecisions(membership, self.index)),
      ...(await this.#listErasures(self.index)),
      ...(await this.#listChores()),
    ];
  }

  async #listInvitations(): Promise<NodeTask[]> {
    const stored = await this.configs.list();
    if (stored.some(({ status }) => status === 'signed')) return [];
    const keys: string[] = stored.filter(({ status }) => status === 'proposed').map(({ config }) => config.id);
    const invitation = await this.invitations.view();
    if (invitation?.isAccepted === false && this.clock.now() < invitation.deadline) keys.push(invitation.reshareId);
    return keys.map((key) => ({ kind: 'joining', key }));
  }

  async #listDecisions(membership: Membership, self: number): Promise<NodeTask[]> {
    const tasks: NodeTask[] = [];
    for (const reshare of await this.reshares.listDecisions()) {
      if (!isReshareWaitingFor(reshare, self)) continue;
      const step = reshare.dispute === null ? reshare.stage : 'disputed';
      tasks.push({ kind: step === 'proposed' ? 'reshare' : 'reshare-question', key: `${reshare.reshareId}/${step}` });
    }
    for (const { number } of listUnsignedTerms(await this.terms.list(), self))
      tasks.push({ kind: 'terms', key: String(number) });
    const { task, proposals } = await this.homes.show();
    if (task === 'name') tasks.push({ kind: 'no-home', key: '' });
    for (const { url, isSigned } of task === 'sign' ? proposals : [])
      if (!isSigned) tasks.push({ kind: 'home-proposal', key: url });
    if (isWindingDownAsked(await this.winding.describe(membership))) tasks.push({ kind: 'winding-down', key: '' });
    return tasks;
  }

  async #listErasures(self: number): Promise<NodeTask[]> {
    const asked = (await this.erasures.list({})).filter((item) => isErasureWaitingFor(item, self));
    return [
      ...asked.map(({ backupId }) => ({ kind: 'erasure' as const, key: backupId })),
      ...(await this.allowances.listFull()).map(({ ownerKey }) => ({ kind: 'allowance' as const, key: ownerKey })),
    ];
  }

  async #listChores(): Promise<NodeTask[]> {
    const states = await this.conditions.find();
    const isRaised = (id: ConditionId): boolean => states[id]?.isRaised === true && states[id].goneAt === null;
    const keys: string[] = CHORES.filter(isRaised);
    if (isRaised('under-replicated-backups')) {
      const { stage, automaticAt } = (await this.health.show()).repair;
      if (stage === 'failed' || (stage === 'proposed' && automaticAt === null)) keys.push('repair');
    }
    return keys.map((key) => ({ kind: 'health', key }));
  }
}
