import { Body, Controller } from '@nestjs/common';
import { ADMIN_API, type SealStatus, type UnsealRequest } from '@wardkeep/operator';
import { Operator, type OperatorCaller, Route } from '../../platform/http/index.js';
import { SealService } from './seal.service.js';

/** Seal endpoints of an unsealed node. An unseal request succeeds without effect. */
@Controller()
export class SealController {
  constructor(private readonly service: SealService) {}

  @Route(ADMIN_API.sealStatus)
  status(): SealStatus {
    return { opening: null };
  }

  @Route(ADMIN_API.unseal)
  unseal(@Body() _: UnsealRequest): SealStatus {
    return { opening: null };
  }

  @Route(ADMIN_API.seal)
  seal(@Operator() operator: OperatorCaller): Promise<void> {
    return this.service.seal(operator);
  }
}
