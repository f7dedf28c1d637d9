// @tier full
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { encodeBase64url, generateSigningKeyPair, systemRng, utf8 } from '@wardkeep/crypto/internal';
import '@wardkeep/testing';
import { request as httpRequest, type IncomingMessage } from 'node:http';
import { CorruptGuardian } from '../../faults/corrupt-guardian.js';
import { signPeerRequest, type PeerRequest, type SignedPeerRequest } from '../../faults/peer-request.js';
import { callConsole, RunningFederation, type GuardianNode } from '../harness/index.js';

const password = 'correct horse battery';
const HOUR_MS = 3_600_000;
/** Paths with parameters need something in their place. */
const filled = (path: string): string => path.replace(/\{\w+\}/g, 'x');

interface Route {
  readonly method: string;
  readonly path: string;
  readonly listener: 'public' | 'admin' | 'console' | 'every';
  readonly caller: string;
}
interface Answer {
  readonly status: number;
  readonly code: string | undefined;
  readonly headers: Headers;
}

async function ask(url: string, options: RequestInit = {}): Promise<Answer> {
  const response = await fetch(url, options);
  const contentType = response.headers.get('content-type') ?? '';
  // A stream of events does not end by itself.
  if (contentType.startsWith('text/event-stream')) await response.body?.cancel();
  const text = response.bodyUsed ? '' : await response.text();
  const isJson = /^application\/(problem\+)?json\b/.test(contentType);
  const body = (isJson ? JSON.parse(text) : {}) as { code?: string };
  return { status: response.status, code: body.code, headers: response.headers };
}
const codeOf = ({ status, code }: Answer): string => `${String(status)} ${code ?? 'ok'}`;

let federation: RunningFederation;
let node: GuardianNode;
let routes: Route[];

const call = ({ method, path }: Route, base: string, token?: string): Promise<Answer> =>
  ask(`${base}${filled(path)}`, {
    method,
    headers: {
      ...(method === 'POST' ? { 'content-type': 'application/json' } : {}),
      ...(token === undefined ? {} : { authorization: `Bearer ${token}` }),
    },
    ...(method === 'POST' ? { body: '{}' } : {}),
  });
const logIn = async (name: string, secret = password): Promise<{ token: string; loginId: string; code?: string }> => {
  const response = await fetch(`${node.adminUrl}/admin/v1/login`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ name, password: secret }),
  });
  return (await response.json()) as { token: string; loginId: string };
};

beforeAll(async () => {
  federation = await RunningFederation.found({ inProcess: true, processes: [1], guardians: 3 });
  node = federation.at(1);
  for (const role of ['viewer', 'case-officer', 'admin']) {
    await node.post('/admin/v1/operators', { name: role, role, password });
  }
  const { paths } = (await (await fetch(`${node.directUrl}/openapi.json`)).json()) as {
    paths: Record<string, Record<string, { 'x-listener': Route['listener']; 'x-caller': string }>>;
  };
  routes = Object.entries(paths).flatMap(([path, methods]) =>
    Object.entries(methods).map(([method, about]) => ({
      method: method.toUpperCase(),
      path,
      listener: about['x-listener'],
      caller: about['x-caller'],
    })),
  );
});
afterAll(() => federation?.close());

const guarded = (): Route[] => routes.filter(({ listener, caller }) => listener === 'admin' && caller !== 'anyone');

describe('when every route of a node is called', () => {
  it('finds the routes of each listener in the OpenAPI document', () => {
    const count = (listener: string): number => routes.filter((route) => route.listener === listener).length;
    expect(count('public')).toBeGreaterThanOrEqual(18);
    expect(count('admin')).toBeGreaterThanOrEqual(25);
    expect([count('console'), count('every')]).toEqual([4, 3]);
  });

  it('throws UNAUTHENTICATED for a missing, invalid or logged-out token', async () => {
    const ended = await logIn('admin');
    await ask(`${node.adminUrl}/admin/v1/logout`, {
      method: 'POST',
      headers: { authorization: `Bearer ${ended.token}` },
    });
    const wrong = [undefined, '', 'A'.repeat(43), 'nonsense', ended.token, ended.loginId, `${ended.token}A`];
    for (const route of guarded()) {
      for (const token of wrong) {
        const answer = await call(route, node.adminUrl, token);
        expect(`${route.path} ${codeOf(answer)}`).toBe(`${route.path} 401 UNAUTHENTICATED`);
        expect(answer.headers.get('www-authenticate')).toBe('Bearer');
      }
    }
  });

  it('throws UNAUTHENTICATED for a session that is revoked, idle for an hour, or 12 hours old', async () => {
    const { token } = await logIn('admin');
    const me = (asked: string): Promise<Answer> =>
      ask(`${node.adminUrl}/admin/v1/me`, { headers: { authorization: `Bearer ${asked}` } });
    expect(codeOf(await me(token))).toBe('200 ok');
    const other = await logIn('viewer');
    const revoked = await ask(`${node.adminUrl}/admin/v1/logins/${other.loginId}`, {
      method: 'DELETE',
      headers: { authorization: `Bearer ${token}` },
    });
    expect(revoked.status).toBe(204);
    expect(codeOf(await me(other.token))).toBe('401 UNAUTHENTICATED');
    try {
      const idle = await logIn('admin');
      node.shiftClock(HOUR_MS + 60_000);
      await new Promise((resolve) => setTimeout(resolve, 60));
      for (const route of guarded()) expect((await call(route, node.adminUrl, idle.token)).status).toBe(401);
      const busy = await logIn('admin');
      for (let shift = 2; shift <= 12; shift += 0.75) {
        node.shiftClock(HOUR_MS * (shift - 0.25));
        await new Promise((resolve) => setTimeout(resolve, 60));
        expect(`${String(shift)} ${codeOf(await me(busy.token))}`).toBe(`${String(shift)} 200 ok`);
      }
      node.shiftClock(HOUR_MS * 13.25);
      await new Promise((resolve) => setTimeout(resolve, 60));
      expect(codeOf(await me(busy.token))).toBe('401 UNAUTHENTICATED');
    } finally {
      node.shiftClock(0);
      await new Promise((resolve) => setTimeout(resolve, 60));
    }
  });

  it("throws FORBIDDEN exactly when the operator's role is too low", async () => {
    const rank = ['viewer', 'case-officer', 'admin'];
    for (const role of rank) {
      const { token } = await logIn(role);
      for (const route of guarded()) {
        if (route.path.endsWith('/logout')) continue;
        // It would do what it says.
        if (role === 'admin' && route.path.endsWith('/v1/seal')) continue;
        const { status, code } = await call(route, node.adminUrl, token);
        const isForbidden = rank.indexOf(role) < rank.indexOf(route.caller);
        expect(`${role} ${route.path} ${String(code === 'FORBIDDEN' && status === 403)}`).toBe(
          `${role} ${route.path} ${String(isForbidden)}`,
        );
        expect(status).not.toBe(401);
      }
    }
  });

  it('throws NOT_FOUND for a route that is called on the wrong listener', async () => {
    const { token } = await logIn('admin');
    for (const route of routes) {
      if (route.listener === 'every') continue;
      const doors = { public: node.directUrl, admin: node.adminUrl };
      for (const [door, base] of Object.entries(doors)) {
        if (door === route.listener) continue;
        expect(`${door} ${route.path} ${codeOf(await call(route, base, token))}`).toBe(
          `${door} ${route.path} 404 NOT_FOUND`,
        );
      }
    }
    const socket = `${node.folder}/node.sock`;
    for (const { method, path } of routes.filter(({ listener }) => listener === 'public')) {
      await expect(callConsole(socket, method, filled(path), {})).rejects.toMatchObject({ code: 'NOT_FOUND' });
    }
  });

  it('throws LOGIN_LOCKED after five wrong passwords, even for the right one', async () => {
    await node.post('/admin/v1/operators', { name: 'locked', role: 'viewer', password });
    for (let at = 0; at < 5; at++) expect((await logIn('locked', `wrong ${String(at)}`)).code).toBe('LOGIN_REFUSED');
    expect((await logIn('locked')).code).toBe('LOGIN_LOCKED');
    await node.restart();
    await node.untilReady();
    expect((await logIn('locked')).code).toBe('LOGIN_LOCKED');
    expect((await logIn('nobody')).code).toBe('LOGIN_REFUSED');
    await node.post('/admin/v1/operators/locked/reset', { password: `${password} anew` });
    expect((await logIn('locked', `${password} anew`)).token).toMatch(/^[\w-]{43}$/);
  });
});

describe('when the peer routes authenticate a request', () => {
  let honest: PeerRequest;
  const send = ({ path, body, headers }: SignedPeerRequest, to = node): Promise<Answer> =>
    ask(`${to.directUrl}${path}`, { method: 'POST', headers, body });
  const header = (signed: SignedPeerRequest): string => signed.headers['wardkeep-peer'] ?? '';

  beforeAll(async () => {
    const [one, two] = [await CorruptGuardian.of(node, 1), await CorruptGuardian.of(federation.at(2), 2)];
    honest = { index: 2, key: two.signing, recipientKey: one.key, path: '/peer/v1/offer', content: { ids: [] } };
  });

  it('accepts a signed request once, and rejects a replayed push even after a restart', async () => {
    const asking = signPeerRequest(honest);
    const telling = signPeerRequest({ ...honest, path: '/peer/v1/push', content: { statements: [] } });
    for (const signed of [asking, telling]) {
      expect(codeOf(await send(signed))).toBe('200 ok');
      expect(codeOf(await send(signed))).toBe('401 PEER_NONCE_USED');
    }
    await node.restart();
    await node.untilReady();
    expect(codeOf(await send(telling))).toBe('401 PEER_NONCE_USED');
    expect(codeOf(await send(signPeerRequest(honest)))).toBe('200 ok');
  });

  it('throws PEER_CLOCK_SKEW for a timestamp that is more than 60 seconds off', async () => {
    // Guardian 3 runs in this process, so this stops its clock too.
    const recipient = federation.at(3);
    const { key: recipientKey } = await CorruptGuardian.of(recipient, 3);
    const now = Date.now();
    const stopped = jest.spyOn(Date, 'now').mockReturnValue(now);
    const sendShifted = async (shift: number): Promise<string> =>
      codeOf(await send(signPeerRequest({ ...honest, recipientKey, timestamp: now + shift }), recipient));
    try {
      for (const shift of [-60_001, 60_001]) expect(await sendShifted(shift)).toBe('401 PEER_CLOCK_SKEW');
      for (const shift of [-60_000, 60_000]) expect(await sendShifted(shift)).toBe('200 ok');
    } finally {
      stopped.mockRestore();
    }
  });

  it('rejects a wrong signer, recipient, path, nonce or body, and a missing signature', async () => {
    const stranger = generateSigningKeyPair(systemRng);
    const good = signPeerRequest(honest);
    const three = await CorruptGuardian.of(federation.at(3), 3);
    const cases: Record<string, SignedPeerRequest> = {
      'no header': { ...good, headers: { 'content-type': 'application/json' } },
      'an empty header': { ...good, headers: { ...good.headers, 'wardkeep-peer': '' } },
      'a bearer token': { ...good, headers: { ...good.headers, 'wardkeep-peer': `Bearer ${'A'.repeat(43)}` } },
      'the key of a stranger': signPeerRequest({ ...honest, key: stranger }),
      'the index of another guardian': signPeerRequest({ ...honest, index: 3 }),
      'an index that nobody has': signPeerRequest({ ...honest, index: 9 }),
      'the index of the recipient': signPeerRequest({ ...honest, index: 1 }),
      'a request to another guardian': signPeerRequest({ ...honest, recipientKey: three.key }),
      'another path': { ...signPeerRequest({ ...honest, content: { after: 0, limit: 1 } }), path: '/peer/v1/pull' },
      'another nonce': {
        ...good,
        headers: {
          ...good.headers,
          'wardkeep-peer': header(good).replace(/^(\d+\.\d+)\.[^.]+/, `$1.${encodeBase64url(systemRng.bytes(16))}`),
        },
      },
    };
    for (const [name, request] of Object.entries(cases)) {
      expect(`${name}: ${codeOf(await send(request))}`).toBe(`${name}: 401 PEER_UNAUTHENTICATED`);
    }
    const other = utf8(JSON.stringify({ ids: [encodeBase64url(systemRng.bytes(32))] }));
    expect(codeOf(await send({ ...signPeerRequest(honest), body: other }))).toBe('401 BODY_DIGEST_MISMATCH');
    const closed = routes.filter(({ caller }) => caller === 'peer (header)');
    expect(closed.length).toBeGreaterThanOrEqual(4);
    for (const route of closed) expect(codeOf(await call(route, node.directUrl))).toBe('401 PEER_UNAUTHENTICATED');
    expect(codeOf(await send(good, federation.at(3)))).toBe('401 PEER_UNAUTHENTICATED');
  });
});

describe('when a browser makes a cross-origin request', () => {
  const origin = 'https://evil.example';
  const preflight = (url: string): Promise<Answer> =>
    ask(url, { method: 'OPTIONS', headers: { origin, 'access-control-request-method': 'POST' } });

  it('allows CORS on the client routes only', async () => {
    for (const { path, listener } of routes) {
      if (listener === 'every') continue;
      const isOpen = listener === 'public' && !path.startsWith('/peer/');
      const base = listener === 'public' ? node.directUrl : node.adminUrl;
      const { headers } = await preflight(`${base}${filled(path)}`);
      expect(`${path} ${String(headers.get('access-control-allow-origin'))}`).toBe(`${path} ${isOpen ? '*' : 'null'}`);
      expect(headers.get('access-control-allow-credentials')).toBeNull();
    }
  });

  it('sends CSP, nosniff, referrer, HSTS and no-store headers', async () => {
    for (const url of [`${node.directUrl}/v1/federation`, `${node.adminUrl}/admin/v1/me`, `${node.directUrl}/none`]) {
      const { headers } = await ask(url);
      expect(headers.get('content-security-policy')).toBe("default-src 'none';frame-ancestors 'none'");
      expect(headers.get('x-content-type-options')).toBe('nosniff');
      expect(headers.get('referrer-policy')).toBe('no-referrer');
      expect(headers.get('strict-transport-security')).toMatch(/^max-age=\d{8}/);
      expect(headers.get('x-powered-by')).toBeNull();
    }
    for (const url of [`${node.directUrl}/v1/federation`, `${node.adminUrl}/admin/v1/me`]) {
      expect((await ask(url)).headers.get('cache-control')).toBe('no-store');
    }
  });
});

describe('when the admin listener gets a foreign Host header (DNS rebinding)', () => {
  const reach = (host: string, options: { method: string; path: string; headers?: object }, content = '') =>
    new Promise<IncomingMessage>((resolve, reject) => {
      const { hostname, port } = new URL(node.adminUrl);
      const headers = { ...options.headers, host };
      httpRequest({ ...options, hostname, port, headers }, (response) => resolve(response.resume()))
        .on('error', reject)
        .end(content);
    });

  it('responds with 421, even to a valid login', async () => {
    const headers = { 'content-type': 'application/json' };
    const login = { method: 'POST', path: '/admin/v1/login', headers };
    const known = JSON.stringify({ name: 'admin', password });
    const { port, host: own } = new URL(node.adminUrl);
    for (const host of ['evil.example', `evil.example:${port}`]) {
      const refused = await reach(host, login, known);
      expect([refused.statusCode, refused.headers['set-cookie']]).toEqual([421, undefined]);
      expect((await reach(host, { method: 'GET', path: '/' })).statusCode).toBe(421);
    }
    expect((await reach(own, login, known)).statusCode).toBe(200);
  });
});
