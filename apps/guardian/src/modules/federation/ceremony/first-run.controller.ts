import { Body, Controller } from '@nestjs/common';
import { ADMIN_API, type FirstRunRequest, type FirstRunResponse } from '@wardkeep/operator';
import { findFirstRun, saveFirstRunStep } from '../../../platform/config/first-run-file.js';
import { NodeConfig } from '../../../platform/config/node-config.js';
import { Route } from '../../../platform/http/index.js';
import { SerialQueue } from '../../../platform/tasks/serial-queue.js';

/** The wizard's place, kept by the node so that any browser can resume. Its steps use the ordinary admin routes. */
@Controller()
export class FirstRunController {
  readonly #writes = new SerialQueue();

  constructor(private readonly config: NodeConfig) {}

  @Route(ADMIN_API.firstRun)
  async show(): Promise<FirstRunResponse> {
    const { step = null, shareFilesFolder = null } = (await findFirstRun(this.config.folder)) ?? {};
    return { step, shareFilesFolder };
  }

  @Route(ADMIN_API.setFirstRun)
  set(@Body() { step }: FirstRunRequest): Promise<void> {
    return this.#writes.run(() => saveFirstRunStep(this.config.folder, step));
  }
}
