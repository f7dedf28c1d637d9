import { Body, Controller, Param } from '@nestjs/common';
import { ADMIN_API, type AssigneeRequest } from '@wardkeep/operator';
import { Operator, type OperatorCaller, Route } from '../../platform/http/index.js';
import { AssignmentsService } from './assignments.service.js';

/** Admin endpoints for assigning cases to operators. */
@Controller()
export class AssignmentsController {
  constructor(private readonly assignments: AssignmentsService) {}

  @Route(ADMIN_API.officers)
  async listOfficers(): Promise<{ officers: string[] }> {
    return { officers: await this.assignments.listOfficers() };
  }

  @Route(ADMIN_API.assign)
  assign(
    @Param('claimId') claimId: string,
    @Body() { operator: name }: AssigneeRequest,
    @Operator() operator: OperatorCaller,
  ): Promise<void> {
    return this.assignments.assign(claimId, name, operator);
  }
}
