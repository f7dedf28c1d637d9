import { Inject, Injectable } from '@nestjs/common';
import { concatBytes, CryptoError, decodeBase64url } from '@wardkeep/crypto';
import {
  backupCopiesAnswer,
  evidenceDigest,
  findEpochPart,
  findManifest,
  LIMITS,
  payloadPieceAnswer,
  type SoundManifest,
} from '@wardkeep/protocol';
import { Database } from '../../platform/database/database.js';
import { LOG, type Log } from '../../platform/logging/logger.js';
import { PAYLOAD_PIECE } from '../enrolment/backup-copies.js';
import { BackupRepository } from '../enrolment/backup.repository.js';
import type { Damage } from '../enrolment/damage-marks.js';
import { EpochPartRepository } from '../enrolment/epoch-part.repository.js';
import { PayloadRepository } from '../enrolment/payload.repository.js';
import { StoredVersionRepository } from '../enrolment/stored-version.repository.js';
import { FederationService } from '../federation-core/federation.service.js';
import { EvidenceRepository } from '../recovery/standing/evidence.repository.js';
import { BackupSources } from '../reshare/backup-sources.js';
import { evidenceKeyOf } from './damage-checks.js';
import { HealthClient } from './health-client.js';

/**
 * Replaces damaged data that all guardians store alike with a peer's copy. Every copy is verified against a signature or digest first, and
 * nothing is written for an item that was erased meanwhile. Shares are not among it: only a refresh restores those.
 */
@Injectable()
export class ReplicaFetcher {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly client: HealthClient,
    private readonly sources: BackupSources,
    private readonly backups: BackupRepository,
    private readonly versions: StoredVersionRepository,
    private readonly epochParts: EpochPartRepository,
    private readonly payloads: PayloadRepository,
    private readonly evidence: EvidenceRepository,
    @Inject(LOG) private readonly log: Log,
  ) {}

  async repairVersion(manifestId: string, damage: readonly Damage[]): Promise<void> {
    if (damage.some((each) => each !== 'payload' && each !== 'shares')) await this.#fetchTexts(manifestId);
    const manifest = await this.#findManifest(manifestId);
    if (manifest === null || !damage.some((each) => each === 'payload' || each === 'unreadable')) return;
    const supplied = await this.sources.payload(await this.client.listPeers(), manifest);
    if (supplied === null) return;
    await this.db.write(async (tx) => {
      if ((await this.versions.find(tx, manifestId))?.status === 'committed')
        await this.payloads.replace(tx, manifestId, supplied.payload);
    });
    this.log.info({ manifestId, peer: supplied.index }, 'payload was restored from a peer');
  }

  async repairEvidence(id: string): Promise<void> {
    const [claimId, digest] = evidenceKeyOf(id);
    for (const peer of await this.client.listPeers()) {
      const content = await this.#fetchEvidence(peer, claimId, digest);
      if (content === null) continue;
      await this.db.write((tx) => this.evidence.replace(tx, claimId, digest, content));
      this.log.info({ claimId, digest, peer }, 'evidence was restored from a peer');
      return;
    }
  }

  async #findManifest(manifestId: string): Promise<SoundManifest | null> {
    const row = await this.versions.find(this.db, manifestId);
    return row === null ? null : findManifest(row.manifest, manifestId, await this.federation.current());
  }

  /** Asks every peer, because each may have other pieces intact. */
  async #fetchTexts(manifestId: string): Promise<void> {
    const membership = await this.federation.current();
    for (const peer of await this.client.listPeers()) {
      const answer = await this.sources.post(peer, 'backups', { manifestIds: [manifestId] }, backupCopiesAnswer);
      const [copy] = answer?.copies ?? [];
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

  async #fetchEvidence(peer: number, claimId: string, digest: string): Promise<Uint8Array | null> {
    const pieces: Uint8Array[] = [];
    for (let from = 0; from <= LIMITS.evidenceBytes; from += PAYLOAD_PIECE) {
      const { answer } = await this.client.ask(peer, 'evidence', { claimId, digest, from }, payloadPieceAnswer);
      if (answer === null) return null;
      const piece = decodePiece(answer.bytes);
      pieces.push(piece);
      if (piece.length !== PAYLOAD_PIECE) break;
    }
    const content = concatBytes(...pieces);
    if (evidenceDigest(content) === digest) return content;
    this.log.warn({ claimId, digest, peer }, 'evidence of a peer does not match its digest');
    return null;
  }
}

/** A malformed piece is empty, so that the digest does not match. */
function decodePiece(text: string): Uint8Array {
  try {
    return decodeBase64url(text);
  } catch (error) {
    if (error instanceof CryptoError) return new Uint8Array();
    throw error;
  }
}
