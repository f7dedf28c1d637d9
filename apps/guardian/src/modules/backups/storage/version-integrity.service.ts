import { Injectable } from '@nestjs/common';
import { CryptoError } from '@wardkeep/crypto/internal';
import {
  type HeldParts,
  type Inspection,
  inspectVersion,
  type Membership,
  type Parcel,
  type Path,
  PATHS,
  wipeParts,
} from '@wardkeep/protocol/internal';
import { Database, together } from '../../../platform/database/index.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { EpochPartRepository } from './epoch-part.repository.js';
import { decryptLookup, decryptParts } from './parts-at-rest.js';
import { PayloadRepository } from './payload.repository.js';
import { type StoredRow, StoredVersionRepository } from './stored-version.repository.js';

export interface CheckedVersion extends Inspection {
  readonly status: StoredRow['status'];
  /** Payload bytes that were read. */
  readonly bytes: number;
}

/** Reads one version from the database and verifies it. Used by scrub, check-up and restore. */
@Injectable()
export class VersionIntegrityService {
  constructor(
    private readonly db: Database,
    private readonly keystore: Keystore,
    private readonly versions: StoredVersionRepository,
    private readonly epochParts: EpochPartRepository,
    private readonly payloads: PayloadRepository,
  ) {}

  /**
   * @param index - This guardian's index. Null skips the commitments and earlier epochs, for a caller that proves the
   *   shares instead.
   * @returns Null if this node has no such version.
   */
  async check(
    manifestId: string,
    membership: Membership,
    index: number | null,
    { skipPayload = false } = {},
  ): Promise<CheckedVersion | null> {
    const { epoch } = membership.current;
    const [row, others, payload] = await together([
      this.versions.findInEpoch(this.db, manifestId, epoch),
      index === null || membership.chain.length === 1 ? [] : this.epochParts.listAll(this.db, manifestId),
      skipPayload ? null : this.payloads.find(this.db, manifestId),
    ]);
    if (row === null) return null;
    const epochParts = new Map(others.map((part) => [part.epoch, part.text])).set(epoch, row.text ?? '');
    const content = skipPayload ? {} : { payload };
    const parcel = this.#openParcel(row, epoch);
    try {
      const stored = { manifestId, manifest: row.manifest, epochParts, parcel, ...content };
      return { ...inspectVersion(stored, membership, index), status: row.status, bytes: content.payload?.length ?? 0 };
    } finally {
      for (const held of parcel?.paths.values() ?? []) wipeParts(held);
    }
  }

  /** @returns Null if the shares or the lookup id do not decrypt, or the lookup tag is wrong. */
  #openParcel(row: StoredRow, epoch: number): Parcel | null {
    const { keystore } = this;
    const { manifest_id: id } = row;
    const sealed = PATHS.flatMap((path) => (row[path] === null ? [] : { path, sealed: row[path] }));
    if (sealed.length === 0 || !keystore.opensEpoch(row.lookup_epoch)) return null;
    const paths = new Map<Path, HeldParts>();
    try {
      const lookup = decryptLookup(keystore, row.lookup_epoch, id, row.lookup_sealed);
      if (Buffer.compare(keystore.lookupHmac(lookup.lookupId), row.lookup_tag) !== 0) return null;
      for (const part of sealed) paths.set(part.path, decryptParts(keystore, epoch, id, part.path, part.sealed));
      return { ...lookup, paths };
    } catch (error) {
      for (const held of paths.values()) wipeParts(held);
      if (error instanceof CryptoError) return null;
      throw error;
    }
  }
}
