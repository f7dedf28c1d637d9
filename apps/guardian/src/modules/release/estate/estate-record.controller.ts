import { Body, Controller, Param } from '@nestjs/common';
import { ADMIN_API } from '@wardkeep/operator';
import { type EstateRecord, PUBLIC_API } from '@wardkeep/protocol/internal';
import type { z } from 'zod';
import { Route } from '../../../platform/http/index.js';
import { EstateRecordService } from './estate-record.service.js';

type HeirsRoute = typeof PUBLIC_API.estateRecord;

@Controller()
export class EstateRecordController {
  constructor(private readonly records: EstateRecordService) {}

  @Route(PUBLIC_API.estateRecord)
  sealForHeir(@Body() { query, kem }: z.infer<HeirsRoute['body']>): Promise<z.infer<HeirsRoute['response']>> {
    return this.records.sealForHeir(query, kem);
  }

  @Route(ADMIN_API.estateRecord)
  getForOperator(@Param('claimId') claimId: string): Promise<EstateRecord> {
    return this.records.getForOperator(claimId);
  }
}
