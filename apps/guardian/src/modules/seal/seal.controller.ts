import { Controller, Get, HttpCode, Post } from '@nestjs/common';
import { type SealStatus, type UnsealRequest, unsealRequest } from '@wardkeep/protocol/internal';
import { Access, Operator, type OperatorCaller, RateLimit, ZodBody } from '../../platform/http/index.js';
import { SealService } from './seal.service.js';

/** Seal endpoints of an unsealed node. An unseal request succeeds without effect. */
@Controller('admin/v1')
export class SealController {
  constructor(private readonly service: SealService) {}

  @Get('seal')
  @Access({ listener: 'admin', role: 'anyone' })
  status(): SealStatus {
    return { opening: null };
  }

  @Post('unseal')
  @HttpCode(200)
  @Access({ listener: 'admin', role: 'anyone' })
  @RateLimit('unseal')
  unseal(@ZodBody(unsealRequest) _: UnsealRequest): SealStatus {
    return { opening: null };
  }

  @Post('seal')
  @HttpCode(204)
  @Access({ listener: 'admin', role: 'admin' })
  seal(@Operator() operator: OperatorCaller): Promise<void> {
    return this.service.seal(operator);
  }
}
