import { once } from 'node:events';
import { createServer, type Server, type ServerResponse } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { afterEach, describe, expect, it } from '@jest/globals';
import { guardPipelining, MAX_PIPELINED } from './pipelining.js';

describe('pipelined requests', () => {
  let server: Server;
  afterEach(() => server.close().closeAllConnections());

  async function send(count: number) {
    const responses: ServerResponse[] = [];
    const closed: Promise<unknown>[] = [];
    server = createServer((_, response) => {
      closed.push(once(response, 'close'));
      if (responses.push(response) === count) server.emit('received');
    });
    guardPipelining(server);
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const client = connect((server.address() as AddressInfo).port, '127.0.0.1');
    client.write('GET / HTTP/1.1\r\nHost: localhost\r\n\r\n'.repeat(count));
    await once(server, 'received');
    return { client, responses, closed: Promise.all(closed) };
  }

  it('are answered in order, up to the limit', async () => {
    const { client, responses, closed } = await send(MAX_PIPELINED + 1);
    responses.forEach((response, at) => response.end(`<${at}>`));
    await closed;
    expect((await client.end().toArray()).join('').match(/<\d+>/g)).toEqual(responses.map((_, at) => `<${at}>`));
  });

  it('all emit close when the client disconnects', async () => {
    const { client, responses, closed } = await send(3);
    client.destroy();
    await closed;
    expect(responses.map(({ destroyed }) => destroyed)).toEqual([true, true, true]);
  });

  it('lose their connection above the limit', async () => {
    const { client, closed } = await send(MAX_PIPELINED + 2);
    await closed;
    expect(await client.toArray()).toEqual([]);
  });
});
