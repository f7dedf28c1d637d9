import { Controller } from '@nestjs/common';
import { ADMIN_API, type ChecklistsResponse } from '@wardkeep/operator';
import { Route } from '../../platform/http/index.js';
import { ChecklistsService } from './checklists.service.js';

@Controller()
export class ChecklistsController {
  constructor(private readonly own: ChecklistsService) {}

  @Route(ADMIN_API.checklists)
  read(): Promise<ChecklistsResponse> {
    return this.own.read();
  }
}
