import { All, Controller } from '@nestjs/common';
import { Access, RateLimit } from '../../../platform/http/index.js';
import { restoreRunning } from './upload-problems.js';

/** Rejects every request that needs the database while a restore replaces it. */
@Controller()
export class RestoringController {
  @All('{*path}')
  @Access({ listener: 'every', who: 'anyone' })
  @RateLimit('peer')
  reject(): never {
    throw restoreRunning();
  }
}
