import { Controller, Header, type INestApplication } from '@nestjs/common';
import { JSON_TYPE, NODE_API } from '@wardkeep/protocol/internal';
import { Route } from './route.js';

/** Serves the OpenAPI document. It is built on the first request, so that it costs no start-up time or idle memory. */
@Controller()
export class OpenApiController {
  #app: INestApplication | undefined;
  #text: string | undefined;

  attach(app: INestApplication): void {
    this.#app = app;
  }

  @Route(NODE_API.openApi)
  @Header('Content-Type', JSON_TYPE)
  async get(): Promise<string> {
    const { describeApi } = await import('./openapi.js');
    return (this.#text ??= JSON.stringify(this.#app === undefined ? {} : describeApi(this.#app)));
  }
}
