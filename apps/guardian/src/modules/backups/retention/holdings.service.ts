import { Inject, Injectable } from '@nestjs/common';
import {
  type GuardianIndex,
  type Holdings,
  HOLDINGS_AT_ONCE,
  parseGuardianIndex,
  type SealedConfig,
} from '@wardkeep/protocol/internal';
import { ZodError } from 'zod';
import { Database } from '../../../platform/database/index.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import { FederationService } from '../../membership/federation.service.js';
import { PeerClient } from '../../peers/peer.client.js';
import { isPeerFailure } from '../../peers/transport.js';
import { StoredVersionRepository } from '../storage/stored-version.repository.js';

/** Manifest ids. */
export type Held = Readonly<Record<'committed' | 'intact', string[]>>;

/** The time before which t counted copies hold everything that was saved; null if no t copies combine. */
type CopiesDate = () => Promise<number | null>;

/** Finds out which guardians, and which of their copies, hold some versions. */
@Injectable()
export class HoldingsService {
  #copiesDate: CopiesDate | null = null;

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
    return this.versions.listHeld(this.db, manifestIds, epoch);
  }

  /** Guardians that give no valid response are left out. */
  async askAll(manifestIds: readonly string[], config: SealedConfig, signal?: AbortSignal): Promise<Holdings> {
    const own = this.federation.findSelf(config)?.index;
    const holdings = new Map<GuardianIndex, Held>();
    const requests = config.guardians.map(async ({ index }) => {
      const held: Held = { committed: [], intact: [] };
      try {
        for (let from = 0; from < manifestIds.length; from += HOLDINGS_AT_ONCE) {
          const some = manifestIds.slice(from, from + HOLDINGS_AT_ONCE);
          const { committed, intact } = await (index === own
            ? this.listOwn(some)
            : this.peers.call(index, 'holdings', { manifestIds: some }, { signal }));
          held.committed.push(...committed);
          held.intact.push(...intact);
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
