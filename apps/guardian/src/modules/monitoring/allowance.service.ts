import { Injectable } from '@nestjs/common';
import type { FullAllowance, RaiseAllowanceRequest } from '@wardkeep/operator';
import { AuditRepository } from '../../platform/audit/audit.repository.js';
import { Database } from '../../platform/database/index.js';
import type { OperatorCaller } from '../../platform/http/index.js';
import { OwnerRepository } from '../backups/storage/owner.repository.js';
import { QuotaService } from '../backups/storage/quota.service.js';
import { UsageRepository } from './usage.repository.js';

/** Finds the owners who could not renew for lack of room, so that guardians erase closed versions or give them more. */
@Injectable()
export class AllowanceService {
  constructor(
    private readonly database: Database,
    private readonly usage: UsageRepository,
    private readonly owners: OwnerRepository,
    private readonly quotas: QuotaService,
    private readonly audit: AuditRepository,
  ) {}

  async listFull(): Promise<FullAllowance[]> {
    const full: FullAllowance[] = [];
    for (const { largestBytes, ...owner } of await this.usage.listNearlyFull()) {
      const { ownerKey, usedBytes, quotaBytes } = owner;
      if (!(await this.quotas.fits(this.database, ownerKey, usedBytes + largestBytes, quotaBytes))) full.push(owner);
    }
    return full;
  }

  async raise(operator: OperatorCaller, { ownerKey, quotaBytes }: RaiseAllowanceRequest): Promise<void> {
    await this.database.write(async (tx) => {
      await this.owners.raiseQuota(tx, ownerKey, quotaBytes);
      await this.audit.record(tx, operator, 'allowance.raise', ownerKey);
    });
  }
}
