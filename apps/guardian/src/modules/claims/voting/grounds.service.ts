import { Injectable } from '@nestjs/common';
import type { BackupMatchRequest } from '@wardkeep/operator';
import {
  agreedLosses,
  type ItemState,
  kitIdOf,
  type MatchGround,
  mayIdBeKnown,
  parseKitId,
  parseMailAddress,
  parsePaperCode,
  type Plan,
  policiesWithHerContact,
} from '@wardkeep/protocol/internal';
import { findPhoneNumbers, isSameNumber } from '@wardkeep/protocol/internal/phone-number';
import { Database, together } from '../../../platform/database/index.js';
import { fromInput } from '../../../platform/problem/index.js';
import { PlanService } from '../../backups/policies/plan.service.js';
import { FederationService } from '../../membership/federation.service.js';
import { ClaimNameRepository } from '../claim-name.repository.js';
import { ClaimRepository, type ClaimRow } from '../claim.repository.js';
import { IdentityCheckWorker } from '../identity/identity-check.worker.js';
import { ClaimStatusService } from '../status/claim-status.service.js';
import { OwnerRecordService } from '../status/owner-record.service.js';

/** Anyone can enrol her number many times. Only the oldest of those backups are matched, so that peers accept every match. */
const MAX_PER_CONTACT = 32;

/** One ground, and the items under the claim's names that it fits. */
export interface CheckedGround {
  readonly kind: MatchGround;
  readonly items: readonly ItemState[];
}

/** Compares what a claimant shows or states with the backups under the claimed names. */
@Injectable()
export class GroundsService {
  constructor(
    private readonly db: Database,
    private readonly claimStatus: ClaimStatusService,
    private readonly claims: ClaimRepository,
    private readonly federation: FederationService,
    private readonly identities: IdentityCheckWorker,
    private readonly names: ClaimNameRepository,
    private readonly owners: OwnerRecordService,
    private readonly plans: PlanService,
  ) {}

  /** @throws ProblemError INVITE_MALFORMED, … for a kit's code or id that cannot be read */
  async check(claim: ClaimRow, { grounds, lostAt }: BackupMatchRequest): Promise<CheckedGround[]> {
    const tags = await this.#listTags(claim);
    const items = await this.#listItems(claim, tags);
    const checked: CheckedGround[] = [];
    for (const ground of grounds) {
      if (ground.kind === 'contact') {
        checked.push({ kind: 'contact', items: await this.#withContact(items, ground.stated, lostAt) });
      } else if (ground.kind === 'kit') {
        const ids = await fromInput(() => kitIdsIn(ground.code));
        const named = items.filter(({ record }) => ids.includes(kitIdOf(record.backupId)));
        const approved = await this.#listApproved(tags);
        checked.push({ kind: 'kit', items: named.filter(({ record }) => !mayIdBeKnown(record, approved)) });
      } else {
        checked.push({ kind: 'member', items: items.filter(({ record }) => record.backupId === ground.backupId) });
      }
    }
    return checked;
  }

  /** Includes the names of a deceased that q guardians have yet to confirm, so that one meeting is enough. */
  async #listTags(claim: ClaimRow): Promise<Uint8Array[]> {
    if (claim.identity_status === 'pending') await this.identities.check(claim);
    const names = [
      await this.claimStatus.getClaim(claim.claim_id),
      ...(await this.names.list(this.db, claim.claim_id)),
    ];
    return names.flatMap(({ lookup_tag: tag }) => (tag === null ? [] : [tag]));
  }

  async #listApproved(tags: readonly Uint8Array[]) {
    const rows = await together(tags.map((tag) => this.claims.listByLookupTag(this.db, tag)));
    return rows
      .flat()
      .flatMap(({ claim_id: claimId, approved_at: approvedAt, expires_at: expiresAt }) =>
        approvedAt === null ? [] : [{ claimId, approvedAt, expiresAt }],
      );
  }

  /** Oldest first. */
  async #listItems(claim: ClaimRow, tags: readonly Uint8Array[]): Promise<ItemState[]> {
    const rows = await this.owners.listVersions(this.db, tags);
    const items = [...(await this.owners.derive(this.db, rows, claim.kind)).values()];
    return items
      .filter(({ record }) => rows.some((row) => row.backup_id === record.backupId))
      .sort((a, b) => (a.enrolledAt ?? 0) - (b.enrolledAt ?? 0));
  }

  async #withContact(items: readonly ItemState[], stated: string, lostAt: number | null): Promise<ItemState[]> {
    const records = items.map(({ record }) => record);
    const losses = agreedLosses(records, await this.federation.current());
    const found: ItemState[] = [];
    for (const item of items) {
      if (found.length === MAX_PER_CONTACT) break;
      if ((await this.listContacts(item, lostAt, losses)).some((owner) => hasContact(owner, stated))) found.push(item);
    }
    return found;
  }

  /** The ways to reach an item's owner that she has enrolled at any time, as far as this node can still read them. */
  async listContacts(...args: Parameters<typeof policiesWithHerContact>): Promise<Plan['owner'][]> {
    const plans = await Promise.all(policiesWithHerContact(...args).map(({ id }) => this.plans.find(id)));
    return plans.flatMap((plan) => plan?.owner ?? []);
  }
}

function kitIdsIn(code: string): string[] {
  const typed = parseKitId(code);
  return typed === null ? (parsePaperCode(code).backupIds ?? []).map(kitIdOf) : [typed];
}

/** The numbers and addresses in an owner's contact details, which are free text. */
export function waysToReach({ contact, mail }: Plan['owner']) {
  const addresses = [mail ?? '', ...contact.split(/[\s,;]+/)].flatMap((each) => parseMailAddress(each) ?? []);
  return { numbers: findPhoneNumbers(contact), addresses: addresses.map((each) => each.toLowerCase()) };
}

function hasContact(owner: Plan['owner'], stated: string): boolean {
  const { numbers, addresses } = waysToReach(owner);
  const address = parseMailAddress(stated)?.toLowerCase();
  return address === undefined ? numbers.some((known) => isSameNumber(stated, known)) : addresses.includes(address);
}
