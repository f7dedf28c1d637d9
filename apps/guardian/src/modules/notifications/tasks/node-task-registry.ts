import { Injectable } from '@nestjs/common';
import type { NodeTask } from './task-notices.js';

/** Lets later modules say what waits for this guardian outside cases. */
@Injectable()
export class NodeTaskRegistry {
  readonly #sources: (() => Promise<readonly NodeTask[]>)[] = [];

  register(source: () => Promise<readonly NodeTask[]>): void {
    this.#sources.push(source);
  }

  async list(): Promise<readonly NodeTask[]> {
    const tasks: NodeTask[] = [];
    for (const source of this.#sources) tasks.push(...(await source()));
    return tasks;
  }
}
