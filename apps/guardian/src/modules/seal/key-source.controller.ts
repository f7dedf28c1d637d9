import { Body, Controller } from '@nestjs/common';
import {
  ADMIN_API,
  type KeyChangeChoice,
  type KeySourceRequest,
  type KeySourceResponse,
  type KeySourceView,
  type KeyVerification,
} from '@wardkeep/operator';
import { Operator, type OperatorCaller, Route } from '../../platform/http/index.js';
import { SealService } from './seal.service.js';

/** Admin endpoints for the key source, which protects the root key at rest. */
@Controller()
export class KeySourceController {
  constructor(private readonly service: SealService) {}

  @Route(ADMIN_API.keySource)
  show(): Promise<KeySourceView> {
    return this.service.describe();
  }

  @Route(ADMIN_API.changeKeySource)
  change(@Operator() operator: OperatorCaller, @Body() request: KeySourceRequest): Promise<KeySourceResponse> {
    return this.service.change(operator, request);
  }

  @Route(ADMIN_API.verifyKey)
  verify(@Operator() operator: OperatorCaller, @Body() request: KeyVerification): Promise<KeySourceView> {
    return this.service.verify(operator, request);
  }

  @Route(ADMIN_API.cancelKeyChange)
  cancel(@Operator() operator: OperatorCaller, @Body() request: KeyChangeChoice): Promise<KeySourceView> {
    return this.service.cancel(operator, request);
  }
}
