import { Injectable } from '@nestjs/common';
import {
  findShortage,
  type GuardianIndex,
  ID_RANGES,
  INVENTORY_PAGE,
  type Membership,
  parseGuardianIndex,
  rangeOf,
  type Replication,
  ReplicationTally,
  type SealedConfig,
  type SummaryBody,
  type SummaryResponse,
  type VersionReports,
} from '@wardkeep/protocol/internal';
import { FederationService } from '../membership/federation.service.js';
import { type Cause, HealthClient } from './health.client.js';
import { InventoryService, type OwnVersions } from './inventory.service.js';

/** Ranges are listed in groups of about this many ids, so that memory does not grow with the number of backups. */
const GROUP_IDS = 50_000;
/** A peer may list this multiple of the expected rows, plus a margin. Beyond that its holdings count as unknown. */
const TOLERANCE = 4;
const MARGIN_PAGES = 20;

/** The peers' inventory entries for one version. */
type Listed = Map<string, { holders: GuardianIndex[]; retiredBy: GuardianIndex[] }>;
type Summaries = ReadonlyMap<GuardianIndex, SummaryResponse>;

/** The versions in force on this node that fewer than t guardians are known to hold, by manifest id. */
export type Shortages = ReadonlyMap<string, NonNullable<ReturnType<typeof findShortage>>>;

interface Census {
  readonly membership: Membership;
  /** For each peer whose holdings are known, the ranges in which they differ from this node's. */
  readonly differing: ReadonlyMap<GuardianIndex, ReadonlySet<number>>;
  /** Number of rows that a peer is expected to have. */
  readonly rows: number;
  readonly signal: AbortSignal | undefined;
}

/** Counts the healthy holders of every version. Ids are listed only for ranges whose digests differ. */
@Injectable()
export class HolderCensusService {
  constructor(
    private readonly federation: FederationService,
    private readonly client: HealthClient,
    private readonly inventory: InventoryService,
  ) {}

  /** Digests this node's versions and fetches every peer's summary. `statements` is this node's statement root. */
  async collect({ id: configId, epoch }: SealedConfig, statements: SummaryBody['statements'], signal?: AbortSignal) {
    const versions = await this.inventory.digestVersions(epoch);
    const roots = { statements, versions: versions.digests.root() };
    const summaries = new Map<GuardianIndex, SummaryResponse>();
    const unknown = new Map<GuardianIndex, Cause>();
    const peers = await this.client.listPeers();
    const outcomes = await Promise.all(
      peers.map(async (peer) => [peer, await this.client.request(peer, 'healthSummary', roots, signal)] as const),
    );
    for (const [peer, { response, cause }] of outcomes) {
      // A summary for another epoch says nothing about the current shares.
      if (response?.configId === configId) summaries.set(peer, response);
      else unknown.set(peer, cause ?? 'refused');
    }
    return { versions, summaries, unknown };
  }

  /**
   * @param unknown - Peers without a summary. A peer that fails during the listing is added.
   * @param visit - Sees every version, and sees it again if a peer fails.
   */
  async count(
    membership: Membership,
    own: OwnVersions,
    summaries: Summaries,
    unknown: Map<GuardianIndex, Cause>,
    signal?: AbortSignal,
    visit?: (reports: VersionReports) => void,
  ): Promise<{ replication: Replication; shortages: Shortages }> {
    const rows = Math.max(own.rows, majorityCountOf(summaries, membership));
    const self = parseGuardianIndex(this.federation.self(membership).index);
    for (;;) {
      const known = [...summaries].filter(([peer]) => !unknown.has(peer));
      const differing = new Map(
        known.map(([peer, { versions }]) => [peer, new Set(own.digests.differingFrom(versions))]),
      );
      const silent = [...unknown.keys()];
      const tally = new ReplicationTally(membership.size, [self, ...differing.keys()], silent);
      const shortages = new Map<string, 'lost' | 'uncertain'>();
      const failure = await this.#countGroups({ membership, differing, rows, signal }, self, (reports) => {
        tally.add(reports);
        visit?.(reports);
        const shortage = reports.isLiveHere ? findShortage(membership.size, reports, silent) : null;
        if (shortage !== null) shortages.set(reports.manifestId, shortage);
      });
      if (failure === null) return { replication: tally.result(), shortages };
      unknown.set(...failure);
    }
  }

  /** @returns The first peer that failed; the tally is incomplete then. */
  async #countGroups(
    census: Census,
    self: GuardianIndex,
    visit: (reports: VersionReports) => void,
  ): Promise<[GuardianIndex, Cause] | null> {
    const { membership, differing } = census;
    for (const group of groupsOf(census)) {
      const listed: Listed = new Map();
      const outcomes = [...differing].map(async ([peer, ranges]) => {
        const wanted = [...ranges].filter((range) => group.has(range));
        return [peer, await this.#list(census, peer, wanted, listed)] as const;
      });
      for (const [peer, cause] of await Promise.all(outcomes)) if (cause !== null) return [peer, cause];
      await this.inventory.forEachVersion(membership.current.epoch, ({ manifest_id: manifestId, holding }) => {
        const range = rangeOf(manifestId);
        if (!group.has(range)) return;
        const { holders = [], retiredBy = [] } = listed.get(manifestId) ?? {};
        listed.delete(manifestId);
        if (holding === 'retired') retiredBy.push(self);
        if (holding === 'intact')
          holders.push(self, ...[...differing].flatMap(([peer, ranges]) => (ranges.has(range) ? [] : peer)));
        visit({ manifestId, isLiveHere: holding === 'intact' || holding === 'lacking', holders, retiredBy });
      });
      for (const [manifestId, reports] of listed) visit({ manifestId, isLiveHere: false, ...reports });
    }
    return null;
  }

  async #list({ rows, signal }: Census, peer: GuardianIndex, ranges: number[], listed: Listed): Promise<Cause | null> {
    if (ranges.length === 0) return null;
    const wanted = new Set(ranges);
    let capacity = GROUP_IDS * TOLERANCE;
    let after = '';
    for (let pages = (rows * TOLERANCE) / INVENTORY_PAGE + MARGIN_PAGES; pages > 0 && capacity > 0; pages--) {
      const { response, cause } = await this.client.request(peer, 'healthVersions', { ranges, after }, signal);
      if (response === null) return cause;
      for (const [ids, role] of [
        [response.intact, 'holders'],
        [response.retired, 'retiredBy'],
      ] as const) {
        capacity -= ids.length;
        for (const id of ids) {
          if (!wanted.has(rangeOf(id))) return 'invalid';
          const reports = listed.get(id) ?? { holders: [], retiredBy: [] };
          if (!reports[role].includes(peer)) reports[role].push(peer);
          listed.set(id, reports);
        }
      }
      if (response.next === null) return null;
      after = response.next;
    }
    return 'invalid';
  }
}

/** The t-th highest count of intact versions among the peers, which fewer than t peers cannot inflate. */
function majorityCountOf(summaries: Summaries, { size }: Membership): number {
  const counts = [...summaries.values()].map(({ versions }) =>
    (versions ?? []).reduce((sum, { count }) => sum + count, 0),
  );
  return size.highestWithRecoverQuorum(counts) ?? 0;
}

/** Divides all ranges into groups. Ranges without a difference need no listing, and all go into the first. */
function groupsOf({ differing, rows }: Census): Set<number>[] {
  const perGroup = Math.max(1, Math.floor((GROUP_IDS * ID_RANGES) / Math.max(rows, 1)));
  const groups = [new Set<number>()];
  let listed = 0;
  for (let range = 0; range < ID_RANGES; range++) {
    const differs = [...differing.values()].some((ranges) => ranges.has(range));
    (groups[differs ? Math.floor(listed++ / perGroup) : 0] ??= new Set()).add(range);
  }
  return groups;
}
