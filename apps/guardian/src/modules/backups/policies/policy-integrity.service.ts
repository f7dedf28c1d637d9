import { Injectable } from '@nestjs/common';
import { CryptoError } from '@wardkeep/crypto/internal';
import {
  areNamedParcels,
  isProtocolError,
  isSignedBy,
  type ParsedStatement,
  parseEnvelopeOf,
  type RecordEntry,
} from '@wardkeep/protocol/internal';
import { ZodError } from 'zod';
import { Database } from '../../../platform/database/index.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { BackupRepository } from '../storage/backup.repository.js';
import type { Damage } from '../storage/damage-mark.service.js';
import { parseParcels } from '../../replication/shared-statement.service.js';
import { StatementRepository } from '../../statements/statement.repository.js';
import { PlanKeyRepository, type PolicyRow } from './plan-key.repository.js';
import { PlanKeyService } from './plan-key.service.js';

type Policy = ParsedStatement<'policy'>;

/** Verifies and restores a backup's policies, their sealed plan keys, and plan keys kept from earlier epochs. */
@Injectable()
export class PolicyIntegrityService {
  constructor(
    private readonly db: Database,
    private readonly keystore: Keystore,
    private readonly statements: StatementRepository,
    private readonly backups: BackupRepository,
    private readonly planKeys: PlanKeyService,
    private readonly keyRows: PlanKeyRepository,
  ) {}

  /** @returns The damage among all policies of a version's backup. */
  async check(manifestId: string): Promise<Damage[]> {
    const damage = new Set<Damage>();
    for (const row of await this.keyRows.listPolicies(this.db, manifestId)) {
      const policy = findPolicy(row.text, row.id);
      const isCopyIntact = row.copy === null || row.copy === row.text || findPolicy(row.copy, row.id) !== null;
      if (policy === null || !isCopyIntact) damage.add('policy');
      else if (!areParcelsIntact(policy, row) || !this.#isKeyIntact(row)) damage.add('plan-key');
    }
    return [...damage].toSorted();
  }

  /** Overwrites damaged pieces with reported ones that verify. Erased data is never stored again. */
  async restore(manifestId: string, reported: readonly RecordEntry[], epoch: number): Promise<void> {
    const ids = reported.map(({ text }) => unlessDamaged(() => parseEnvelopeOf(text, 'policy'))?.id);
    for (const row of await this.keyRows.listPolicies(this.db, manifestId)) {
      const offered = reported.filter((_, at) => ids[at] === row.id);
      const [policy] = [row, ...offered].flatMap(({ text }) => findPolicy(text, row.id) ?? []);
      if (policy === undefined) continue;
      const parcels = areParcelsIntact(policy, row)
        ? undefined
        : offered.map((entry) => entry.parcels).find((each) => each !== undefined && areNamedParcels(policy, each));
      const sealed = this.#isKeyIntact(row) ? [] : offered.flatMap(({ planKey }) => planKey ?? []);
      const key = await this.planKeys.openCopy(policy, sealed, this.keystore.openingKeys(epoch), epoch);
      await this.db.write(async (tx) => {
        await this.statements.restore(tx, policy, parcels === undefined ? null : JSON.stringify(parcels));
        if ((await this.backups.find(tx, manifestId))?.policy_id === row.id)
          await this.backups.amend(tx, manifestId, { policy: policy.text });
        if (key !== null) await this.keyRows.reseal(tx, key);
      });
    }
  }

  #isKeyIntact({ id, epoch, sealed }: PolicyRow): boolean {
    if (epoch === null || sealed === null) return true;
    const key = this.planKeys.decrypt({ policy_id: id, epoch, sealed });
    key?.wipe();
    return key !== null;
  }
}

/** @returns The policy; null if the text is not the signed policy with this id. */
function findPolicy(text: string, id: string): Policy | null {
  return unlessDamaged(() => {
    const policy = parseEnvelopeOf(text, 'policy');
    return policy.id === id && isSignedBy(policy, policy.body.signer.key) ? policy : null;
  });
}

/** Parcels that were erased, or never reached this node, do not count as damage. */
function areParcelsIntact(policy: Policy, { attachments }: PolicyRow): boolean {
  return (
    unlessDamaged(() => {
      const parcels = parseParcels(attachments);
      return parcels.length === 0 || areNamedParcels(policy, parcels);
    }) === true
  );
}

/** Returns null if the data does not parse or decode. Rethrows any other error. */
function unlessDamaged<T>(read: () => T): T | null {
  try {
    return read();
  } catch (error) {
    if (isProtocolError(error) || [CryptoError, SyntaxError, ZodError].some((type) => error instanceof type))
      return null;
    throw error;
  }
}
