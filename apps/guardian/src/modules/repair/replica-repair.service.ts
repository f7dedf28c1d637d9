import { Inject, Injectable } from '@nestjs/common';
import { findEpochPart, findManifest, type VerifiedManifest } from '@wardkeep/protocol/internal';
import { Database } from '../../platform/database/index.js';
import { LOG, type Log } from '../../platform/logging/logger.js';
import { BackupRepository } from '../backups/storage/backup.repository.js';
import type { Damage } from '../backups/storage/damage-mark.service.js';
import { EpochPartRepository } from '../backups/storage/epoch-part.repository.js';
import { PayloadRepository } from '../backups/storage/payload.repository.js';
import { StoredVersionRepository } from '../backups/storage/stored-version.repository.js';
import { FederationService } from '../membership/federation.service.js';
import { SourceClient } from '../records/source.client.js';
import { PayloadClient } from '../reshare/dealing/payload.client.js';
import { HealthClient } from './health.client.js';

/**
 * Replaces damaged replicated data with a peer's copy, verified against a signature or digest. Nothing is written for
 * an item that was erased meanwhile. Shares are not replicated: only a refresh restores them.
 */
@Injectable()
export class ReplicaRepairService {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly client: HealthClient,
    private readonly sources: SourceClient,
    private readonly payloadSources: PayloadClient,
    private readonly backups: BackupRepository,
    private readonly versions: StoredVersionRepository,
    private readonly epochParts: EpochPartRepository,
    private readonly payloads: PayloadRepository,
    @Inject(LOG) private readonly log: Log,
  ) {}

  async repairVersion(manifestId: string, damage: readonly Damage[]): Promise<void> {
    if (damage.some((each) => each !== 'payload' && each !== 'shares')) await this.#fetchTexts(manifestId);
    const manifest = await this.#findManifest(manifestId);
    if (manifest === null || !damage.some((each) => each === 'payload' || each === 'unreadable')) return;
    const { current } = await this.federation.current();
    const payload = await this.payloadSources.download(await this.client.listPeers(), manifest, current);
    if (payload === 'lost' || payload === 'later') return;
    await this.db.write(async (tx) => {
      if ((await this.versions.find(tx, manifestId))?.status === 'committed')
        await this.payloads.replace(tx, manifestId, payload);
    });
    this.log.info({ manifestId }, 'payload was restored from a peer');
  }

  async #findManifest(manifestId: string): Promise<VerifiedManifest | null> {
    const row = await this.versions.find(this.db, manifestId);
    return row === null ? null : findManifest(row.manifest, manifestId, await this.federation.current());
  }

  /** Asks every peer, because each may have other pieces intact. */
  async #fetchTexts(manifestId: string): Promise<void> {
    const membership = await this.federation.current();
    for (const peer of await this.client.listPeers()) {
      const response = await this.sources.post(peer, 'backupCopies', { manifestIds: [manifestId] });
      const [copy] = response?.copies ?? [];
      if (copy === undefined) continue;
      const manifest = (await this.#findManifest(manifestId)) ?? findManifest(copy.manifest, manifestId, membership);
      if (manifest === null) continue;
      const own = new Map((await this.epochParts.listAll(this.db, manifestId)).map((row) => [row.epoch, row.text]));
      const parts = membership.chain.flatMap(({ config: { epoch, id } }) => {
        const isWanted = own.has(epoch) || epoch === membership.current.epoch;
        if (!isWanted || findEpochPart(own.get(epoch) ?? '', manifest, epoch, membership) !== null) return [];
        return (
          findEpochPart(copy.epochParts.find((text) => text.includes(id)) ?? '', manifest, epoch, membership) ?? []
        );
      });
      await this.db.write(async (tx) => {
        if ((await this.versions.find(tx, manifestId))?.status !== 'committed') return;
        await this.backups.amend(tx, manifestId, { manifest: manifest.text });
        for (const { id, epoch, configId, text } of parts) {
          const row = { manifest_id: manifestId, epoch, epoch_part_id: id, config_id: configId, text };
          await this.epochParts.prepare(tx, row);
        }
      });
    }
  }
}
