// @tier ci
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { portalDigest } from '@wardkeep/protocol/internal';
import { startTestNode, type TestNode } from '../../testing/test-node.js';

const PAGE = '<!doctype html><meta name="csp-nonce" content="__NONCE__"><script type="module" src="./assets/a.js">';
const SCRIPT = `export const text = '${'x'.repeat(5000)}';`;

describe('web apps', () => {
  let folder: string;
  let node: TestNode;
  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), 'wardkeep-web-'));
    for (const app of ['portal', 'admin']) {
      await mkdir(join(folder, app, 'assets'), { recursive: true });
      await writeFile(join(folder, app, 'index.html'), PAGE);
      await writeFile(join(folder, app, 'assets/main-AbCdEf12.js'), SCRIPT);
      await writeFile(join(folder, app, 'assets/client.worker-AbCdEf12.js'), SCRIPT);
      await writeFile(join(folder, app, 'only.txt'), app);
      await writeFile(join(folder, app, 'ada.wkshare'), 'root key');
    }
    await writeFile(join(folder, 'secret.txt'), 'secret');
    node = await startTestNode({ portalApp: join(folder, 'portal'), adminApp: join(folder, 'admin') });
  });
  afterAll(async () => {
    await node.stop();
    await rm(folder, { recursive: true });
  });
  const get = (listener: 'public' | 'admin', path: string, headers: Record<string, string> = {}) =>
    node.call(listener, 'GET', path, { headers });

  it('are each served by their own listener', async () => {
    expect((await get('public', '/only.txt')).body).toBe('portal');
    expect((await get('admin', '/only.txt')).body).toBe('admin');
    expect((await node.call('console', 'GET', '/only.txt')).status).toBe(404);
  });

  it('serve the page uncached, with a fresh CSP nonce', async () => {
    const pages = await Promise.all(['/', '/index.html'].map((path) => get('public', path)));
    const nonces = pages.map(({ headers, body }) => {
      expect(headers['cache-control']).toBe('no-store');
      const nonce = /content="([^"]+)"/.exec(body as string)?.[1] ?? '';
      expect(headers['content-security-policy']).toContain(`style-src 'self' 'nonce-${nonce}'`);
      return nonce;
    });
    expect(new Set(nonces).size).toBe(2);
    const policy = pages[0]?.headers['content-security-policy'] ?? '';
    expect(policy).toContain("default-src 'none'; script-src 'self' 'wasm-unsafe-eval';");
    expect(policy).not.toContain('unsafe-inline');
  });

  it("let the guardian's page reach guardians whom the node does not know, and the admin app only its node", async () => {
    const policyOf = async (listener: 'public' | 'admin') =>
      (await get(listener, '/')).headers['content-security-policy'];
    expect(await policyOf('public')).toContain("connect-src 'self' https: ");
    expect(await policyOf('admin')).toContain("connect-src 'self';");
  });

  it('serve hashed assets as immutable, except for workers', async () => {
    const script = await get('admin', '/assets/main-AbCdEf12.js', { 'accept-encoding': 'gzip' });
    expect(script.headers).toMatchObject({
      'cache-control': 'public, max-age=31536000, immutable',
      'content-type': 'text/javascript; charset=utf-8',
      'content-encoding': 'gzip',
      'x-content-type-options': 'nosniff',
    });
    const worker = await get('public', '/assets/client.worker-AbCdEf12.js');
    expect([worker.body, worker.headers['cache-control']]).toEqual([SCRIPT, 'no-cache']);
    expect(worker.headers['content-security-policy']).toContain("connect-src 'self'");
    const again = await get('public', '/assets/client.worker-AbCdEf12.js', {
      'if-none-match': worker.headers.etag ?? '',
    });
    expect([again.status, again.body]).toEqual([304, '']);
  });

  it.each([
    ['gzip, deflate, br', 'br'],
    ['gzip, br;q=0', 'gzip'],
    ['identity', undefined],
  ])('answer Accept-Encoding "%s" with %s', async (accepted, encoding) => {
    const script = await get('public', '/assets/main-AbCdEf12.js', { 'accept-encoding': accepted });
    expect([script.headers['content-encoding'], script.headers.vary]).toEqual([encoding, 'Accept-Encoding']);
  });

  it('serve no share file that a schedule wrote into their folder', async () => {
    for (const listener of ['public', 'admin'] as const) expect((await get(listener, '/ada.wkshare')).status).toBe(404);
  });

  it('serve no file outside their folder', async () => {
    for (const path of ['/../secret.txt', '/%2e%2e/secret.txt', '/..%2fsecret.txt', '/assets', '/nothing.js']) {
      expect(await get('public', path)).toMatchObject({ status: 404, body: { code: 'NOT_FOUND' } });
    }
    expect((await node.call('public', 'POST', '/', { body: {} })).status).toBe(404);
  });

  it('are described by a file list and a digest that changes with the build', async () => {
    const { body } = await get('public', '/v1/portal');
    expect(body.files).toHaveLength(4);
    expect(body.digest).toBe(portalDigest(body.files));
    await writeFile(join(folder, 'portal', 'index.html'), `${PAGE}<!-- another build -->`);
    expect((await get('public', '/v1/portal')).body.digest).not.toBe(body.digest);
  });

  it('return error codes if they were not built, while the node keeps running', async () => {
    const bare = await startTestNode({ portalApp: join(folder, 'none'), adminApp: join(folder, 'none') });
    try {
      expect((await bare.call('public', 'GET', '/')).body.code).toBe('NOT_FOUND');
      expect((await bare.call('admin', 'GET', '/')).body.code).toBe('NOT_FOUND');
      expect((await bare.call('public', 'GET', '/v1/portal')).body.code).toBe('PORTAL_NOT_SERVED');
      expect((await bare.call('public', 'GET', '/health/live')).status).toBe(200);
    } finally {
      await bare.stop();
    }
  });

  it('throw RATE_LIMITED under a flood', async () => {
    const slow = await startTestNode({
      portalApp: join(folder, 'portal'),
      file: { rateLimits: { page: { perMinute: 1, burst: 2 } }, loopbackRateFactor: 1 },
    });
    try {
      const codes = [];
      for (let i = 0; i < 3; i++) codes.push((await slow.call('public', 'GET', '/only.txt')).body.code);
      expect(codes).toEqual([undefined, undefined, 'RATE_LIMITED']);
    } finally {
      await slow.stop();
    }
  });
});
