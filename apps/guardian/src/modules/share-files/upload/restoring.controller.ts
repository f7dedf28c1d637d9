import { Controller } from '@nestjs/common';
import { EVERY_OTHER_ROUTE } from '@wardkeep/operator';
import { Route } from '../../../platform/http/index.js';
import { restoreRunning } from './upload-problems.js';

/** Rejects every request that needs the database while a restore replaces it. */
@Controller()
export class RestoringController {
  @Route(EVERY_OTHER_ROUTE)
  reject(): never {
    throw restoreRunning();
  }
}
