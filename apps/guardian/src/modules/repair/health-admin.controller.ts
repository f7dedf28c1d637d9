import { Controller, Get, HttpCode, Post } from '@nestjs/common';
import {
  automaticRepairRequest,
  type AutomaticRepairRequest,
  type BackupHealthResponse,
} from '@wardkeep/protocol/internal';
import { Access, Operator, type OperatorCaller, StepUp, ZodBody } from '../../platform/http/index.js';
import { HealthService } from './health.service.js';

/** Scrub and repair, for operators. */
@Controller('admin/v1/backup-health')
export class HealthAdminController {
  constructor(private readonly health: HealthService) {}

  @Get()
  @Access({ listener: 'admin', role: 'viewer' })
  show(): Promise<BackupHealthResponse> {
    return this.health.show();
  }

  @Post('scrub')
  @HttpCode(200)
  @Access({ listener: 'admin', role: 'admin' })
  async scrub(@Operator() operator: OperatorCaller): Promise<BackupHealthResponse> {
    await this.health.scrub(operator);
    return this.health.show();
  }

  @Post('repair')
  @HttpCode(200)
  @Access({ listener: 'admin', role: 'admin' })
  @StepUp()
  async repair(@Operator() operator: OperatorCaller): Promise<BackupHealthResponse> {
    await this.health.repair(operator);
    return this.health.show();
  }

  @Post('automatic')
  @HttpCode(200)
  @Access({ listener: 'admin', role: 'admin' })
  @StepUp()
  async setAutomatic(
    @Operator() operator: OperatorCaller,
    @ZodBody(automaticRepairRequest) { isAutomatic }: AutomaticRepairRequest,
  ): Promise<BackupHealthResponse> {
    await this.health.setAutomatic(operator, isAutomatic);
    return this.health.show();
  }
}
