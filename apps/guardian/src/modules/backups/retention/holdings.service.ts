import { Inject, Injectable } from '@nestjs/common';
import {
  type GuardianIndex,
  HOLDINGS_AT_ONCE,
  parseGuardianIndex,
  type SealedConfig,
} from '@wardkeep/protocol/internal';
import { ZodError } from 'zod';
import { Database, together } from '../../../platform/database/index.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import { FederationService } from '../../membership/federation.service.js';
import { PeerClient } from '../../peers/peer.client.js';
import { isPeerFailure } from '../../peers/transport.js';
import { StoredVersionRepository } from '../storage/stored-version.repository.js';

/** Manifest ids. */
export type Held = Readonly<Record<'committed' | 'intact' | 'dropped', string[]>>;

type HeldByGuardian = ReadonlyMap<GuardianIndex, Held>;

/** The time before which t counted copies hold everything that was saved; null if no t copies combine. */
type CopiesDate = () => Promise<number | null>;

/** What a node is about to do with some versions. */
interface Mark {
  readonly as: 'committed' | 'dropped';
  readonly manifestIds: readonly string[];
  readonly until: number;
}

/** Longer than any request that commits or drops. */
const MARK_MS = 60_000;

/** Finds out which guardians, and which of their copies, hold some versions. */
@Injectable()
export class HoldingsService {
  #copiesDate: CopiesDate | null = null;
  readonly #marks = new Set<Mark>();

  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly peers: PeerClient,
    private readonly versions: StoredVersionRepository,
    @Inject(LOG) private readonly log: Log,
  ) {}

  /** Copies are share files, which a higher module knows. */
  dateCopiesWith(source: CopiesDate): void {
    this.#copiesDate = source;
  }

  async findCopiedBefore(): Promise<number | null> {
    return this.#copiesDate?.() ?? null;
  }

  async listOwn(manifestIds: readonly string[]): Promise<Held> {
    const { epoch } = (await this.federation.current()).current;
    const marks = [...this.#marks].filter(({ until }) => performance.now() < until);
    const withMarked = (as: Mark['as'], stored: readonly string[]): string[] =>
      manifestIds.filter(
        (id) => stored.includes(id) || marks.some((mark) => mark.as === as && mark.manifestIds.includes(id)),
      );
    const [{ committed, intact }, dropped] = await together([
      this.versions.listHeld(this.db, manifestIds, epoch),
      this.versions.listAbandoned(this.db, manifestIds),
    ]);
    return { committed: withMarked('committed', committed), intact, dropped: withMarked('dropped', dropped) };
  }

  /**
   * Reports versions as committed or dropped before they are. A node marks first and then asks its peers, so of a commit and a drop
   * that overlap, at least one hears of the other and gives way.
   *
   * @returns A function that ends the mark.
   */
  mark(as: Mark['as'], manifestIds: readonly string[]): () => void {
    const now = performance.now();
    for (const old of this.#marks) if (old.until <= now) this.#marks.delete(old);
    const mark = { as, manifestIds, until: now + MARK_MS };
    this.#marks.add(mark);
    return () => this.#marks.delete(mark);
  }

  /** Guardians that give no valid response are left out. */
  askAll(manifestIds: readonly string[], config: SealedConfig, signal?: AbortSignal): Promise<HeldByGuardian> {
    const indexes = config.guardians.map(({ index }) => index);
    return this.ask(indexes, manifestIds, config, { signal });
  }

  /** As {@link askAll}, for some guardians. */
  async ask(
    indexes: readonly number[],
    manifestIds: readonly string[],
    config: SealedConfig,
    options: { readonly signal?: AbortSignal | undefined; readonly timeoutMs?: number } = {},
  ): Promise<HeldByGuardian> {
    const own = this.federation.findSelf(config)?.index;
    const holdings = new Map<GuardianIndex, Held>();
    const requests = indexes.map(async (index) => {
      const held: Held = { committed: [], intact: [], dropped: [] };
      try {
        for (let from = 0; from < manifestIds.length; from += HOLDINGS_AT_ONCE) {
          const some = manifestIds.slice(from, from + HOLDINGS_AT_ONCE);
          const {
            committed,
            intact,
            dropped = [],
          } = await (index === own
            ? this.listOwn(some)
            : this.peers.call(index, 'holdings', { manifestIds: some }, options));
          held.committed.push(...committed);
          held.intact.push(...intact);
          held.dropped.push(...dropped);
        }
        holdings.set(parseGuardianIndex(index), held);
      } catch (error) {
        if (!isPeerFailure(error) && !(error instanceof ZodError)) throw error;
        this.log.debug({ err: error, peer: index }, 'guardian did not report its holdings');
      }
    });
    await Promise.all(requests);
    return holdings;
  }
}
