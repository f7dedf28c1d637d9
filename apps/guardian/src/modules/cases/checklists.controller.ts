import { Controller, Get } from '@nestjs/common';
import type { ChecklistsResponse } from '@wardkeep/protocol/internal';
import { Access } from '../../platform/http/index.js';
import { ChecklistsService } from './checklists.service.js';

@Controller('/admin/v1')
export class ChecklistsController {
  constructor(private readonly own: ChecklistsService) {}

  @Access({ listener: 'admin', role: 'viewer' })
  @Get('checklists')
  read(): Promise<ChecklistsResponse> {
    return this.own.read();
  }
}
