import { Body, Controller, Header } from '@nestjs/common';
import { PAUSE_API, type PauseRequest, type PauseResponse } from '@wardkeep/protocol/internal';
import { Route } from '../../../platform/http/index.js';
import { OwnerPauseService } from './owner-pause.service.js';
import { PAUSE_PAGE, PAUSE_PAGE_POLICY } from './pause-page.js';

@Controller()
export class PauseController {
  constructor(private readonly owners: OwnerPauseService) {}

  @Route(PAUSE_API.pausePage)
  @Header('Content-Type', 'text/html; charset=utf-8')
  @Header('Content-Security-Policy', PAUSE_PAGE_POLICY)
  page(): string {
    return PAUSE_PAGE;
  }

  @Route(PAUSE_API.pauseStatus)
  status(@Body() { token }: PauseRequest): Promise<PauseResponse> {
    return this.owners.show(token);
  }

  @Route(PAUSE_API.pauseByLink)
  pause(@Body() { token }: PauseRequest): Promise<PauseResponse> {
    return this.owners.pause(token);
  }
}
