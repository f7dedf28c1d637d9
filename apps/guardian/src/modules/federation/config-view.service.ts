import { Injectable } from '@nestjs/common';
import type { ConfigHistoryResponse, ConfigView, ProposalView } from '@wardkeep/operator';
import {
  cardVersionOf,
  enforcedPolicies,
  findKemDigest,
  fingerprintOf,
  type Guardian,
  type Membership,
  type ProposedConfig,
  signersOfConfig,
  suiteOf,
  type UrlAnnouncement,
} from '@wardkeep/protocol/internal';
import { AnnouncementRepository } from '../membership/announcement.repository.js';
import { ConfigRepository, type StoredConfig } from '../membership/config.repository.js';
import { FederationService } from '../membership/federation.service.js';
import { OwnCardService } from '../membership/own-card.service.js';
import { FoundingHomeRepository } from './app-home/founding-home.repository.js';
import { PreflightService } from './ceremony/preflight.service.js';

/** Unauthenticated clients can send proposals, so only this many get a preflight. */
const MAX_PREFLIGHTS = 4;

/** Builds the admin views of configs: founding proposals and the config chain. */
@Injectable()
export class ConfigViewService {
  constructor(
    private readonly federation: FederationService,
    private readonly own: OwnCardService,
    private readonly configs: ConfigRepository,
    private readonly preflight: PreflightService,
    private readonly announcements: AnnouncementRepository,
    private readonly homes: FoundingHomeRepository,
  ) {}

  /** @returns Every config of the chain, newest first. */
  async history(): Promise<ConfigHistoryResponse> {
    const membership = await this.federation.find();
    const chain = membership?.chain.map(({ config }) => config).toReversed() ?? [];
    const sealedAt = await this.configs.sealingTimes();
    const configs = chain.map(async (config) => ({
      ...(await this.view(config, membership)),
      sealedAt: sealedAt.get(config.id) ?? null,
      text: config.statement.text,
    }));
    const instances = membership?.instances.map(({ index, key }) => ({ index, signingKey: key })) ?? [];
    return { configs: await Promise.all(configs), instances };
  }

  /** Lists all configs of the ceremony, including conflicting ones. Only unsealed ones get a preflight. */
  async listProposals(withPreflight: boolean): Promise<ProposalView[]> {
    const stored = await this.configs.list();
    const tried = stored.filter(({ status }) => status === 'signed' || status === 'proposed').slice(-MAX_PREFLIGHTS);
    return Promise.all(stored.map((each) => this.viewProposal(each, withPreflight && tried.includes(each))));
  }

  async viewProposal(stored: StoredConfig, withPreflight = false): Promise<ProposalView> {
    const home = await this.homes.find(stored.config.id);
    const failures = withPreflight ? await this.preflight.run(stored.config, home) : null;
    const { config, status, proposedAt, signedAt, sealedAt } = stored;
    const signedBy = signersOfConfig(config);
    return {
      ...(await this.view(config)),
      status,
      home,
      proposedBy: config.statement.body.signer.index,
      proposedAt,
      signedAt,
      sealedAt,
      signedBy,
      missing: config.guardians.map(({ index }) => index).filter((index) => !signedBy.includes(index)),
      preflight: failures === null ? null : { passed: failures.length === 0, failures },
    };
  }

  async view(config: ProposedConfig, membership: Membership | null = null): Promise<ConfigView> {
    const announced = new Map<string, UrlAnnouncement | null>();
    for (const { index, signingKey } of config.guardians) {
      const keys = [signingKey, ...(membership?.keysOfMember(index) ?? [])];
      announced.set(signingKey, await this.announcements.findFirst(keys));
    }
    const self = membership === null ? null : this.federation.ownPosition(membership).index;
    const isSelf = ({ index, signingKey }: Guardian): boolean =>
      self === null ? signingKey === this.own.key : index === self;
    return viewConfig(config, isSelf, announced);
  }
}

/** @param announced - The guardians' latest URL announcements, by signing key. */
export function viewConfig(
  config: ProposedConfig,
  isSelf: (guardian: Guardian) => boolean,
  announced: ReadonlyMap<string, UrlAnnouncement | null>,
): ConfigView {
  const { id, federationId, epoch, name, size, policies } = config;
  const { recoverThreshold, approvalThreshold } = size;
  const guardians = config.guardians.map((guardian) => {
    const { index, name, signingKey, sealingKey, card } = guardian;
    const { urls = [], contact = guardian.contact } = announced.get(signingKey)?.body ?? {};
    return {
      index,
      name,
      contact,
      signingKey,
      sealingKey,
      softwareVersion: cardVersionOf(card),
      offersSuite2: findKemDigest(card) !== null,
      urls,
      self: isSelf(guardian),
    };
  });
  const fingerprint = fingerprintOf(id);
  return {
    configId: id,
    federationId,
    epoch,
    name,
    recoverThreshold,
    approvalThreshold,
    policies: enforcedPolicies(policies),
    guardians,
    suite: suiteOf(config),
    fingerprint,
  };
}
