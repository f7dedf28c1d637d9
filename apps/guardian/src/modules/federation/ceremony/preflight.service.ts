import { Inject, Injectable } from '@nestjs/common';
import { lruCache } from '@wardkeep/crypto/internal';
import {
  CEREMONY_API,
  findPreflightFailures,
  type Guardian,
  type HomeChoice,
  isBelowFloor,
  LIMITS,
  NODE_API,
  type PeerProbeResult,
  type PreflightFailure,
  type PreflightReport,
  type PreflightResponse,
  type ProposedConfig,
  PROTOCOL_VERSION,
  type UrlAnnouncement,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import { AnnouncementRepository } from '../../membership/announcement.repository.js';
import { HelloClient, HelloError } from '../../peers/hello.client.js';
import { NodeClient } from '../../peers/node.client.js';
import { isPeerFailure, PeerRejectedError } from '../../peers/transport.js';
import { OwnCardService } from '../../membership/own-card.service.js';
import { FoundingHomeRepository } from '../app-home/founding-home.repository.js';
import { proposalOf } from './ceremony.service.js';
import { requireCardsAtFloor } from '../../peers/version-floor.service.js';

const HELLO_TIMEOUT_MS = 5000;
/** Long, because the other node probes all of its own peers before it responds. */
const REPORT_TIMEOUT_MS = 15_000;
/** All guardians sign at about the same time and each asks all others. Without a cache, that makes n³ probes. */
const SUCCESS_TTL_MS = 60_000;
const FAILURE_TTL_MS = 2000;
const MAX_MEASURED = 8;

type Measured = {
  readonly at: number;
  freshMs: number;
  /** A running round is shared whatever its age. Another would slow a busy peer further, and replace its result. */
  isRunning: boolean;
  readonly reached: Promise<PeerProbeResult[]>;
};

/** Checks connectivity, clocks and the app's home between every pair of guardians in a proposed config. */
@Injectable()
export class PreflightService {
  readonly #measured = lruCache<string, Measured>(MAX_MEASURED);

  constructor(
    private readonly own: OwnCardService,
    private readonly hello: HelloClient,
    private readonly nodes: NodeClient,
    private readonly announcements: AnnouncementRepository,
    private readonly clock: Clock,
    @Inject(LOG) private readonly log: Log,
    private readonly homes: FoundingHomeRepository,
  ) {}

  /** @returns Every failure that prevents signing the config with this home. */
  async run(config: ProposedConfig, home: HomeChoice | null): Promise<readonly PreflightFailure[]> {
    const reports = await Promise.all(
      config.guardians.map(async (guardian): Promise<readonly [number, PreflightReport | null]> => {
        const isSelf = guardian.signingKey === this.own.key;
        return [guardian.index, isSelf ? await this.report(config) : await this.#ask(config, guardian)];
      }),
    );
    const responded = reports.filter((entry): entry is readonly [number, PreflightReport] => entry[1] !== null);
    return findPreflightFailures(config, new Map(responded), home ?? undefined);
  }

  /**
   * A node keeps its first card through upgrades, so a founder whose card is below the floor is asked what it runs now.
   *
   * @param announced - Announcements that are not stored yet.
   * @throws ProblemError GUARDIAN_OUTDATED.
   */
  async requireFloor({ guardians }: ProposedConfig, announced: readonly UrlAnnouncement[] = []): Promise<void> {
    const behind: Guardian[] = [];
    for (const guardian of guardians) {
      const { signingKey, card } = guardian;
      if (signingKey === this.own.key || !isBelowFloor(card.body.softwareVersion)) continue;
      const announcement =
        announced.find(({ body }) => body.signer.key === signingKey) ?? (await this.announcements.find(signingKey));
      const version = await this.#askVersion(announcement?.body.urls ?? []);
      if (isBelowFloor(version ?? card.body.softwareVersion)) behind.push(guardian);
    }
    requireCardsAtFloor(behind);
  }

  /** @returns The result of probing all other guardians of the config from this node. */
  async report(config: ProposedConfig): Promise<PreflightResponse> {
    const now = this.clock.now();
    let measured = this.#measured.get(config.id);
    if (measured === undefined || (!measured.isRunning && Math.abs(now - measured.at) > measured.freshMs)) {
      measured = { at: now, freshMs: FAILURE_TTL_MS, isRunning: true, reached: this.#reachAll(config) };
      this.#measured.set(config.id, measured);
    }
    let found: PeerProbeResult[];
    try {
      found = await measured.reached;
    } finally {
      measured.isRunning = false;
    }
    if (found.every(({ ok, clockDifferenceMs }) => ok && isClose(clockDifferenceMs))) measured.freshMs = SUCCESS_TTL_MS;
    const reached = found.map(({ index, ok, code, clockDifferenceMs }) => ({
      index,
      ok,
      ...(code === undefined ? {} : { code }),
      ...(clockDifferenceMs === undefined ? {} : { clockDifferenceMs }),
    }));
    const home = await this.homes.find(config.id);
    return { time: this.clock.now(), protocolVersion: PROTOCOL_VERSION, reached, ...(home && { home }) };
  }

  #reachAll(config: ProposedConfig): Promise<PeerProbeResult[]> {
    const others = config.guardians.filter(({ signingKey }) => signingKey !== this.own.key);
    return Promise.all(
      others.map(async (guardian): Promise<PeerProbeResult> => {
        try {
          const { clockDifferenceMs } = await this.hello.probe([guardian.signingKey], HELLO_TIMEOUT_MS);
          return { index: guardian.index, ok: true, clockDifferenceMs };
        } catch (error) {
          if (!(error instanceof HelloError)) throw error;
          return { index: guardian.index, ok: false, code: error.code };
        }
      }),
    );
  }

  async #askVersion(urls: readonly string[]): Promise<string | null> {
    try {
      const { body } = await this.nodes.call(urls, NODE_API.hello.path, { method: 'GET', timeoutMs: HELLO_TIMEOUT_MS });
      return NODE_API.hello.response.safeParse(body).data?.softwareVersion ?? null;
    } catch (error) {
      if (!isPeerFailure(error)) throw error;
      this.log.info({ urls, err: error }, 'founder did not report its version');
      return null;
    }
  }

  async #ask(config: ProposedConfig, guardian: Guardian): Promise<PreflightReport | null> {
    const urls = (await this.announcements.find(guardian.signingKey))?.body.urls ?? [];
    const options = { timeoutMs: REPORT_TIMEOUT_MS };
    const ask = () => this.nodes.request(urls, CEREMONY_API.preflight, { configId: config.id }, options);
    try {
      return await ask().catch(async (error: unknown) => {
        if (!(error instanceof PeerRejectedError) || error.code !== 'PROPOSAL_NOT_FOUND') throw error;
        const proposal = await proposalOf(config, this.announcements, this.homes);
        await this.nodes.request(urls, CEREMONY_API.proposal, proposal, options);
        return ask();
      });
    } catch (error) {
      this.log.info({ guardian: guardian.index, err: error }, 'preflight request failed');
      return null;
    }
  }
}

function isClose(differenceMs: number | undefined): boolean {
  return differenceMs !== undefined && Math.abs(differenceMs) <= LIMITS.clockSkewSeconds * 1000;
}
