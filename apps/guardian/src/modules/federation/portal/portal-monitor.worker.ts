import { createHash } from 'node:crypto';
import { Inject, Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import type { Rng } from '@wardkeep/crypto/internal';
import {
  type Guardian,
  type Membership,
  NODE_API,
  pageAsBuilt,
  portalDigest,
  type PortalFile,
  portalFiles,
} from '@wardkeep/protocol/internal';
import { z } from 'zod';
import { Clock } from '../../../platform/clock/clock.js';
import { RNG } from '../../../platform/clock/rng.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import { FederationService } from '../../membership/federation.service.js';
import { AnnouncementRepository } from '../../membership/announcement.repository.js';
import { PeerRepository } from '../../peers/peer.repository.js';
import { NodeClient } from '../../peers/node.client.js';
import { PeerRejectedError } from '../../peers/transport.js';
import type { RepeatingTask } from '../../../platform/tasks/repeating-task.js';
import { TaskRegistry } from '../../../platform/tasks/task-registry.js';
import { PortalService } from './portal.service.js';

/** Checks are staggered and start late, so that a node catches up with its peers first. */
const STAGGER_MS = 60_000;
const EVERY_MS = 3_600_000;
/** The assets of a portal that has matched are spread over this many checks. All of them would double an idle node's work. */
const ROUNDS = 12;

const Listed = z.object({ files: portalFiles });

/**
 * Downloads the other guardians' portals and warns when one differs from this node's: that guardian runs another
 * version, or serves a tampered page. A node that serves different content to peers and to users is not detected; the
 * defence against that is a local copy of the portal.
 */
@Injectable()
export class PortalMonitorWorker implements OnApplicationBootstrap {
  #tasks: RepeatingTask[] = [];
  #watched: readonly Guardian[] = [];

  constructor(
    private readonly federation: FederationService,
    private readonly announcements: AnnouncementRepository,
    private readonly nodes: NodeClient,
    private readonly portal: PortalService,
    private readonly peers: PeerRepository,
    private readonly clock: Clock,
    @Inject(RNG) private readonly rng: Rng,
    @Inject(LOG) private readonly log: Log,
    private readonly taskRegistry: TaskRegistry,
  ) {}

  onApplicationBootstrap(): void {
    this.federation.onChanged((membership) => this.#follow(membership));
  }

  /**
   * Checks one guardian's portal, and stores and returns its digest: null if the guardian serves no portal.
   *
   * @param round - Selects the assets to download, if the portal matched last time. Without it, all are downloaded.
   */
  async check({ index, name }: Guardian, signal?: AbortSignal, round?: number): Promise<string | null> {
    const keys = (await this.federation.current()).keysOfMember(index);
    const urls = (await this.announcements.findFirst(keys))?.body.urls ?? [];
    const own = await this.portal.find();
    const listed = await this.#list(urls, signal);
    const digest = listed === null ? null : portalDigest(listed);
    const hasMatched = (await this.peers.list()).some(
      (row) => row.guardian_index === index && row.portal_digest === digest,
    );
    const isDue = (path: string, at: number): boolean =>
      round === undefined || !hasMatched || path.endsWith('.html') || at % ROUNDS === round % ROUNDS;
    // The files are downloaded only if their list matches this node's.
    const served =
      listed !== null && digest === own?.digest ? await this.#serve(urls, own.files, isDue, signal) : digest;
    await this.peers.save(index, { portal_digest: served, portal_checked_at: this.clock.now() });
    if (own !== null && served !== null && served !== own.digest) {
      this.log.warn({ peer: index, name, own: own.digest, served }, 'another guardian serves a different portal');
    }
    return served;
  }

  #follow(membership: Membership): void {
    const { guardians } = membership.current;
    const { index: own } = this.federation.ownPosition(membership);
    // Each node starts with the next index, so that they do not all check the same guardian at once.
    const others = [...guardians.filter(({ index }) => index > own), ...guardians.filter(({ index }) => index < own)];
    if (others.length === this.#watched.length && others.every((each, at) => each === this.#watched[at])) return;
    const former = this.#tasks;
    this.#watched = others;
    this.#tasks = others.map((guardian, position) => {
      let [round = 0] = this.rng.bytes(1);
      const task = this.taskRegistry.create({
        work: async (signal) => {
          await this.check(guardian, signal, round);
          round += 1;
        },
        everyMs: EVERY_MS,
        chance: () => (this.rng.bytes(1)[0] ?? 0) / 256,
        onFailure: (error) =>
          this.log.debug({ peer: guardian.index, err: error }, 'cannot check the portal of another guardian'),
      });
      task.poke(STAGGER_MS * (position + 1));
      return task;
    });
    Promise.all(former.map((task) => task.stop())).catch((error: unknown) =>
      this.log.error({ err: error }, 'cannot stop the portal checks of former guardians'),
    );
  }

  async #list(urls: readonly string[], signal: AbortSignal | undefined): Promise<PortalFile[] | null> {
    try {
      const { body } = await this.nodes.call(urls, NODE_API.portal.path, { method: 'GET', signal });
      return Listed.parse(body).files;
    } catch (error) {
      if (error instanceof PeerRejectedError && error.code === 'PORTAL_NOT_SERVED') return null;
      throw error;
    }
  }

  /** Downloads the files that are due, and returns the portal's digest with their actual content. */
  async #serve(
    urls: readonly string[],
    files: readonly PortalFile[],
    isDue: (path: string, at: number) => boolean,
    signal: AbortSignal | undefined,
  ): Promise<string> {
    const found: PortalFile[] = [];
    for (const [at, { path, sha256 }] of files.entries()) {
      if (!isDue(path, at)) {
        found.push({ path, sha256 });
        continue;
      }
      const content = await this.nodes.download(urls, `/${path}`, signal);
      if (content === null) continue;
      const built = path.endsWith('.html') ? pageAsBuilt(Buffer.from(content).toString('utf8')) : content;
      found.push({ path, sha256: createHash('sha256').update(built).digest('hex') });
    }
    return found.length === 0 ? '' : portalDigest(found);
  }
}
