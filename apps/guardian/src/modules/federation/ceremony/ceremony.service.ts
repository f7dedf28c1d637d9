import { Inject, Injectable } from '@nestjs/common';
import {
  type HomeChoice,
  mergeConfigSignatures,
  parseEnvelopeOf,
  type ProposedConfig,
  signersOfConfig,
  type UrlAnnouncement,
  verifyFoundingConfig,
  verifyUrlAnnouncement,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database } from '../../../platform/database/index.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import { fromInput } from '../../../platform/problem/index.js';
import { AnnouncementRepository } from '../../membership/announcement.repository.js';
import { OwnCardService } from '../../membership/own-card.service.js';
import { verifyProposedConfigCached } from '../../membership/memoized-verifiers.js';
import { ConfigRepository, type StoredConfig } from '../../membership/config.repository.js';
import { KemKeyService } from '../../peers/kem-key.service.js';
import { StatementService } from '../../statements/statement.service.js';
import { FederationService } from '../../membership/federation.service.js';
import { FoundingHomeRepository } from '../app-home/founding-home.repository.js';
import { ceremonyProblem } from './ceremony-problems.js';

/** A merge is a compare-and-swap that can lose a race with a concurrent request. */
const MERGE_ATTEMPTS = 8;

/**
 * Collects the configs and signatures that nodes exchange to found a federation (docs/protocol/membership.md). Every
 * step is stored, so the ceremony survives restarts.
 */
@Injectable()
export class CeremonyService {
  readonly #listeners: (() => void)[] = [];

  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly own: OwnCardService,
    private readonly configs: ConfigRepository,
    private readonly announcements: AnnouncementRepository,
    private readonly intake: StatementService,
    private readonly federation: FederationService,
    @Inject(LOG) private readonly log: Log,
    private readonly kemKeys: KemKeyService,
    private readonly homes: FoundingHomeRepository,
  ) {}

  onChanged(listener: () => void): void {
    this.#listeners.push(listener);
  }

  /** Signals that this node has something new to send to the other nodes. */
  changed(): void {
    for (const listener of this.#listeners) listener();
  }

  /**
   * Accepts a config that another node proposes, with the URL announcements of all its guardians and the app's home.
   *
   * @returns The config with all signatures known here.
   * @throws ProblemError ALREADY_SEALED, CARD_NOT_INCLUDED, ANNOUNCEMENT_MISSING, or a verification error's code.
   */
  async receive(text: string, announced: readonly string[], home: HomeChoice | null): Promise<ProposedConfig> {
    const config = await fromInput(() => verifyProposedConfigCached(text));
    if (!config.guardians.some(({ signingKey }) => signingKey === this.own.key)) {
      throw ceremonyProblem('CARD_NOT_INCLUDED', 'the card of this node is not in the config');
    }
    const announcements = await fromInput(() => announced.map(readAnnouncement));
    for (const { index, signingKey } of config.guardians) {
      if (announcements.some(({ body }) => body.signer.key === signingKey)) continue;
      throw ceremonyProblem('ANNOUNCEMENT_MISSING', `guardian ${index} has announced no url`);
    }
    if ((await this.configs.find(config.id)) === null) await this.#store(config, announcements, home);
    return this.merge(config);
  }

  /**
   * Merges the signatures from another copy of a known config, and seals the federation once all are present.
   *
   * @returns The config with all signatures known here.
   * @throws ProblemError PROPOSAL_NOT_FOUND.
   */
  async merge(other: ProposedConfig): Promise<ProposedConfig> {
    for (let attempt = 0; attempt < MERGE_ATTEMPTS; attempt += 1) {
      const { config } = await this.get(other.id);
      const merged = mergeConfigSignatures(config, other);
      const isSame = merged.statement.text === config.statement.text;
      if (!isSame && !(await this.configs.replaceSignatures(config, merged))) continue;
      const isComplete = signersOfConfig(merged).length === merged.guardians.length;
      if (isComplete && (await this.#seal(merged))) this.changed();
      return merged;
    }
    throw new Error('too many concurrent updates while merging config signatures');
  }

  /** @throws ProblemError PROPOSAL_NOT_FOUND. */
  async get(configId: string): Promise<StoredConfig> {
    const stored = await this.configs.find(configId);
    if (stored === null) throw ceremonyProblem('PROPOSAL_NOT_FOUND', 'no config with this id');
    return stored;
  }

  /** Fetches the guardians' X-Wing keys, which this node must hold before it signs their config. */
  async requireKeys(config: ProposedConfig): Promise<void> {
    await this.kemKeys.get(config);
  }

  /** Makes this node a guardian of a fully signed config, atomically. Returns false if one is already sealed. */
  async #seal(proposed: ProposedConfig): Promise<boolean> {
    const config = verifyFoundingConfig(proposed.statement.text);
    const isNew = await this.db.write(async (tx) => {
      if (!(await this.configs.markSealed(tx, config, this.clock.now()))) return false;
      await this.intake.take(tx, { statement: config.statement, origin: 'self' });
      return true;
    });
    if (!isNew) return false;
    this.log.info({ federationId: config.federationId, guardians: config.guardians.length }, 'federation sealed');
    await this.federation.refresh();
    // The proposer signed without contacting anyone.
    await this.kemKeys.collect(config);
    return true;
  }

  async #store(
    config: ProposedConfig,
    announcements: readonly UrlAnnouncement[],
    home: HomeChoice | null,
  ): Promise<void> {
    const others = await this.configs.list();
    if (others.some(({ status }) => status === 'sealed')) {
      throw ceremonyProblem('ALREADY_SEALED', 'this node is part of a sealed federation');
    }
    const members = keysOf([config]);
    await this.db.write(async (tx) => {
      const evicted = await this.configs.insert(tx, config, this.clock.now());
      const gone = new Set(evicted.map(({ id }) => id));
      for (const id of gone) await this.homes.remove(tx, id);
      await this.homes.insert(tx, config.id, home);
      const kept = others.flatMap((other) => (gone.has(other.config.id) ? [] : [other.config]));
      const needed = keysOf([config, ...kept]).add(this.own.key);
      await this.announcements.remove(
        tx,
        [...keysOf(evicted)].filter((key) => !needed.has(key)),
      );
      for (const announcement of announcements) {
        if (members.has(announcement.body.signer.key)) await this.announcements.save(tx, announcement);
      }
    });
    this.log.info({ configId: config.id, federation: config.name }, 'federation proposed');
  }
}

function keysOf(configs: readonly ProposedConfig[]): Set<string> {
  return new Set(configs.flatMap(({ guardians }) => guardians.map(({ signingKey }) => signingKey)));
}

function readAnnouncement(text: string): UrlAnnouncement {
  return verifyUrlAnnouncement(text, parseEnvelopeOf(text, 'url-announcement').body.signer.key);
}

/** Builds the body of `POST /ceremony/v1/proposal`, which invites another node into a ceremony. */
export async function proposalOf(
  config: ProposedConfig,
  announcements: AnnouncementRepository,
  homes: FoundingHomeRepository,
) {
  const home = await homes.find(config.id);
  const known = await announcements.findAll(config.guardians.map(({ signingKey }) => signingKey));
  return { config: config.statement.text, announcements: known.map(({ text }) => text), ...(home && { home }) };
}
