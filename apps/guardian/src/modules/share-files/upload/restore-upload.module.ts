import { type DynamicModule, Module } from '@nestjs/common';
import { HealthController } from '../../../platform/health/health.controller.js';
import { HttpModule } from '../../../platform/http/http.module.js';
import { type NodeResources, PlatformModule } from '../../../platform/platform.module.js';
import { AuthModule } from '../../auth/auth.module.js';
import { RestoreStartController } from './restore-start.controller.js';
import { RestoreUploadController } from './restore-upload.controller.js';
import { RestoreUploadService } from './restore-upload.service.js';
import { RestoringController } from './restoring.controller.js';

/** Restoring a fresh node from a share file that is uploaded to its admin listener. */
@Module({})
export class RestoreUploadModule {
  static with(uploads: RestoreUploadService): DynamicModule {
    return {
      module: RestoreUploadModule,
      imports: [AuthModule],
      controllers: [RestoreStartController, RestoreUploadController],
      providers: [{ provide: RestoreUploadService, useValue: uploads }],
    };
  }
}

/** Root module of a node whose database is closed for a restore. */
@Module({})
export class RestoringModule {
  static with(resources: NodeResources, uploads: RestoreUploadService): DynamicModule {
    return {
      module: RestoringModule,
      imports: [PlatformModule.sealed(resources), HttpModule],
      // Order matters: the last controller has the catch-all route.
      controllers: [HealthController, RestoreUploadController, RestoringController],
      providers: [{ provide: RestoreUploadService, useValue: uploads }],
    };
  }
}
