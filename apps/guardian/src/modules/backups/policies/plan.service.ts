import { Injectable } from '@nestjs/common';
import { readPlan, type Plan } from '@wardkeep/protocol/internal';
import { PlanKeyService } from './plan-key.service.js';
import { FederationService } from '../../membership/federation.service.js';

/** Decrypts a policy's plan (the owner's contacts and instructions for guardians). The plaintext is never stored. */
@Injectable()
export class PlanService {
  constructor(
    private readonly federation: FederationService,
    private readonly keys: PlanKeyService,
  ) {}

  /** @returns Null if the policy has no plan, this node lacks its key, or it is no longer a guardian. */
  async find(policyId: string): Promise<Plan | null> {
    const { current } = await this.federation.current();
    const found = this.federation.findSelf(current) === null ? null : await this.keys.find(policyId);
    if (found === null) return null;
    const plan = readPlan(found.policy.body, found.key);
    found.key.wipe();
    return plan;
  }
}
