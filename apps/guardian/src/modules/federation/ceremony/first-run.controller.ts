import { Controller, Get, HttpCode, Put } from '@nestjs/common';
import { type FirstRunRequest, firstRunRequest, type FirstRunResponse } from '@wardkeep/protocol/internal';
import { findFirstRun, saveFirstRunStep } from '../../../platform/config/first-run-file.js';
import { NodeConfig } from '../../../platform/config/node-config.js';
import { Access, ZodBody } from '../../../platform/http/index.js';
import { SerialQueue } from '../../../platform/tasks/serial-queue.js';

/** The wizard's place, kept by the node so that any browser can resume. Its steps use the ordinary admin routes. */
@Controller('admin/v1/first-run')
export class FirstRunController {
  readonly #writes = new SerialQueue();

  constructor(private readonly config: NodeConfig) {}

  @Get()
  @Access({ listener: 'admin', role: 'viewer' })
  async show(): Promise<FirstRunResponse> {
    const { step = null, shareFilesFolder = null } = (await findFirstRun(this.config.folder)) ?? {};
    return { step, shareFilesFolder };
  }

  @Put()
  @HttpCode(204)
  @Access({ listener: 'admin', role: 'admin' })
  set(@ZodBody(firstRunRequest) { step }: FirstRunRequest): Promise<void> {
    return this.#writes.run(() => saveFirstRunStep(this.config.folder, step));
  }
}
