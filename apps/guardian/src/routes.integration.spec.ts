import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { ALL_ROUTES } from '@wardkeep/operator';
import type { RouteDeclaration } from '@wardkeep/protocol/internal';
import { listRoutes } from './platform/http/routes.js';
import { FakeClock } from './testing/fake-clock.js';
import { startTestNode, type TestNode } from './testing/test-node.js';

const LONG = 365 * 24 * 60 * 60_000;
const password = 'correct horse battery';

describe('routes', () => {
  let node: TestNode;
  let routes: RouteDeclaration[];
  let expired: string;
  const clock = new FakeClock();

  beforeAll(async () => {
    node = await startTestNode({ clock, file: { loopbackRateFactor: 10_000 } });
    routes = listRoutes(node.running.app);
    const body = { name: 'ann', role: 'admin', password };
    await node.call('console', 'POST', '/admin/v1/operators', { body });
    expired = (await node.call('admin', 'POST', '/admin/v1/login', { body: { name: 'ann', password } })).body.token;
    clock.time += LONG;
  });
  afterAll(() => node.stop());

  const call = async (route: RouteDeclaration, listener: 'public' | 'admin', token?: string): Promise<unknown[]> => {
    const path = route.path.replaceAll(/:\w+/g, 'x');
    const options = { body: {}, ...(token === undefined ? {} : { token }) };
    const { status, body } = await node.call(listener, route.method, path, options);
    return [route.method, route.path, status, body.code];
  };

  it('are exactly the declared routes, each served once', () => {
    expect(routes.filter((route) => !ALL_ROUTES.includes(route)).map(({ path }) => path)).toEqual([]);
    const addressOf = ({ method, path }: RouteDeclaration): string => `${method} ${path}`;
    expect(routes.map(addressOf).sort()).toEqual([...new Set(ALL_ROUTES.map(addressOf))].sort());
  });

  it.each([
    ['no login', () => undefined],
    ['a login that does not exist', () => 'A'.repeat(43)],
    ['an expired login', () => expired],
  ])('for operators throw UNAUTHENTICATED for %s', async (_, token) => {
    const guarded = routes.filter(({ access }) => access.listener === 'admin' && access.role !== 'anyone');
    expect(guarded.length).toBeGreaterThan(5);
    for (const route of guarded) {
      expect(await call(route, 'admin', token())).toEqual([route.method, route.path, 401, 'UNAUTHENTICATED']);
    }
  });

  it('return NOT_FOUND on the wrong listener', async () => {
    expect(routes.length).toBeGreaterThan(5);
    for (const route of routes) {
      const { listener } = route.access;
      for (const other of ['public', 'admin'] as const) {
        if (listener === other || listener === 'every') continue;
        expect(await call(route, other)).toEqual([route.method, route.path, 404, 'NOT_FOUND']);
      }
    }
  });
});
