import { Injectable } from '@nestjs/common';
import { encodeBase64url, utf8 } from '@wardkeep/crypto/internal';
import { findOwnerMail, policiesForHeirs, type Plan } from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database } from '../../../platform/database/index.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { OwnerKeyOverrideRepository } from '../../backups/policies/owner-key-override.repository.js';
import { PlanService } from '../../backups/policies/plan.service.js';
import { BackupRepository, type BackupRow } from '../../backups/storage/backup.repository.js';
import { ClaimKindRegistry } from '../../claims/claim-kind.registry.js';
import { ClaimNameRepository } from '../../claims/claim-name.repository.js';
import type { ClaimRow } from '../../claims/claim.repository.js';
import { ownerActionsOf } from '../../claims/status/owner-actions.js';
import { isIntact, groupByBackup } from '../../claims/status/stored-backup.js';
import { StatementRepository } from '../../statements/statement.repository.js';

export const ROLES = ['owner', 'informed', 'executors'] as const;
type Role = (typeof ROLES)[number];

/** Identifies a person within a policy's plan. */
export interface PlanPosition {
  readonly policyId: string;
  readonly role: Role;
  readonly at: number;
}

/** One email address in one role, with all backups whose plans list it. */
interface Recipient {
  readonly place: PlanPosition;
  /** A keyed hash of role and address, meaningful only on this node. */
  readonly recipient: string;
  readonly backupIds: readonly string[];
}

interface Address {
  readonly mail: string;
  /** ISO 639-1. */
  readonly language: string;
  /** Whether the address was extracted from the owner's contact text instead of being given for notifications. */
  readonly isFromContact: boolean;
}

/** Finds the people to notify in owners' plans. Addresses are decrypted on demand and never stored. */
@Injectable()
export class RecipientsService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly keystore: Keystore,
    private readonly backups: BackupRepository,
    private readonly names: ClaimNameRepository,
    private readonly statements: StatementRepository,
    private readonly overrides: OwnerKeyOverrideRepository,
    private readonly plans: PlanService,
    private readonly kinds: ClaimKindRegistry,
  ) {}

  /** Lists the distinct backups under a claim's names that it may open. */
  async listBackups(claim: ClaimRow): Promise<readonly BackupRow[]> {
    const kind = this.kinds.get(claim.kind);
    const names = kind.indexesNames ? await this.names.list(this.db, claim.claim_id) : [claim];
    const found = new Map<string, BackupRow>();
    for (const { lookup_tag: tag } of names) {
      const rows = tag === null ? [] : await this.backups.listByIdentity(this.db, tag);
      for (const row of rows) if (kind.mayClaim(row)) found.set(row.backup_id, row);
    }
    return [...found.values()];
  }

  /** Lists everyone with an address in these backups' plans, recently replaced ones included, for `asked`. */
  async list(asked: Pick<ClaimRow, 'kind' | 'opened_at'>, rows: readonly BackupRow[]): Promise<readonly Recipient[]> {
    if (rows.length === 0) return [];
    const ids = rows.map((row) => row.backup_id);
    const stored = await this.statements.list(this.db, { backup_id: ids }, ['commit', 'policy']);
    const said = groupByBackup(stored.filter((each) => each.type !== 'policy' || isIntact(each)));
    const overrides = groupByBackup(await this.overrides.list(this.db, ids, asked.kind));
    const found = new Map<string, Recipient>();
    for (const row of rows) {
      const { backup_id: backupId } = row;
      const own = overrides.get(backupId) ?? [];
      const { policies } = ownerActionsOf(row, said.get(backupId) ?? [], own, this.clock.now());
      for (const { id } of policiesForHeirs(policies, asked.opened_at).toReversed()) {
        for (const { place, mail } of peopleIn(id, await this.plans.find(id))) {
          const tag = this.keystore.lookupHmac(utf8(`notice/${place.role}/${mail.toLowerCase()}`));
          const recipient = encodeBase64url(tag);
          const before = found.get(recipient) ?? { place, recipient, backupIds: [] };
          found.set(recipient, { ...before, backupIds: [...new Set([...before.backupIds, backupId])] });
        }
      }
    }
    return [...found.values()];
  }

  /** @returns Null if the plan can no longer be decrypted. */
  async findAddress({ policyId, role, at }: PlanPosition): Promise<Address | null> {
    const plan = await this.plans.find(policyId);
    const person = plan === null ? undefined : peopleAs(role, plan)[at];
    // eslint-disable-next-line @typescript-eslint/prefer-optional-chain -- the chain would need `== null`
    if (person === undefined || person.mail === null) return null;
    return {
      mail: person.mail,
      language: person.language,
      isFromContact: role === 'owner' && plan?.owner.mail === null,
    };
  }
}

const peopleAs = (role: Role, plan: Plan) =>
  role === 'owner' ? [{ ...plan.owner, mail: findOwnerMail(plan) }] : plan[role];

function peopleIn(policyId: string, plan: Plan | null): { readonly place: PlanPosition; readonly mail: string }[] {
  if (plan === null) return [];
  return ROLES.flatMap((role) =>
    peopleAs(role, plan).flatMap(({ mail }, at) => (mail === null ? [] : [{ place: { policyId, role, at }, mail }])),
  );
}
