import { Controller, Get, HttpCode, Put } from '@nestjs/common';
import { type AssigneeRequest, assigneeRequest, statementIdField } from '@wardkeep/protocol/internal';
import { Access, Operator, type OperatorCaller, ZodBody, ZodParam } from '../../platform/http/index.js';
import { AssignmentsService } from './assignments.service.js';

/** Admin endpoints for assigning cases to operators. */
@Controller('admin/v1')
export class AssignmentsController {
  constructor(private readonly assignments: AssignmentsService) {}

  @Get('officers')
  @Access({ listener: 'admin', role: 'viewer' })
  async listOfficers(): Promise<{ officers: string[] }> {
    return { officers: await this.assignments.listOfficers() };
  }

  @Put('cases/:claimId/assignee')
  @HttpCode(204)
  @Access({ listener: 'admin', role: 'case-officer' })
  assign(
    @ZodParam('claimId', statementIdField) claimId: string,
    @ZodBody(assigneeRequest) { operator: name }: AssigneeRequest,
    @Operator() operator: OperatorCaller,
  ): Promise<void> {
    return this.assignments.assign(claimId, name, operator);
  }
}
