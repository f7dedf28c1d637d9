import { Injectable } from '@nestjs/common';
import { encodeBase64url, utf8 } from '@wardkeep/crypto/internal';
import {
  addSeconds,
  EMPTY_PLAN,
  isReached,
  LIMITS,
  replacesFrom,
  findOwnerMail,
  notifyingPolicies,
  policiesAtLoss,
  policiesForHeirs,
  trustedPolicies,
  type Plan,
  type ClaimedVersion,
} from '@wardkeep/protocol/internal';
import { findNumbersToDial } from '@wardkeep/protocol/internal/phone-number';
import { Clock } from '../../../platform/clock/clock.js';
import { Database } from '../../../platform/database/index.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { PlanService } from '../../backups/policies/plan.service.js';
import type { BackupRow } from '../../backups/storage/backup.repository.js';
import type { ClaimRow } from '../../claims/claim.repository.js';
import { OwnerRecordService } from '../../claims/status/owner-record.service.js';

export const ROLES = ['owner', 'informed', 'executors'] as const;
type Role = (typeof ROLES)[number];

/** Identifies a person within a policy's plan. */
export interface PlanPosition {
  readonly policyId: string;
  readonly role: Role;
  readonly at: number;
}

/** One email address in one role, with all backups whose plans list it. */
export interface Recipient {
  readonly place: PlanPosition;
  /** A keyed hash of role and address, meaningful only on this node. */
  readonly recipient: string;
  readonly backupIds: readonly string[];
  /** Whether a current version's newest plan lists it or, if a report disputes that plan, the last undisputed one. */
  readonly isCurrent: boolean;
  /** The executors who have this address. */
  readonly executors: readonly { readonly backupId: string; readonly digest: string }[];
}

/** A version as a claim sees it, or as its owner's records do. Only these say whether it has been replaced. */
type PlannedVersion = Pick<ClaimedVersion, 'manifestId' | 'policies' | 'record' | 'deletedAt'> & {
  readonly isCurrent?: boolean;
};

/** With `until`, plans that arrived after that time are left out. */
type Asked = Pick<ClaimRow, 'kind' | 'opened_at'> & { readonly until?: number };

export interface OwnerNumber {
  readonly number: string;
  /** ISO 639-1. */
  readonly language: string;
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
    private readonly owners: OwnerRecordService,
    private readonly plans: PlanService,
  ) {}

  /** Lists everyone with an address in the plans that count for `asked`. */
  async list(
    asked: Asked,
    rows: readonly BackupRow[],
    derived: readonly PlannedVersion[] = [],
  ): Promise<readonly Recipient[]> {
    const found = new Map<string, Recipient>();
    for (const { policyId, backupId, isCurrent, isForOwnerOnly } of await this.listPlans(asked, rows, derived)) {
      const plan = await this.plans.find(policyId);
      for (const { place, mail } of peopleIn(policyId, plan)) {
        if (isForOwnerOnly && place.role !== 'owner') continue;
        const recipient = this.recipientOf(place.role, mail);
        const before = found.get(recipient) ?? { place, recipient, backupIds: [], executors: [], isCurrent: false };
        const digest = place.role === 'executors' ? plan?.executors[place.at]?.digest : undefined;
        const executors = before.executors.concat(digest === undefined ? [] : { backupId, digest });
        const backupIds = [...new Set([...before.backupIds, backupId])];
        found.set(recipient, { ...before, executors, backupIds, isCurrent: before.isCurrent || isCurrent });
      }
    }
    return [...found.values()];
  }

  /**
   * Lists these backups' plans, each backup's newest first: recently replaced ones and that of a recorded loss included, and void ones
   * not. Closed versions stay for years, so after 30 days a replaced one names nobody, and a deleted one only its owner.
   */
  async listPlans(asked: Asked, rows: readonly BackupRow[], derived: readonly PlannedVersion[] = []) {
    const missing = rows.filter((row) => derived.every(({ manifestId }) => manifestId !== row.manifest_id));
    const items = await this.owners.derive(this.db, missing, asked.kind);
    const versions: PlannedVersion[] = [
      ...derived,
      ...[...items.values()].flatMap(({ record, versions: all }) => all.map((each) => ({ ...each, record }))),
    ];
    const isLongAgo = (at: number | null) =>
      isReached(addSeconds(at, LIMITS.looserInheritanceSeconds), asked.opened_at);
    return rows.flatMap((row) => {
      const version = versions.find((each) => each.manifestId === row.manifest_id);
      if (version === undefined) return [];
      const { record, policies, deletedAt, isCurrent: isInForce = true } = version;
      if (!isInForce && isLongAgo(row.delete_at)) return [];
      const known = notifyingPolicies(record, policies, this.clock.now()).filter(
        (policy) => asked.until === undefined || isReached(replacesFrom(policy), asked.until),
      );
      const applying = policiesForHeirs(known, asked.opened_at);
      const current = isInForce ? [applying.at(-1)?.id, trustedPolicies(applying).at(-1)?.id] : [];
      const atLoss = policiesAtLoss(record, known, asked.opened_at)
        .filter((policy) => !applying.includes(policy))
        .map((policy) => ({ ...policy, isForOwnerOnly: true }));
      return [...atLoss, ...applying].toReversed().map(({ id, isForOwnerOnly }) => ({
        policyId: id,
        backupId: row.backup_id,
        isCurrent: current.includes(id),
        isForOwnerOnly: isForOwnerOnly === true || isLongAgo(deletedAt),
      }));
    });
  }

  /** The owners' phone numbers in these policies' plans, each once, with the language of the first plan that has it. */
  async findOwnerNumbers(policyIds: readonly string[]): Promise<OwnerNumber[]> {
    const found = new Map<string, OwnerNumber>();
    for (const policyId of new Set(policyIds)) {
      const { contact, language } = ((await this.plans.find(policyId)) ?? EMPTY_PLAN).owner;
      for (const number of findNumbersToDial(contact)) if (!found.has(number)) found.set(number, { number, language });
    }
    return [...found.values()];
  }

  recipientOf(role: Role, mail: string): string {
    return encodeBase64url(this.keystore.lookupHmac(utf8(`notice/${role}/${mail.toLowerCase()}`)));
  }

  findOwnerAddress(policyId: string): Promise<Address | null> {
    return this.findAddress({ policyId, role: 'owner', at: 0 });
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
