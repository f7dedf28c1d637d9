import { Controller, Get, Header, type INestApplication } from '@nestjs/common';
import { JSON_TYPE } from '@wardkeep/protocol/internal';
import { Access } from './access.js';

/** Serves the OpenAPI document. It is built on the first request, so that it costs no start-up time or idle memory. */
@Controller()
export class OpenApiController {
  #app: INestApplication | undefined;
  #text: string | undefined;

  attach(app: INestApplication): void {
    this.#app = app;
  }

  @Get('openapi.json')
  @Header('Content-Type', JSON_TYPE)
  @Access({ listener: 'every', who: 'anyone' })
  async get(): Promise<string> {
    const { describeApi } = await import('./openapi.js');
    return (this.#text ??= JSON.stringify(this.#app === undefined ? {} : describeApi(this.#app)));
  }
}
