import { getEventListeners, once } from 'node:events';
import { createServer, type RequestListener, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { gzipSync } from 'node:zlib';
import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { encodeBodyWhole } from '@wardkeep/protocol/internal';
import { AllowedAddresses } from './allowed-addresses.js';
import { HttpPeerTransport } from './http-peer.transport.js';
import { TaskRegistry } from '../../platform/tasks/task-registry.js';

const at = (publicUrl: string, guardianNetworks: readonly string[] = []) =>
  new HttpPeerTransport({ configuredUrl: publicUrl, file: { guardianNetworks } } as never, new TaskRegistry());
const transport = at('http://127.0.0.1:1');
let server: Server;
afterEach(() => {
  transport.close();
  server.closeAllConnections();
  server.close();
});

async function serve(listener: RequestListener): Promise<string> {
  server = createServer(listener);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}/x`;
}
const JSON_HEADERS = { 'content-type': 'application/json; charset=utf-8' };
const LIMITS = { timeoutMs: 20_000, maxResponseBytes: 100 };

describe('when a transfer is slow', () => {
  const KIB = 1024;
  const { setTimeout: realTimeout } = globalThis;
  beforeEach(() => void jest.useFakeTimers({ doNotFake: ['nextTick', 'setImmediate'] }));
  afterEach(() => void jest.useRealTimers());

  /** Responds with one chunk every five seconds. Resolves to the length of the response, or the error code. */
  async function transfer(chunks: readonly number[], options: object): Promise<number | string | undefined> {
    const url = await serve((request) => request.resume());
    const outcome = transport.send({ method: 'POST', url, ...LIMITS, maxResponseBytes: 4096 * KIB, ...options }).then(
      ({ bytes }) => bytes?.length,
      (error: { code: string }) => error.code,
    );
    const [, response] = (await once(server, 'request')) as [unknown, ServerResponse];
    for (const length of chunks) {
      await jest.advanceTimersByTimeAsync(5000);
      if (length > 0) response.write(Buffer.alloc(length));
      await new Promise((resolve) => realTimeout(resolve, 2));
    }
    response.end();
    return outcome;
  }
  const repeat = (count: number, length: number): number[] => Array<number>(count).fill(length);
  const DOWNLOAD = { isDownload: true };
  const UPLOAD = { body: { type: 'application/octet-stream', bytes: new Uint8Array(1024 * KIB) } };

  it.each([
    ['completes a download at the minimum rate', repeat(30, 80 * KIB), DOWNLOAD, 2400 * KIB],
    ['ends a download at half that rate', repeat(30, 40 * KIB), DOWNLOAD, 'PEER_TIMEOUT'],
    ['ends a download that stalls after a fast start', [2048 * KIB, ...repeat(15, 0)], DOWNLOAD, 'PEER_TIMEOUT'],
    ['keeps the fixed limit for other responses', repeat(5, 80 * KIB), {}, 'PEER_TIMEOUT'],
    ['gives an upload its time at the minimum rate', repeat(16, 0), UPLOAD, 0],
    ['gives an upload no more than that', repeat(17, 0), UPLOAD, 'PEER_TIMEOUT'],
  ])('%s', async (_, chunks, options, expected) => {
    expect(await transfer(chunks, options)).toBe(expected);
  });

  it('does not reuse the connection, which the peer may already have closed as idle', async () => {
    await transfer(repeat(8, 80 * KIB), DOWNLOAD);
    let connections = 0;
    server.on('connection', () => (connections += 1)).on('request', (_, response) => response.end());
    await transport.send({
      method: 'GET',
      url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
      ...LIMITS,
    });
    expect(connections).toBe(1);
  });
});

describe('when a request is sent to another node', () => {
  it('sends the body and returns the parsed response', async () => {
    const url = await serve((request, response) => {
      const chunks: Buffer[] = [];
      request.on('data', (chunk: Buffer) => chunks.push(chunk));
      request.on('end', () => response.writeHead(418, JSON_HEADERS).end(Buffer.concat(chunks)));
    });
    const answer = await transport.send({ method: 'POST', url, body: encodeBodyWhole({ ü: 1 }), ...LIMITS });
    expect(answer).toMatchObject({ status: 418, body: { ü: 1 } });
  });

  it('reuses the connection', async () => {
    const ports = new Set<number | undefined>();
    const url = await serve((request, response) => {
      ports.add(request.socket.remotePort);
      response.end('{}');
    });
    for (let count = 0; count < 3; count += 1) await transport.send({ method: 'GET', url, ...LIMITS });
    expect(ports.size).toBe(1);
  });

  it('throws PEER_TIMEOUT when the response does not start or does not end', async () => {
    const url = await serve((request, response) => {
      if (request.method === 'POST') response.write('{');
    });
    await expect(transport.send({ method: 'GET', url, ...LIMITS, timeoutMs: 300 })).rejects.toMatchObject({
      code: 'PEER_TIMEOUT',
    });
    const unended = transport.send({ method: 'POST', url, body: encodeBodyWhole({}), ...LIMITS, timeoutMs: 300 });
    await expect(unended).rejects.toMatchObject({ code: 'PEER_TIMEOUT' });
  });

  it('throws PEER_TIMEOUT on abort, also for requests that wait for a socket', async () => {
    const stop = new AbortController();
    const url = await serve(() => stop.abort());
    const send = () => transport.send({ method: 'GET', url, ...LIMITS, signal: stop.signal });
    const results = await Promise.allSettled(Array.from({ length: 12 }, send));
    expect(results).toMatchObject(Array(12).fill({ reason: { code: 'PEER_TIMEOUT' } }));
    await expect(send()).rejects.toMatchObject({ code: 'PEER_TIMEOUT' });
    expect(getEventListeners(stop.signal, 'abort')).toEqual([]);
  });

  it('throws CONNECTION_FAILED when the connection closes within the body', async () => {
    const url = await serve((_, response) => response.write('{', () => response.destroy()));
    await expect(transport.send({ method: 'GET', url, ...LIMITS })).rejects.toMatchObject({
      code: 'CONNECTION_FAILED',
    });
  });

  it('decompresses a response on request, but not beyond the size limit', async () => {
    const url = await serve((_, response) =>
      response.writeHead(200, { 'content-encoding': 'gzip' }).end(gzipSync('x'.repeat(100))),
    );
    const request = { method: 'GET', url, headers: { 'accept-encoding': 'gzip' }, ...LIMITS } as const;
    expect((await transport.send(request)).bytes).toEqual(Buffer.alloc(100, 'x'));
    await expect(transport.send({ ...request, maxResponseBytes: 99 })).rejects.toMatchObject({
      cause: { code: 'ERR_BUFFER_TOO_LARGE' },
    });
  });

  it('throws ANSWER_TOO_LARGE', async () => {
    const url = await serve((_, response) => response.end(JSON.stringify('x'.repeat(200))));
    await expect(transport.send({ method: 'GET', url, ...LIMITS })).rejects.toMatchObject({ code: 'ANSWER_TOO_LARGE' });
  });

  it('throws CONNECTION_FAILED when nobody listens', async () => {
    const url = await serve(() => undefined);
    server.close();
    await expect(transport.send({ method: 'GET', url, ...LIMITS })).rejects.toMatchObject({
      code: 'CONNECTION_FAILED',
    });
  });

  it('parses only JSON responses within the depth limit', async () => {
    const nested = `${'['.repeat(100)}${']'.repeat(100)}`;
    const url = await serve((request, response) => {
      if (request.method === 'POST') response.writeHead(200, JSON_HEADERS).end(nested);
      else response.writeHead(200, { 'content-type': 'text/html' }).end('{}');
    });
    const page = await transport.send({ method: 'GET', url, ...LIMITS });
    expect([page.body, Buffer.from(page.bytes!).toString()]).toEqual([undefined, '{}']);
    const deep = await transport.send({
      method: 'POST',
      url,
      body: encodeBodyWhole({}),
      ...LIMITS,
      maxResponseBytes: 300,
    });
    expect(deep.body).toBeUndefined();
  });

  it('throws ADDRESS_REFUSED for loopback and private addresses outside guardianNetworks', async () => {
    let connections = 0;
    const url = await serve((_, response) => response.writeHead(200, JSON_HEADERS).end('{}'));
    server.on('connection', () => (connections += 1));
    const { port } = new URL(url);
    const abroad = at('https://self.example');
    // `localhost` is rejected by the address that it resolves to, not by its name.
    for (const host of [
      'localhost',
      '127.0.0.1',
      '127.9.9.9',
      '[::1]',
      '[::ffff:127.0.0.1]',
      '0.0.0.0',
      '2130706433',
    ]) {
      const sent = abroad.send({ method: 'GET', url: `http://${host}:${port}/x`, ...LIMITS });
      await expect(sent).rejects.toMatchObject({ code: 'ADDRESS_REFUSED' });
    }
    // Without the transport, so that a broken check cannot make this test leave the machine.
    const allowed = new AllowedAddresses({ publicUrl: 'https://self.example', guardianNetworks: [] });
    for (const host of ['10.1.2.3', '169.254.169.254', '192.168.1.1', '[fd00::1]', '[fe80::1]', '[64:ff9b::7f00:1]']) {
      expect(() => allowed.requireLiteral(host)).toThrow('not a public address');
    }
    expect(connections).toBe(0);
    const inNetwork = at('https://self.example', ['127.0.0.0/8', '::1/128']);
    await expect(
      inNetwork.send({ method: 'GET', url: `http://localhost:${port}/x`, ...LIMITS }),
    ).resolves.toMatchObject({
      status: 200,
    });
    for (const each of [abroad, inNetwork]) each.close();
  });
});
