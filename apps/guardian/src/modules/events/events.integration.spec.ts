// @tier ci
import { once } from 'node:events';
import { type ClientRequest, request } from 'node:http';
import { connect } from 'node:net';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { Database } from '../../platform/database/index.js';
import { eventually } from '../../testing/test-federation.js';
import { startTestNode, type TestNode } from '../../testing/test-node.js';
import { SettingsRepository } from '../../platform/settings/settings.repository.js';
import { MAX_STREAMS } from './event-stream.service.js';

const password = 'correct horse battery';

describe('server-sent events', () => {
  let node: TestNode;
  let token: string;
  const open: ClientRequest[] = [];
  const logIn = async (name = 'ann'): Promise<string> =>
    (await node.call('admin', 'POST', '/admin/v1/login', { body: { name, password } })).body.token as string;
  const watch = async () => {
    const stream = { status: 0, text: '', isOver: false };
    await new Promise<void>((resolve, reject) => {
      const sent = request(
        {
          port: node.running.ports.admin,
          host: '127.0.0.1',
          path: '/admin/v1/events',
          agent: false,
          headers: { authorization: `Bearer ${token}` },
        },
        (response) => {
          stream.status = response.statusCode ?? 0;
          response.on('data', (chunk: Buffer) => (stream.text += chunk.toString()));
          response.on('close', () => (stream.isOver = true));
          resolve();
        },
      );
      sent.on('error', reject);
      sent.end();
      open.push(sent);
    });
    return stream;
  };

  beforeEach(async () => {
    node = await startTestNode();
    await node.call('console', 'POST', '/admin/v1/operators', { body: { name: 'ann', role: 'admin', password } });
    token = await logIn();
  });
  afterEach(async () => {
    for (const each of open.splice(0)) each.destroy();
    await node.stop();
  });

  it('name only the kind of data that changed, and end at logout', async () => {
    const stream = await watch();
    await eventually(() => stream.text.includes('data: {"kind":"cases"}'));
    await node.call('console', 'POST', '/admin/v1/operators', { body: { name: 'bob', role: 'viewer', password } });
    await eventually(() => stream.text.includes('data: {"kind":"operators"}'));
    expect(stream.text).not.toContain('bob');
    expect((await node.call('admin', 'POST', '/admin/v1/logout', { token })).status).toBe(204);
    await eventually(() => stream.isOver);
    expect(stream.text).toContain('event: end\n');
  });

  it('announce an evidence upload, which creates no statement', async () => {
    const stream = await watch();
    const told = () => stream.text.split('data: {"kind":"cases"}').length - 1;
    await eventually(() => told() === 1);
    // Simulates an upload through another process of this guardian.
    const settings = node.running.app.get(SettingsRepository, { strict: false });
    await node.running.app
      .get(Database, { strict: false })
      .write((tx) => settings.save(tx, 'newest-evidence', 'digest'));
    await eventually(() => told() > 1);
    expect(told()).toBe(2);
  });

  it('throw EVENTS_FULL for an operator with too many streams, and for no other', async () => {
    const streams = await Promise.all(Array.from({ length: MAX_STREAMS }, watch));
    expect(streams.every(({ status }) => status === 200)).toBe(true);
    const refused = await watch();
    await eventually(() => refused.isOver);
    expect([refused.status, refused.text]).toEqual([503, expect.stringContaining('EVENTS_FULL')]);
    await node.call('console', 'POST', '/admin/v1/operators', { body: { name: 'bob', role: 'viewer', password } });
    token = await logIn('bob');
    expect((await watch()).status).toBe(200);
  });

  const pipeline = async (tokens: readonly string[]) => {
    const socket = connect(node.running.ports.admin, '127.0.0.1');
    const head = `GET /admin/v1/events HTTP/1.1\r\nHost: localhost:${node.running.ports.admin}\r\nAuthorization: Bearer`;
    socket.write(tokens.map((each) => `${head} ${each}\r\n\r\n`).join(''));
    expect(String(await once(socket, 'data'))).toContain('200 OK');
    return socket;
  };

  it('continue after the logout of a stream that waits behind another on its connection', async () => {
    const second = await logIn();
    const socket = await pipeline([token, second]);
    const stream = await watch();
    const told = () => stream.text.split('"operators"').length - 1;
    await node.call('admin', 'POST', '/admin/v1/logout', { token: second });
    await eventually(() => told() > 0);
    const before = told();
    await node.call('console', 'POST', '/admin/v1/operators', { body: { name: 'bob', role: 'viewer', password } });
    await eventually(() => told() > before);
    expect(stream.isOver).toBe(false);
    socket.destroy();
  });

  it('are all freed when a connection with several of them closes', async () => {
    const socket = await pipeline([token, token, token]);
    await once(socket.end(), 'close');
    const streams = await Promise.all(Array.from({ length: MAX_STREAMS }, watch));
    expect(streams.map(({ status }) => status)).toEqual(Array(MAX_STREAMS).fill(200));
  });

  it('do not keep the node from stopping', async () => {
    await watch();
    const start = performance.now();
    await node.running.stop();
    expect(performance.now() - start).toBeLessThan(5000);
  });
});
