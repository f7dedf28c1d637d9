import { Controller, Delete, Get, HttpCode, Put } from '@nestjs/common';
import { RESTORE_PIECE_BYTES, type RestorePiece, restorePiece, type RestoreStatus } from '@wardkeep/protocol/internal';
import {
  Access,
  AuthenticationService,
  type Payload,
  RateLimit,
  RawPayload,
  RequireToken,
  Token,
  ZodBody,
} from '../../../platform/http/index.js';
import { RestoreUploadService } from './restore-upload.service.js';

/** The endpoints of an upload in progress. They need no database, because the restore is replacing it. */
@Controller('admin/v1/setup/restore')
@Access({ listener: 'admin', role: 'anyone' })
@RateLimit('restore')
export class RestoreUploadController {
  constructor(
    private readonly uploads: RestoreUploadService,
    authentication: AuthenticationService,
  ) {
    authentication.registerToken('upload', (token) => uploads.requireToken(token));
  }

  @Put()
  @RequireToken('upload')
  async put(
    @Token() token: string,
    @ZodBody(restorePiece) { offset }: RestorePiece,
    @RawPayload(RESTORE_PIECE_BYTES) payload: Payload,
  ): Promise<RestoreStatus> {
    return this.uploads.put(token, offset, await payload.read());
  }

  @Get()
  @RequireToken('upload')
  status(@Token() token: string): RestoreStatus {
    return this.uploads.status(token);
  }

  @Delete()
  @HttpCode(204)
  @RequireToken('upload')
  cancel(): void {
    this.uploads.cancel();
  }
}
