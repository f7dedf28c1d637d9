import { Injectable } from '@nestjs/common';
import { CaseTasksService, type ClaimReader } from '../../cases/case-tasks.service.js';
import type { NodeTask } from './task-notices.js';

type TaskSource = (read: ClaimReader) => Promise<readonly NodeTask[]>;

/** Lets later modules say what waits for this guardian outside cases. */
@Injectable()
export class NodeTaskRegistry {
  readonly #sources: TaskSource[] = [];

  constructor(private readonly cases: CaseTasksService) {}

  register(source: TaskSource): void {
    this.#sources.push(source);
  }

  async list(read = this.cases.newReader()): Promise<readonly NodeTask[]> {
    const tasks: NodeTask[] = [];
    for (const source of this.#sources) tasks.push(...(await source(read)));
    return tasks;
  }
}
