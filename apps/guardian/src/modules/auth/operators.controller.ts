import { Body, Controller, Param, Query } from '@nestjs/common';
import {
  ADMIN_API,
  type AdminResponse,
  type AuditQuery,
  type NewOperator,
  type OperatorReset,
  type OperatorRoleRequest,
  type OperatorView,
  type PasskeyView,
  type RestoreReviewRequest,
  type RestoreReviewResponse,
} from '@wardkeep/operator';
import { type AuditLine, AuditRepository } from '../../platform/audit/audit.repository.js';
import { Operator, type OperatorCaller, Route } from '../../platform/http/index.js';
import { OperatorsService } from './operators.service.js';
import { PasskeysService } from './passkeys.service.js';

/** Endpoints for operator accounts and the audit trail. */
@Controller()
export class OperatorsController {
  constructor(
    private readonly operators: OperatorsService,
    private readonly passkeys: PasskeysService,
    private readonly audit: AuditRepository,
  ) {}

  @Route(ADMIN_API.operators)
  async list(): Promise<{ operators: OperatorView[] }> {
    return { operators: await this.operators.list() };
  }

  @Route(ADMIN_API.createOperator)
  async create(
    @Operator() operator: OperatorCaller,
    @Body() request: NewOperator,
  ): Promise<AdminResponse<'createOperator'>> {
    await this.operators.create(operator, request);
    return { name: request.name, role: request.role };
  }

  @Route(ADMIN_API.resetOperator)
  reset(
    @Operator() operator: OperatorCaller,
    @Param('name') name: string,
    @Body() request: OperatorReset,
  ): Promise<void> {
    return this.operators.reset(operator, name, request);
  }

  @Route(ADMIN_API.disableOperator)
  disable(@Operator() operator: OperatorCaller, @Param('name') name: string): Promise<void> {
    return this.operators.disable(operator, name);
  }

  @Route(ADMIN_API.restoreReview)
  showReview(): Promise<RestoreReviewResponse> {
    return this.operators.describeReview();
  }

  @Route(ADMIN_API.finishRestoreReview)
  finishReview(@Operator() operator: OperatorCaller, @Body() { enable }: RestoreReviewRequest): Promise<void> {
    return this.operators.finishReview(operator, enable);
  }

  @Route(ADMIN_API.setOperatorRole)
  setRole(
    @Operator() operator: OperatorCaller,
    @Param('name') name: string,
    @Body() { role }: OperatorRoleRequest,
  ): Promise<void> {
    return this.operators.setRole(operator, name, role);
  }

  @Route(ADMIN_API.operatorPasskeys)
  async listPasskeys(@Param('name') name: string): Promise<{ passkeys: PasskeyView[] }> {
    return { passkeys: await this.passkeys.list({ name }) };
  }

  @Route(ADMIN_API.audit)
  async listAudit(@Query() { after, limit, newest }: AuditQuery): Promise<{ entries: AuditLine[] }> {
    return { entries: await this.audit.list(after, newest === undefined ? limit : -limit) };
  }
}
