import { Inject, Injectable } from '@nestjs/common';
import {
  type CardBundle,
  cosignConfig,
  type FederationProposal,
  FOUNDING_EPOCH,
  type HomeChoice,
  isSameHome,
  proposeConfig,
  type ProposedConfig,
  type UrlAnnouncement,
} from '@wardkeep/protocol/internal';
import { AuditRepository } from '../../../platform/audit/audit.repository.js';
import { Clock } from '../../../platform/clock/clock.js';
import { Database } from '../../../platform/database/index.js';
import type { OperatorCaller } from '../../../platform/http/index.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import { fromInput } from '../../../platform/problem/index.js';
import { AnnouncementRepository } from '../../membership/announcement.repository.js';
import { OwnCardService } from '../../membership/own-card.service.js';
import { FoundingHomeRepository } from '../app-home/founding-home.repository.js';
import { HomeCheckService } from '../app-home/home-check.service.js';
import { ceremonyProblem } from './ceremony-problems.js';
import { ConfigRepository, type StoredConfig } from '../../membership/config.repository.js';
import { CeremonyService } from './ceremony.service.js';
import { PreflightService } from './preflight.service.js';

/**
 * Operator actions in the founding ceremony. A node has at most one signed founding config at a time. If an abandoned
 * config is completed anyway, no fork results, because a federation's id is that of its founding config.
 */
@Injectable()
export class FoundingService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly keystore: Keystore,
    private readonly own: OwnCardService,
    private readonly configs: ConfigRepository,
    private readonly announcements: AnnouncementRepository,
    private readonly ceremony: CeremonyService,
    private readonly preflight: PreflightService,
    private readonly homes: FoundingHomeRepository,
    private readonly homeCheck: HomeCheckService,
    private readonly audit: AuditRepository,
    @Inject(LOG) private readonly log: Log,
  ) {}

  /**
   * Proposes and signs a founding config.
   *
   * @param bundles - Cards of all guardians in index order. This node's card is prepended if it is missing.
   * @throws ProblemError ALREADY_SEALED, ALREADY_SIGNED, GUARDIAN_OUTDATED, HOME_HOST_REFUSED, HOME_NOT_APP, or a
   *   validation error's code.
   */
  async propose(
    operator: OperatorCaller,
    proposal: Omit<FederationProposal, 'cards' | 'issuedAt'>,
    bundles: readonly CardBundle[],
    home: HomeChoice | null,
  ): Promise<StoredConfig> {
    const isIncluded = bundles.some(({ card }) => card.body.signer.key === this.own.key);
    const members = isIncluded ? bundles : [await this.own.bundle(), ...bundles];
    await this.#requireNoneSigned();
    const cards = members.map(({ card }) => card);
    const issuedAt = this.clock.now();
    const key = this.keystore.signingKey(FOUNDING_EPOCH);
    const config = await fromInput(() => proposeConfig({ ...proposal, cards, issuedAt }, key));
    const announced = members.map(({ announcement }) => announcement);
    await this.preflight.requireFloor(config, announced);
    await this.#checkHome(home, config, announced);
    await this.#keepSigned(operator, 'federation.propose', config, announced, home);
    this.ceremony.changed();
    return this.ceremony.get(config.id);
  }

  /**
   * Runs the preflight and signs a config whose fingerprint the operators have compared out of band. Idempotent.
   *
   * @param home - As the operator saw it. The node signs it once the config is sealed.
   * @throws ProblemError PROPOSAL_NOT_FOUND, ALREADY_SEALED, ALREADY_SIGNED, CARD_REPLACED, GUARDIAN_OUTDATED,
   *   PREFLIGHT_FAILED with `failures`, HOME_HOST_REFUSED, HOME_NOT_APP.
   */
  async sign(operator: OperatorCaller, configId: string, home: HomeChoice | null): Promise<StoredConfig> {
    const stored = await this.ceremony.get(configId);
    if (stored.status === 'signed' || stored.status === 'sealed') return stored;
    await this.#requireNoneSigned();
    if (!isSameHome(home, await this.homes.find(configId)))
      throw ceremonyProblem(
        'PROPOSAL_NOT_FOUND',
        'no config with this id and home: pass the home that the proposal shows',
      );
    const own = stored.config.guardians.find(({ signingKey }) => signingKey === this.own.key);
    if (own?.card.text !== this.own.card.text) {
      throw ceremonyProblem(
        'CARD_REPLACED',
        'config contains an outdated card of this node: propose a config with the current card',
      );
    }
    const failures = await this.preflight.run(stored.config, home);
    if (failures.length > 0) throw ceremonyProblem('PREFLIGHT_FAILED', failures[0]?.detail, { failures });
    await this.preflight.requireFloor(stored.config);
    const keys = stored.config.guardians.map(({ signingKey }) => signingKey);
    await this.#checkHome(home, stored.config, await this.announcements.findAll(keys));
    await this.ceremony.requireKeys(stored.config);
    // More signatures may have arrived during the preflight.
    const { config } = await this.ceremony.get(configId);
    const signed = cosignConfig(config, this.keystore.signingKey(FOUNDING_EPOCH));
    await this.#keepSigned(operator, 'federation.sign', signed, [], home);
    await this.ceremony.merge(signed);
    this.ceremony.changed();
    return this.ceremony.get(configId);
  }

  /**
   * Abandons a config, so that another one can be signed.
   *
   * @throws ProblemError PROPOSAL_NOT_FOUND, ALREADY_SEALED.
   */
  async abandon(operator: OperatorCaller, configId: string): Promise<StoredConfig> {
    await this.ceremony.get(configId);
    await this.db.write(async (tx) => {
      if (await this.configs.markRefused(tx, configId)) {
        await this.audit.record(tx, operator, 'federation.abandon', configId);
      }
    });
    const after = await this.ceremony.get(configId);
    if (after.status === 'sealed') throw ceremonyProblem('ALREADY_SEALED', 'a sealed federation cannot be abandoned');
    return after;
  }

  async #checkHome(
    home: HomeChoice | null,
    config: ProposedConfig,
    announced: readonly UrlAnnouncement[],
  ): Promise<void> {
    if (home === null) return;
    const founders = config.guardians.map(({ name, signingKey }) => ({
      name,
      urls: announced.flatMap(({ body }) => (body.signer.key === signingKey ? body.urls : [])),
    }));
    await this.homeCheck.ensure(home.url, founders, config.policies);
  }

  async #keepSigned(
    operator: OperatorCaller,
    action: string,
    signed: ProposedConfig,
    announcements: readonly UrlAnnouncement[],
    home: HomeChoice | null,
  ): Promise<void> {
    await this.db.write(async (tx) => {
      await this.configs.insert(tx, signed, this.clock.now());
      for (const announcement of announcements) await this.announcements.save(tx, announcement);
      if (!(await this.configs.markSigned(tx, signed, this.clock.now()))) throw alreadySigned();
      await this.homes.agree(tx, signed.id, home);
      await this.audit.record(tx, operator, action, signed.id);
    });
    this.log.info({ configId: signed.id }, 'founding config signed');
  }

  async #requireNoneSigned(): Promise<void> {
    const own = (await this.configs.list()).find(({ status }) => status === 'signed' || status === 'sealed');
    if (own === undefined) return;
    const extras = { configId: own.config.id };
    if (own.status === 'sealed') throw ceremonyProblem('ALREADY_SEALED', 'this node is part of a federation', extras);
    throw alreadySigned(extras);
  }
}

function alreadySigned(extras: Readonly<Record<string, unknown>> = {}): Error {
  const advice = 'this node has signed a config: abandon it before signing another';
  return ceremonyProblem('ALREADY_SIGNED', advice, extras);
}
