import { Body, Controller } from '@nestjs/common';
import { ADMIN_API, type AutomaticRepairRequest, type BackupHealthResponse } from '@wardkeep/operator';
import { Operator, type OperatorCaller, Route } from '../../platform/http/index.js';
import { HealthService } from './health.service.js';

/** Scrub and repair, for operators. */
@Controller()
export class HealthAdminController {
  constructor(private readonly health: HealthService) {}

  @Route(ADMIN_API.backupHealth)
  show(): Promise<BackupHealthResponse> {
    return this.health.show();
  }

  @Route(ADMIN_API.scrub)
  async scrub(@Operator() operator: OperatorCaller): Promise<BackupHealthResponse> {
    await this.health.scrub(operator);
    return this.health.show();
  }

  @Route(ADMIN_API.repair)
  async repair(@Operator() operator: OperatorCaller): Promise<BackupHealthResponse> {
    await this.health.repair(operator);
    return this.health.show();
  }

  @Route(ADMIN_API.setAutomaticRepair)
  async setAutomatic(
    @Operator() operator: OperatorCaller,
    @Body() { isAutomatic }: AutomaticRepairRequest,
  ): Promise<BackupHealthResponse> {
    await this.health.setAutomatic(operator, isAutomatic);
    return this.health.show();
  }
}
