import { setImmediate } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import { lruCache } from '@wardkeep/crypto/internal';
import { MEMBER_LIST } from '@wardkeep/operator';
import { findNumbersToDial } from '@wardkeep/protocol/internal/phone-number';
import { Database } from '../../platform/database/index.js';
import { SettingsRepository } from '../../platform/settings/settings.repository.js';
import { PlanService } from '../backups/policies/plan.service.js';
import type { BackupRow } from '../backups/storage/backup-rows.js';
import { findBody, findHeader } from '../backups/storage/stored-backup.js';
import { VersionInviteRepository } from '../backups/storage/version-invite.repository.js';
import type { Slip } from './member.js';

/** Ids in one query. */
export const IDS_AT_ONCE = 500;

/** What the items that one slip admitted give its member. */
export interface Protection {
  readonly isProtected: boolean;
  readonly hasHeir: boolean;
  readonly canBeWarned: boolean;
  readonly numbers: readonly string[];
}

interface Reach {
  readonly numbers: readonly string[];
  readonly hasAddress: boolean;
}

const NO_REACH: Reach = { numbers: [], hasAddress: false };

/** Finds what members' slips have led to. A stranger's backup under a member's name came by another invite, so it never counts. */
@Injectable()
export class ProtectionService {
  /** By policy id, whose plan never changes. Opening a plan costs a key exchange. */
  readonly #reaches = lruCache<string, Reach>(4 * MEMBER_LIST.most);

  constructor(
    private readonly db: Database,
    private readonly settings: SettingsRepository,
    private readonly versions: VersionInviteRepository,
    private readonly plans: PlanService,
  ) {}

  /** By invite id, one entry for each standing item. Slips without one are left out, and so are revoked ones. */
  async findEach(slips: readonly Slip[]): Promise<ReadonlyMap<string, readonly Protection[]>> {
    const sendsMail = (await this.settings.find('mail')) !== null;
    const found = new Map<string, Protection[]>();
    for (let at = 0; at < slips.length; at += IDS_AT_ONCE) {
      const inviteIds = slips.slice(at, at + IDS_AT_ONCE).map(({ inviteId }) => inviteId);
      for (const row of await this.versions.listStanding(this.db, inviteIds))
        found.set(row.invite_id, [...(found.get(row.invite_id) ?? []), await this.#describe(row, sendsMail)]);
    }
    return found;
  }

  async #describe(row: BackupRow, sendsMail: boolean): Promise<Protection> {
    const paths = findHeader(row)?.paths ?? {};
    const policy = findBody(row.policy);
    const heirs = policy?.type === 'policy' && paths.inheritance !== undefined ? policy.paths.inheritance : undefined;
    const { numbers, hasAddress } =
      policy?.type === 'policy' && policy.plan === null ? NO_REACH : await this.#reachOf(row.policy_id);
    return {
      // A will has no recovery path, and gives her nothing back.
      isProtected: paths.recovery !== undefined,
      hasHeir:
        heirs !== undefined &&
        heirs.namesNobody !== true &&
        (heirs.executors.length > 0 || paths.inheritance?.unlock === 'phrase'),
      canBeWarned: numbers.length > 0 || (hasAddress && sendsMail),
      numbers,
    };
  }

  async #reachOf(policyId: string): Promise<Reach> {
    const known = this.#reaches.get(policyId);
    if (known !== undefined) return known;
    // The first listing after a start opens every plan, and must not hold up other requests meanwhile.
    await setImmediate();
    const plan = await this.plans.find(policyId);
    // Not remembered: the plan's key may still arrive.
    if (plan === null) return NO_REACH;
    const reach = { numbers: findNumbersToDial(plan.owner.contact), hasAddress: plan.owner.mail !== null };
    this.#reaches.set(policyId, reach);
    return reach;
  }
}
