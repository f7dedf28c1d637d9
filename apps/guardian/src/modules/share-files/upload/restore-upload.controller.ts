import { Body, Controller } from '@nestjs/common';
import { ADMIN_API, type RestorePiece, type RestoreStatus } from '@wardkeep/operator';
import { AuthenticationService, type Payload, RawPayload, Route, Token } from '../../../platform/http/index.js';
import { RestoreUploadService } from './restore-upload.service.js';

/** The endpoints of an upload in progress. They need no database, because the restore is replacing it. */
@Controller()
export class RestoreUploadController {
  constructor(
    private readonly uploads: RestoreUploadService,
    authentication: AuthenticationService,
  ) {
    authentication.registerToken('upload', (token) => uploads.requireToken(token));
  }

  @Route(ADMIN_API.sendRestorePiece)
  async put(
    @Token() token: string,
    @Body() { offset }: RestorePiece,
    @RawPayload() payload: Payload,
  ): Promise<RestoreStatus> {
    return this.uploads.put(token, offset, await payload.read());
  }

  @Route(ADMIN_API.restoreStatus)
  status(@Token() token: string): RestoreStatus {
    return this.uploads.status(token);
  }

  @Route(ADMIN_API.cancelRestore)
  cancel(): void {
    this.uploads.cancel();
  }
}
