import { Inject, Injectable } from '@nestjs/common';
import { evidenceDigest } from '@wardkeep/protocol/internal';
import { Database } from '../../platform/database/index.js';
import { LOG, type Log } from '../../platform/logging/logger.js';
import { BackupRepository } from '../backups/storage/backup.repository.js';
import type { Damage, MarkKind } from '../backups/storage/damage-mark.service.js';
import { PolicyIntegrityService } from '../backups/policies/policy-integrity.service.js';
import { StoredVersionRepository } from '../backups/storage/stored-version.repository.js';
import { VersionIntegrityService } from '../backups/storage/version-integrity.service.js';
import { FederationService } from '../membership/federation.service.js';
import { EvidenceRepository } from '../claims/evidence/evidence.repository.js';

/** The damage found in one item, and the number of bytes read. An item that was erased has no damage. */
interface Finding {
  readonly damage: readonly Damage[];
  readonly bytes: number;
}

/** Splits the id of an evidence file. */
export function evidenceKeyOf(id: string): [claimId: string, digest: string] {
  const [claimId = '', digest = ''] = id.split('/');
  return [claimId, digest];
}

/** Lists and verifies the two kinds of items that a scrub covers. */
@Injectable()
export class DamageCheckService {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly backups: BackupRepository,
    private readonly versions: StoredVersionRepository,
    private readonly checks: VersionIntegrityService,
    private readonly policies: PolicyIntegrityService,
    private readonly evidence: EvidenceRepository,
    @Inject(LOG) private readonly log: Log,
  ) {}

  /** Whether this node is a current guardian and is not waiting for its shares from a reshare. */
  async isPossible(): Promise<boolean> {
    const membership = await this.federation.find();
    return membership !== null && this.federation.findSelf(membership.current) !== null && !this.federation.lacksParts;
  }

  async isResharing(): Promise<boolean> {
    return (await this.federation.current()).agreed !== null;
  }

  async count(): Promise<number> {
    return (await this.backups.countCommitted(this.db)) + (await this.evidence.countStored(this.db));
  }

  async page(kind: MarkKind, after: string, limit: number): Promise<string[]> {
    if (kind === 'version') return this.versions.pageIds(this.db, ['committed'], after, limit);
    const rows = await this.evidence.pageStored(this.db, evidenceKeyOf(after), limit);
    return rows.map((row) => `${row.claim_id}/${row.digest}`);
  }

  /** An unreadable row is reported as damage, so that it does not block the remaining items. */
  async check(kind: MarkKind, id: string): Promise<Finding> {
    const membership = await this.federation.current();
    const { index } = this.federation.self(membership);
    try {
      if (kind === 'evidence') return await this.#checkEvidence(id);
      const checked = await this.checks.check(id, membership, index);
      if (checked?.status !== 'committed') return { damage: [], bytes: 0 };
      return { damage: [...checked.damage, ...(await this.policies.check(id))], bytes: checked.bytes };
    } catch (error) {
      this.log.error({ err: error, kind, id }, 'failed to read stored data');
      return { damage: ['unreadable'], bytes: 0 };
    }
  }

  async #checkEvidence(id: string): Promise<Finding> {
    const [claimId, digest] = evidenceKeyOf(id);
    const content = (await this.evidence.find(this.db, claimId, digest))?.content ?? null;
    const isIntact = content === null || evidenceDigest(content) === digest;
    return { damage: isIntact ? [] : ['content'], bytes: content?.length ?? 0 };
  }
}
