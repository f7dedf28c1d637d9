import { Body, Controller, Param } from '@nestjs/common';
import {
  ADMIN_API,
  type CaseView,
  type KeyHistory,
  type OverrideRequest,
  type OverrideRevocationRequest,
} from '@wardkeep/operator';
import type { StatementId } from '@wardkeep/protocol/internal';
import { Operator, type OperatorCaller, Route } from '../../platform/http/index.js';
import { OverrideRevocationService } from '../claims/voting/override-revocation.service.js';
import { OverrideService } from '../claims/voting/override.service.js';
import { CasesService } from './cases.service.js';
import { KeyHistoryService } from './key-history.service.js';

/** Reviews, signs and revokes overrides of owner keys. */
@Controller()
export class OverridesController {
  constructor(
    private readonly cases: CasesService,
    private readonly histories: KeyHistoryService,
    private readonly overrides: OverrideService,
    private readonly revocations: OverrideRevocationService,
  ) {}

  @Route(ADMIN_API.keyHistory)
  history(@Param('claimId') claimId: string, @Param('ownerKey') ownerKey: string): Promise<KeyHistory> {
    return this.histories.get(claimId, ownerKey);
  }

  @Route(ADMIN_API.override)
  async override(
    @Param('claimId') claimId: StatementId,
    @Body() body: OverrideRequest,
    @Operator() operator: OperatorCaller,
  ): Promise<CaseView> {
    await this.overrides.override(claimId, body, operator);
    return this.cases.get(claimId);
  }

  @Route(ADMIN_API.revokeOverride)
  async revoke(
    @Param('claimId') claimId: StatementId,
    @Body() body: OverrideRevocationRequest,
    @Operator() operator: OperatorCaller,
  ): Promise<CaseView> {
    await this.revocations.revoke(claimId, body, operator);
    return this.cases.get(claimId);
  }
}
