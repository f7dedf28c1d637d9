import { createServer } from 'node:http';
import { describe, expect, it } from '@jest/globals';
import { createExpress, EXPRESS_MESSAGES } from './express-messages.js';
import { listen } from './listen.js';

const appOf = (trustsProxy: boolean) =>
  createExpress()
    .set('trust proxy', trustsProxy)
    .use((request, response) => void response.json(request.ip));

/** Returns the client's address as the application sees it, and whether the request and response kept their prototypes. */
async function ask(app: ReturnType<typeof appOf>) {
  let isKept = false;
  const server = createServer(EXPRESS_MESSAGES, (...messages) => {
    const before = messages.map(Reflect.getPrototypeOf);
    app(...messages);
    isKept = messages.every((message, at) => Reflect.getPrototypeOf(message) === before[at]);
  });
  const port = await listen(server, 'test', { host: '127.0.0.1', port: 0 });
  try {
    const response = await fetch(`http://127.0.0.1:${port}`, { headers: { 'x-forwarded-for': '192.0.2.1' } });
    return { address: await response.json(), isKept };
  } finally {
    server.close().closeAllConnections();
  }
}

describe('createExpress', () => {
  it('keeps the prototypes with which the server created the request and the response', async () => {
    expect(await ask(appOf(false))).toMatchObject({ isKept: true });
  });

  it('applies the settings of each application to its own requests only', async () => {
    const answers = await Promise.all([appOf(false), appOf(true)].map(ask));
    expect(answers.map(({ address }) => address)).toEqual(['127.0.0.1', '192.0.2.1']);
  });
});
