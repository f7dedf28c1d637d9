import { Inject, Injectable } from '@nestjs/common';
import type { Rng } from '@wardkeep/crypto/internal';
import {
  backupIdField,
  type Body,
  type Membership,
  proveHeld,
  statementIdField,
  wipeParts,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { RNG } from '../../../platform/clock/rng.js';
import { Database } from '../../../platform/database/index.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { FederationService } from '../../membership/federation.service.js';
import { BackupPartRepository } from '../storage/backup-part.repository.js';
import type { BackupRow } from '../storage/backup.repository.js';
import { DamageMarkService } from '../storage/damage-mark.service.js';
import { decryptParts } from '../storage/parts-at-rest.js';
import { type CheckedVersion, VersionIntegrityService } from '../storage/version-integrity.service.js';

type Held = Body<'health'>['backups'][number];

/** A larger payload is hashed at most once in {@link REHASH_MS}, because owners and claimants can ask at any time. */
const LARGE_BYTES = 256 * 1024;
const REHASH_MS = 10 * 60_000;

interface ProvenVersion {
  readonly held: Held;
  /** The manifest and epoch part, if intact. */
  readonly statements: readonly string[];
}

/** Verifies a version for its owner's check-up, and proves the shares only if the whole copy is intact. */
@Injectable()
export class HoldingProofService {
  #hashed = { since: 0, ids: new Set<string>() };

  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    @Inject(RNG) private readonly rng: Rng,
    private readonly keystore: Keystore,
    private readonly federation: FederationService,
    private readonly checks: VersionIntegrityService,
    private readonly parts: BackupPartRepository,
    private readonly marks: DamageMarkService,
  ) {}

  /** Damaged shares are reported as not held; a damaged payload as held without proofs, which clients flag. */
  async prove(row: BackupRow, nonce: string, membership: Membership): Promise<ProvenVersion> {
    const { damage, manifest, epochPart } = await this.check(row, membership);
    const manifestId = statementIdField.parse(row.manifest_id);
    const { federationId, current } = membership;
    const { index } = this.federation.self(membership);
    const rows = damage.length === 0 ? await this.parts.list(this.db, manifestId, current.epoch) : [];
    const paths = rows.flatMap(({ path, epoch, sealed }) => {
      if (epochPart === null) return [];
      const shares = decryptParts(this.keystore, epoch, manifestId, path, sealed);
      const proof = proveHeld({ federationId, nonce, manifestId, path, index }, shares, epochPart, this.rng);
      wipeParts(shares);
      return [proof];
    });
    const held: Held = {
      backupId: backupIdField.parse(row.backup_id),
      backupVersion: row.backup_version,
      manifestId,
      status: row.status === 'committed' || row.status === 'quarantined' ? row.status : 'staged',
      held: damage.every((each) => each === 'payload'),
      paths,
    };
    return { held, statements: [manifest?.text ?? [], epochPart?.text ?? []].flat() };
  }

  /** Verifies a version, and marks it for repair if it is damaged. */
  async check({ manifest_id: id, stored_bytes: bytes }: BackupRow, membership: Membership): Promise<CheckedVersion> {
    const now = this.clock.now();
    if (Math.abs(now - this.#hashed.since) >= REHASH_MS) this.#hashed = { since: now, ids: new Set() };
    const skipPayload = this.#hashed.ids.has(id) && !(await this.marks.has('version', id));
    const checked = await this.checks.check(id, membership, null, { skipPayload });
    if (checked === null) throw new Error('version row disappeared while it was checked');
    if (checked.damage.length === 0 && bytes > LARGE_BYTES) this.#hashed.ids.add(id);
    if (checked.damage.length > 0 && checked.status === 'committed' && !this.federation.lacksParts)
      await this.marks.mark('version', id, checked.damage);
    return checked;
  }
}
