import { Controller, Post } from '@nestjs/common';
import { type RestoreRequest, restoreRequest } from '@wardkeep/protocol/internal';
import { Access, AuthenticationService, RateLimit, RequireToken, ZodBody } from '../../../platform/http/index.js';
import { SetupService } from '../../auth/setup.service.js';
import { RestoreUploadService } from './restore-upload.service.js';
import { notFresh } from './upload-problems.js';

/** Lets the holder of a fresh node's setup code start an upload. */
@Controller('admin/v1/setup/restore')
export class RestoreStartController {
  constructor(
    private readonly uploads: RestoreUploadService,
    setup: SetupService,
    authentication: AuthenticationService,
  ) {
    authentication.registerToken('setupCode', async (code) => {
      if (!(await setup.isFresh())) throw notFresh();
      await setup.requireCode(code);
    });
  }

  @Post()
  @Access({ listener: 'admin', role: 'anyone' })
  @RequireToken('setupCode')
  @RateLimit('login')
  start(@ZodBody(restoreRequest) request: RestoreRequest): { token: string } {
    return { token: this.uploads.start(request) };
  }
}
