import { Body, Controller, Query } from '@nestjs/common';
import {
  ADMIN_API,
  type ClosedItem,
  type ErasuresQuery,
  type ErasuresResponse,
  type SignErasureRequest,
} from '@wardkeep/operator';
import { Operator, type OperatorCaller, Route } from '../../../platform/http/index.js';
import { ErasureService } from './erasure.service.js';

/** The operator's part in erasing closed versions. */
@Controller()
export class ErasuresController {
  constructor(private readonly erasures: ErasureService) {}

  @Route(ADMIN_API.erasures)
  async list(@Query() query: ErasuresQuery): Promise<ErasuresResponse> {
    return { items: await this.erasures.list(query) };
  }

  @Route(ADMIN_API.signErasure)
  sign(@Body() body: SignErasureRequest, @Operator() operator: OperatorCaller): Promise<ClosedItem> {
    return this.erasures.sign(body, operator);
  }
}
