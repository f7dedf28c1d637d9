import { Inject, Injectable } from '@nestjs/common';
import { CryptoError, lruCache } from '@wardkeep/crypto/internal';
import {
  type Batch,
  type BatchRecord,
  committedPartId,
  type Dealer,
  type HeldParts,
  isProtocolError,
  type KnownBackup,
  mapYielding,
  type Parcel,
  parseEnvelopeOf,
  type Path,
  ProtocolError,
  requireParcel,
  type ReshareRecord,
  type SealedConfig,
  type SealingKeyText,
  type StatementId,
  verifyEpochPart,
  verifyManifest,
  wipeParts,
} from '@wardkeep/protocol/internal';
import { Database } from '../../../platform/database/index.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import { Pacer } from '../../../platform/tasks/pacer.js';
import { BackupPartRepository } from '../../backups/storage/backup-part.repository.js';
import type { LookupRow } from '../../backups/storage/backup-rows.js';
import { BackupRepository } from '../../backups/storage/backup.repository.js';
import { EpochPartRepository } from '../../backups/storage/epoch-part.repository.js';
import { decryptParts, findLookup } from '../../backups/storage/parts-at-rest.js';
import { KemKeyService } from '../../peers/kem-key.service.js';
import { StatementRepository } from '../../statements/statement.repository.js';

/** Enough for the batches being dealt and those selected but not yet prepared. */
const MAX_CACHED = 4;

type Known = ReadonlyMap<StatementId, KnownBackup>;

/**
 * Loads a batch's backups and this guardian's shares of them. Stored data is verified again, because other guardians
 * rely on it. Batches are cached, because each is read for dealing, for checking and for preparing.
 */
@Injectable()
export class BatchReaderService {
  /** Keyed by the identity of a batch's id list, which is stable for the lifetime of its record. */
  readonly #cache = lruCache<readonly StatementId[], Known>(MAX_CACHED);

  constructor(
    private readonly db: Database,
    private readonly keystore: Keystore,
    private readonly backups: BackupRepository,
    private readonly epochParts: EpochPartRepository,
    private readonly parts: BackupPartRepository,
    private readonly statements: StatementRepository,
    @Inject(LOG) private readonly log: Log,
    private readonly kemKeys: KemKeyService,
  ) {}

  /** @returns The backups that this node has intact, with their commitments in the old epoch, by manifest. */
  async find(record: ReshareRecord, manifestIds: readonly StatementId[]): Promise<Known> {
    const cached = this.#cache.get(manifestIds);
    if (cached !== undefined) return cached;
    const known = await this.#read(record, manifestIds);
    // An incomplete batch is not cached, because the missing backups may still arrive.
    if (known.size < manifestIds.length) return known;
    this.#cache.set(manifestIds, known);
    return known;
  }

  async #read({ membership }: ReshareRecord, manifestIds: readonly StatementId[]): Promise<Known> {
    const pacer = new Pacer();
    const { federationId, epoch } = membership.current;
    const parts = await this.epochParts.list(this.db, manifestIds, epoch);
    const texts = new Map(parts.map((part) => [part.manifest_id, part.text]));
    const rows = await this.backups.listSealed(this.db, manifestIds);
    const stored = await this.statements.list(this.db, { manifest_id: manifestIds }, 'commit');
    const commits = new Map(stored.map((commit) => [commit.manifest_id, commit.text]));
    const found = await mapYielding(
      rows,
      () => pacer.giveWay(),
      (row) => {
        const text = texts.get(row.manifest_id);
        if (text === undefined) return [];
        try {
          const manifest = verifyManifest(row.manifest, { federationId });
          const epochPart = verifyEpochPart(text, manifest, membership);
          // A stored version can be committed with another part of its owner's, against which honest dealings fail.
          const commit = epochPart.statement === null ? undefined : commits.get(manifest.id);
          if (commit !== undefined && committedPartId(parseEnvelopeOf(commit, 'commit').body) !== epochPart.id)
            throw new ProtocolError('WRONG_SUBJECT', 'epoch part is not the one that the commit names');
          return [[manifest.id, { manifest, epochPart }] as const];
        } catch (error) {
          this.#logDamage(row.manifest_id, error);
          return [];
        }
      },
    );
    return new Map(found.flat());
  }

  /** @returns A batch as it is dealt and checked; null while some of its backups are not known. */
  async batchOf(
    { id: reshareId }: ReshareRecord,
    { number, manifestIds }: BatchRecord,
    successor: SealedConfig,
    known: Known,
  ): Promise<Batch | null> {
    const backups = manifestIds.flatMap((id) => known.get(id) ?? []);
    if (backups.length < manifestIds.length) return null;
    const kemKeys = await this.kemKeys.get(successor);
    const keys = successor.guardians.map(
      ({ index, card }) => [index, (kemKeys.get(index)?.reshare ?? card.body.reshareKey) as SealingKeyText] as const,
    );
    const pacer = new Pacer();
    return { reshareId, number, successor, reshareKeys: new Map(keys), backups, pause: () => pacer.giveWay() };
  }

  /** Evicts one batch from the cache. */
  release(manifestIds: readonly StatementId[]): void {
    this.#cache.delete(manifestIds);
  }

  forget(): void {
    this.#cache.clear();
  }

  /** Runs `work` with the dealing seed and shares of this guardian, `index`, and wipes both afterwards. */
  async asDealer<T>(
    record: ReshareRecord,
    backups: readonly KnownBackup[],
    index: number,
    work: (dealer: Dealer) => Promise<T>,
  ): Promise<T> {
    const held = await this.#held(record, backups, index);
    const seed = this.keystore.dealingSeed(record.membership.current.epoch, record.id);
    try {
      return await work({ index, seed, held });
    } finally {
      seed.wipe();
      for (const { paths } of held.values()) for (const parts of paths.values()) wipeParts(parts);
    }
  }

  /** @returns This guardian's intact shares in the old epoch, by manifest. */
  async #held(
    { membership }: ReshareRecord,
    backups: readonly KnownBackup[],
    index: number,
  ): Promise<ReadonlyMap<StatementId, Parcel>> {
    const pacer = new Pacer();
    const ids = backups.map(({ manifest }) => manifest.id);
    const rows = new Map((await this.backups.listSealed(this.db, ids)).map((row) => [row.manifest_id, row]));
    const held = new Map<StatementId, Parcel>();
    for (const known of backups) {
      await pacer.giveWay();
      const row = rows.get(known.manifest.id);
      const parcel = row === undefined ? null : await this.#findParcel(known, row, membership.current.epoch, index);
      if (parcel !== null) held.set(known.manifest.id, parcel);
    }
    return held;
  }

  /** Verifies the shares first: dealing a wrong one would make the dealing of the whole batch invalid. */
  async #findParcel(
    { manifest, epochPart }: KnownBackup,
    row: LookupRow,
    epoch: number,
    index: number,
  ): Promise<Parcel | null> {
    const paths = new Map<Path, HeldParts>();
    try {
      for (const path of epochPart.paths.keys()) {
        const stored = await this.parts.find(this.db, manifest.id, path, epoch);
        if (stored !== null) paths.set(path, decryptParts(this.keystore, epoch, manifest.id, path, stored.sealed));
      }
      if (paths.size === 0) return null;
      const lookup = findLookup(this.keystore, row);
      if (lookup === null) throw new CryptoError('AEAD_FAILED', 'stored lookup id does not decrypt');
      const parcel = { ...lookup, paths };
      requireParcel(parcel, manifest, epochPart.paths, index);
      return parcel;
    } catch (error) {
      for (const parts of paths.values()) wipeParts(parts);
      this.#logDamage(manifest.id, error);
      return null;
    }
  }

  /** Rethrows any error that is not a failed verification. */
  #logDamage(manifestId: string, error: unknown): void {
    if (!isProtocolError(error) && !(error instanceof CryptoError)) throw error;
    this.log.warn({ manifestId, err: error }, 'stored backup is damaged: this guardian cannot deal it');
  }
}
