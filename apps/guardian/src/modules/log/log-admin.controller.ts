import { Controller, Query, Res } from '@nestjs/common';
import {
  ADMIN_API,
  type CheckpointResponse,
  type EquivocationsResponse,
  type LogExportLine,
  type LogQuery,
  type LogResponse,
} from '@wardkeep/operator';
import type { Response } from 'express';
import { Route, streamResponse } from '../../platform/http/index.js';
import { defineProblems } from '../../platform/problem/index.js';
import { LogReaderService } from './log-reader.service.js';

const reject = defineProblems({
  /** The log has no entries yet. */
  LOG_EMPTY: 404,
});

const linesOf = (values: readonly LogExportLine[]): string =>
  values.map((value) => `${JSON.stringify(value)}\n`).join('');

@Controller()
export class LogAdminController {
  constructor(private readonly reader: LogReaderService) {}

  @Route(ADMIN_API.log)
  async list(@Query() query: LogQuery): Promise<LogResponse> {
    return { entries: await this.reader.list(query), size: await this.reader.size() };
  }

  @Route(ADMIN_API.checkpoint)
  async checkpoint(): Promise<CheckpointResponse> {
    const checkpoint = await this.reader.findCheckpoint();
    if (checkpoint === null) throw reject('LOG_EMPTY', 'log has no entry yet');
    return checkpoint;
  }

  @Route(ADMIN_API.equivocations)
  async equivocations(): Promise<EquivocationsResponse> {
    return { equivocations: await this.reader.listEquivocations() };
  }

  /** Streams the checkpoint and all leaves as newline-delimited JSON, with backpressure. */
  @Route(ADMIN_API.exportLog)
  async export(@Res() response: Response): Promise<void> {
    const checkpoint = await this.checkpoint();
    response.set({
      'Content-Type': 'application/x-ndjson',
      'Content-Disposition': 'attachment; filename="wardkeep-log.ndjson"',
    });
    if (await streamResponse(response, this.#lines(checkpoint))) response.end();
  }

  async *#lines({ note, size }: CheckpointResponse): AsyncGenerator<string> {
    yield linesOf([{ checkpoint: note, size }]);
    for await (const leaves of this.reader.pages(size)) yield linesOf(leaves);
  }
}
