import { Controller, Res } from '@nestjs/common';
import type { Response } from 'express';
import { ADMIN_API } from '@wardkeep/operator';
import { Operator, type OperatorCaller, Route } from '../../platform/http/index.js';
import { EventStreamService } from './event-stream.service.js';

@Controller()
export class EventsController {
  constructor(private readonly streams: EventStreamService) {}

  @Route(ADMIN_API.events)
  watch(@Operator() operator: OperatorCaller, @Res() response: Response): void {
    this.streams.open(operator, response);
  }
}
