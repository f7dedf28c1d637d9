// @tier ci
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { afterAll, afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import { FakeClock } from '../../testing/fake-clock.js';
import { startTestNode, type TestNode } from '../../testing/test-node.js';

const CLAIMS = '/v1/claims';
const KIBIBYTE = 1024;
const RATES = { claim: { perMinute: 60_000, burst: 100_000 }, default: { perMinute: 60_000, burst: 100_000 } };

describe('when anonymous clients exceed the HTTP limits', () => {
  let node: TestNode;
  let sockets: Socket[] = [];
  beforeAll(async () => {
    node = await startTestNode({ file: { rateLimits: RATES, loopbackRateFactor: 1 } });
  });
  afterEach(() => {
    for (const socket of sockets) socket.destroy();
    sockets = [];
  });
  afterAll(() => node.stop());

  /** Connects to the public listener, with promises for the first response data and the close. */
  const dial = () => {
    const socket = connect(node.running.ports.public, '127.0.0.1').on('error', () => undefined);
    sockets.push(socket);
    let text = '';
    socket.on('data', (chunk: Buffer) => (text += chunk.toString()));
    const answer = new Promise<string>((resolve) => socket.on('data', () => resolve(text)));
    const closed = new Promise<void>((resolve) => socket.on('close', () => resolve()));
    return { socket, answer, closed };
  };
  /** Sends the headers and part of the body, then stalls. */
  const begin = (path: string, length: number, part: string) => {
    const dialled = dial();
    dialled.socket.write(
      `POST ${path} HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\nContent-Length: ${length}\r\n\r\n${part}`,
    );
    return dialled;
  };
  const post = async (path: string, raw: string) => {
    const begun = performance.now();
    const { body } = await node.call('public', 'POST', path, { raw });
    return { body, code: body.code as string, ms: performance.now() - begun };
  };

  it('throws JSON_TOO_COMPLEX for too many values or too much nesting', async () => {
    for (const raw of [`[${'[],'.repeat(100_000)}0]`, '['.repeat(200_000), `{"a":${'{"a":'.repeat(20)}`])
      expect((await post(CLAIMS, raw)).code).toBe('JSON_TOO_COMPLEX');
  });

  it('throws BODY_TOO_LARGE for JSON above 512 KiB on public routes', async () => {
    const raw = ' '.repeat(512 * KIBIBYTE + 1);
    const paths = ['statements', 'claims', 'claims/query', 'attempts/ticket', 'attempts/evaluate', 'releases'];
    for (const path of ['enrolments/commit', 'owner/check-up', 'federation/currency', ...paths])
      expect((await post(`/v1/${path}`, raw)).code).toBe('BODY_TOO_LARGE');
    for (const path of ['proposal', 'signatures', 'preflight'])
      expect((await post(`/ceremony/v1/${path}`, raw)).code).toBe('BODY_TOO_LARGE');
  });

  it('keeps an error response under 4 KiB, however many fields are invalid', async () => {
    const names = Object.fromEntries(Array.from({ length: 5000 }, (_, at) => [`${'x'.repeat(30)}${at}`, 1]));
    const wrong = { claim: 7, parcels: Array.from({ length: 1500 }, () => ({ index: 'x', sealed: 1 })) };
    for (const value of [names, { ['y'.repeat(200_000)]: 1 }, wrong, { ...wrong, ...names }, [names]]) {
      const { body, code } = await post(CLAIMS, JSON.stringify(value));
      expect(code).toBe('BODY_INVALID');
      expect(JSON.stringify(body).length).toBeLessThan(4 * KIBIBYTE);
    }
  });

  it('accepts small bodies while unfinished ones fill an address’s budget', async () => {
    const part = ' '.repeat(500 * KIBIBYTE);
    const begun = Array.from({ length: 90 }, () => begin(CLAIMS, 511 * KIBIBYTE, part));
    const refused = await Promise.race(begun.map(({ answer }) => answer));
    expect(refused).toMatch(/^HTTP\/1\.1 503 /);
    expect(refused).toContain('"code":"OVERLOADED"');
    const small = await post(CLAIMS, '{}');
    expect(small.code).toBe('BODY_INVALID');
    expect(small.ms).toBeLessThan(2000);
    expect((await post(CLAIMS, `{"a":"${'x'.repeat(100 * KIBIBYTE)}"}`)).code).toBe('OVERLOADED');
    for (const { socket } of begun) socket.destroy();
    await Promise.all(begun.map(({ closed }) => closed));
    let code = 'OVERLOADED';
    for (let waited = 0; code === 'OVERLOADED' && waited < 50; waited++)
      ({ code } = await post(CLAIMS, `{"a":"${'x'.repeat(100 * KIBIBYTE)}"}`));
    expect(code).toBe('BODY_INVALID');
  }, 30_000);

  it('reassembles a body that arrives byte by byte', async () => {
    const { socket, answer } = dial();
    const text = JSON.stringify({ claim: 'é'.repeat(5000) });
    const chunks = [...Buffer.from(text)].map((byte) => Buffer.from([0x31, 13, 10, byte, 13, 10]));
    const head = 'Host: x\r\nContent-Type: application/json\r\nTransfer-Encoding: chunked\r\n\r\n';
    socket.write(`POST ${CLAIMS} HTTP/1.1\r\n${head}`);
    socket.write(Buffer.concat([...chunks, Buffer.from('0\r\n\r\n')]));
    const [, json = ''] = (await answer).split('\r\n\r\n');
    const { code, issues } = JSON.parse(json) as { code: string; issues: { path: string }[] };
    expect([code, issues.map(({ path }) => path)]).toEqual(['BODY_INVALID', ['parcels']]);
  });

  it('throws BODY_TOO_SLOW for a stalled body', async () => {
    const begunAt = performance.now();
    const { answer } = begin(CLAIMS, 100, '{');
    expect(await answer).toMatch(/^HTTP\/1\.1 408 [^]*"code":"BODY_TOO_SLOW"/);
    expect(performance.now() - begunAt).toBeLessThan(15_000);
  }, 20_000);

  it('serves an address that holds every connection, by closing its oldest', async () => {
    const oldest = dial();
    await once(oldest.socket, 'connect');
    for (let open = 1; open < 1000; open++) await once(dial().socket, 'connect');
    expect((await node.call('public', 'GET', '/health/live')).status).toBe(200);
    await oldest.closed;
  });
});

describe('when a node is behind a proxy', () => {
  let node: TestNode;
  beforeAll(async () => {
    const rateLimits = { lookup: { perMinute: 1, burst: 2 } };
    node = await startTestNode({ file: { behindProxy: true, rateLimits, loopbackRateFactor: 100 } });
  });
  afterAll(() => node.stop());

  const ask = async (forwarded: string): Promise<number> =>
    (await node.call('public', 'GET', '/v1/federation', { headers: { 'x-forwarded-for': forwarded } })).status;
  const limited = async (...forwarded: readonly string[]): Promise<boolean[]> => {
    const answers = [];
    for (const each of forwarded) answers.push((await ask(each)) === 429);
    return answers;
  };

  it.each([
    ['an address with ports', ['203.0.113.8:1', '203.0.113.8:2', '203.0.113.8']],
    ['a /64 with ports', ['[2001:db8::1]:1', '[2001:db8::2]:2', '2001:db8::3']],
    ['an IPv4 address and its IPv6-mapped forms', ['::ffff:203.0.113.9', '[::ffff:cb00:7109]:1', '203.0.113.9']],
    ['all unparsable addresses', ['unknown', '_a:1', '<script>']],
    ['an address with spoofed earlier hops', ['192.0.2.1, 203.0.113.10', '192.0.2.2, 203.0.113.10', '203.0.113.10']],
  ])('rate-limits %s as one client', async (_, forwarded) => {
    expect(await limited(...forwarded)).toEqual([false, false, true]);
  });

  it.each([
    ['a forwarded loopback address gets no higher rate', {}, ['127.0.0.1', '::1', '127.0.0.9']],
    [
      'an unlisted proxy cannot choose its address',
      { trustedProxies: ['192.0.2.1'], loopbackRateFactor: 1 },
      ['203.0.113.1', '203.0.113.2', '203.0.113.3'],
    ],
  ])('%s', async (_, settings, addresses) => {
    const rateLimits = { lookup: { perMinute: 1, burst: 2 } };
    const own = await startTestNode({ file: { behindProxy: true, rateLimits, ...settings } });
    try {
      const answers = [];
      for (const address of addresses)
        answers.push(await own.call('public', 'GET', '/v1/federation', { headers: { 'x-forwarded-for': address } }));
      expect(answers.map(({ status }) => status === 429)).toEqual([false, false, true]);
    } finally {
      await own.stop();
    }
  });

  it('rate-limits different IPv4-mapped addresses separately', async () => {
    const forwarded = ['20', '20', '21', '21', '22'].map((host) => `::ffff:203.0.113.${host}`);
    expect(await limited(...forwarded)).toEqual(Array(5).fill(false));
  });
});

describe('when the wall clock is set back', () => {
  it('still refills rate limits', async () => {
    const clock = new FakeClock(Date.now());
    const rateLimits = { lookup: { perMinute: 1200, burst: 1 } };
    const node = await startTestNode({ clock, file: { rateLimits, loopbackRateFactor: 1 } });
    const ask = async () => (await node.call('public', 'GET', '/v1/federation')).status;
    await ask();
    clock.time -= 3_600_000;
    await new Promise((resolve) => setTimeout(resolve, 200));
    expect(await ask()).not.toBe(429);
    await node.stop();
  });
});

describe('when the admin listener checks the Host header', () => {
  let node: TestNode;
  beforeAll(async () => {
    node = await startTestNode({ file: { adminUrl: 'https://admin.guardian.example' } });
  });
  afterAll(() => node.stop());

  const ask = async (host: string, path = '/admin/v1/login', method = 'POST') =>
    (await node.call('admin', method, path, { raw: '{}', headers: { host } })).body.code as string;

  it('accepts loopback hosts and the host of adminUrl', async () => {
    const port = String(node.running.ports.admin);
    for (const host of [`localhost:${port}`, `127.0.0.1:${port}`, `[::1]:${port}`, 'admin.guardian.example'])
      expect(await ask(host)).toBe('BODY_INVALID');
  });

  it('throws HOST_REFUSED for any other host, on every path', async () => {
    const port = String(node.running.ports.admin);
    const names = ['evil.example', `evil.example:${port}`, `localhost.evil.example:${port}`, `10.0.0.1:${port}`];
    for (const host of [...names, 'localhost', 'localhost:1', 'x@localhost', `localhost:${port}/`])
      expect(await ask(host)).toBe('HOST_REFUSED');
    for (const path of ['/', '/health/ready', '/openapi.json', '/admin/v1/me'])
      expect(await ask(`evil.example:${port}`, path, 'GET')).toBe('HOST_REFUSED');
    const answer = await node.call('admin', 'GET', '/', { headers: { host: 'evil.example' } });
    expect(answer.status).toBe(421);
    expect((await node.call('public', 'GET', '/health/live', { headers: { host: 'evil.example' } })).status).toBe(200);
  });
});
