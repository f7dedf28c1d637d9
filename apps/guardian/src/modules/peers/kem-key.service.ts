import { Inject, Injectable } from '@nestjs/common';
import {
  byKemDigest,
  findKemDigest,
  getKemKeys,
  type Guardian,
  kemDigestsOf,
  type KemKeys,
  type Membership,
  type ProposedConfig,
  PUBLIC_API,
  type SealedConfig,
  suiteOf,
  type UrlAnnouncement,
  withKemKeys,
} from '@wardkeep/protocol/internal';
import { Database } from '../../platform/database/index.js';
import { LOG, type Log } from '../../platform/logging/logger.js';
import { defineProblems, fromInput } from '../../platform/problem/index.js';
import { AnnouncementRepository } from '../membership/announcement.repository.js';
import { FederationService } from '../membership/federation.service.js';
import { KemKeyRepository } from '../membership/kem-key.repository.js';
import { NodeClient } from './node.client.js';
import { isPeerFailure } from './transport.js';

const kemProblem = defineProblems({
  /** No reachable node supplied the X-Wing keys that a guardian's card names. */
  KEM_KEYS_MISSING: 503,
});

type Config = Pick<ProposedConfig, 'guardians'>;

/**
 * Supplies the keys to which this node seals for other guardians. A node fetches a config's X-Wing keys before it signs
 * that config, so that no guardian can withhold its own later.
 */
@Injectable()
export class KemKeyService {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly announcements: AnnouncementRepository,
    private readonly stored: KemKeyRepository,
    private readonly nodes: NodeClient,
    @Inject(LOG) private readonly log: Log,
  ) {}

  /**
   * @param announced - Addresses that are not stored yet.
   * @returns Every guardian's X-Wing keys by index; none in suite 1.
   * @throws ProblemError KEM_KEYS_MISSING, CARD_INVALID.
   */
  async get(config: Config, announced: readonly UrlAnnouncement[] = []): Promise<ReadonlyMap<number, KemKeys>> {
    if (suiteOf(config) === 'wardkeep-1') return new Map();
    const known = await this.collect(config, announced);
    const names = config.guardians.filter(({ card }) => !known.has(findKemDigest(card) ?? '')).map(({ name }) => name);
    if (names.length > 0)
      throw kemProblem(
        'KEM_KEYS_MISSING',
        `the keys of ${names.join(', ')} cannot be fetched: check that each node is running`,
      );
    return fromInput(() => new Map(config.guardians.map(({ index, card }) => [index, getKemKeys(card, known)])));
  }

  /** The current config, ready for sealing to each of its guardians. */
  async configForSealing(membership: Membership): Promise<SealedConfig> {
    return withKemKeys(membership, [...(await this.get(membership.current)).values()]).current;
  }

  /** The key for a response to an authenticated guardian: X-Wing unless the config of its card has suite 1. */
  async recipientKeyOf(guardian: Guardian): Promise<string> {
    const { configsInUse } = await this.federation.current();
    const config = configsInUse.find(({ guardians }) => guardians.some(({ card }) => card.id === guardian.card.id));
    if (config !== undefined && suiteOf(config) === 'wardkeep-1') return guardian.sealingKey;
    return (await this.get({ guardians: [guardian] })).get(guardian.index)?.sealing ?? guardian.sealingKey;
  }

  /** Fetches and stores the missing keys from any node, since their digests authenticate them. Returns all that it has. */
  async collect(config: Config, announced: readonly UrlAnnouncement[] = []): Promise<ReadonlyMap<string, KemKeys>> {
    const digests = kemDigestsOf(config);
    const known = await this.stored.list(digests);
    const missing = digests.filter((digest) => !known.has(digest));
    if (missing.length === 0) return known;
    const done = new AbortController();
    const asking = (await this.#listNodes(config, announced)).map(async (urls) => {
      for (const [digest, keys] of byKemDigest(await this.#ask(urls, missing, done.signal)))
        if (missing.includes(digest)) known.set(digest, keys);
      if (missing.every((digest) => known.has(digest))) done.abort();
    });
    await Promise.all(asking);
    await this.db.write(async (tx) => {
      for (const keys of missing.flatMap((digest) => known.get(digest) ?? [])) await this.stored.save(tx, keys);
    });
    return known;
  }

  async #listNodes({ guardians }: Config, announced: readonly UrlAnnouncement[]): Promise<(readonly string[])[]> {
    const membership = await this.federation.find();
    const all = [
      ...announced,
      ...(await this.announcements.findAll(guardians.map(({ signingKey }) => signingKey))),
      ...(membership === null ? [] : await this.announcements.listCurrent(membership)),
    ];
    return [...new Map(all.map(({ body: { urls } }) => [urls.join(' '), urls])).values()];
  }

  async #ask(urls: readonly string[], digests: readonly string[], done: AbortSignal): Promise<KemKeys[]> {
    try {
      // A derived signal, because dozens of listeners on one trigger Node's leak warning.
      const signal = AbortSignal.any([done]);
      return (await this.nodes.request(urls, PUBLIC_API.kemKeys, { digests }, { signal })).keys;
    } catch (error) {
      if (done.aborted) return [];
      if (!isPeerFailure(error)) throw error;
      this.log.info({ urls, err: error }, 'node supplied no X-Wing keys');
      return [];
    }
  }
}
