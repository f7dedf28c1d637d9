import { Controller, Get, Res } from '@nestjs/common';
import {
  type CheckpointResponse,
  type EquivocationsResponse,
  type LogResponse,
  type LogExportLine,
  type LogQuery,
  logQuery,
} from '@wardkeep/protocol/internal';
import type { Response } from 'express';
import { Access, streamResponse, ZodQuery } from '../../platform/http/index.js';
import { defineProblems } from '../../platform/problem/index.js';
import { LogReaderService } from './log-reader.service.js';

const reject = defineProblems({
  /** The log has no entries yet. */
  LOG_EMPTY: 404,
});

const linesOf = (values: readonly LogExportLine[]): string =>
  values.map((value) => `${JSON.stringify(value)}\n`).join('');

@Controller('admin/v1/log')
@Access({ listener: 'admin', role: 'viewer' })
export class LogAdminController {
  constructor(private readonly reader: LogReaderService) {}

  @Get()
  async list(@ZodQuery(logQuery) query: LogQuery): Promise<LogResponse> {
    return { entries: await this.reader.list(query), size: await this.reader.size() };
  }

  @Get('checkpoint')
  async checkpoint(): Promise<CheckpointResponse> {
    const checkpoint = await this.reader.findCheckpoint();
    if (checkpoint === null) throw reject('LOG_EMPTY', 'log has no entry yet');
    return checkpoint;
  }

  @Get('equivocations')
  async equivocations(): Promise<EquivocationsResponse> {
    return { equivocations: await this.reader.listEquivocations() };
  }

  /** Streams the checkpoint and all leaves as newline-delimited JSON, with backpressure. */
  @Get('export')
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
