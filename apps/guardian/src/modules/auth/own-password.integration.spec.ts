// @tier ci
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { FakeClock } from '../../testing/fake-clock.js';
import { startTestNode, type TestNode } from '../../testing/test-node.js';

const password = 'correct horse battery';
const chosen = 'a better horse, a better battery';

describe('when operators change their own password', () => {
  let node: TestNode;
  let token: string;
  const logIn = (as: string) => node.call('admin', 'POST', '/admin/v1/login', { body: { name: 'vic', password: as } });
  const change = (current: string, next = chosen) =>
    node.call('admin', 'PUT', '/admin/v1/me/password', { token, body: { current, password: next } });
  const meOf = async (login: string) => (await node.call('admin', 'GET', '/admin/v1/me', { token: login })).status;

  beforeEach(async () => {
    node = await startTestNode({ clock: new FakeClock() });
    await node.call('console', 'POST', '/admin/v1/operators', { body: { name: 'vic', role: 'viewer', password } });
    token = (await logIn(password)).body.token;
  });
  afterEach(() => node.stop());

  it('accepts only the new password, revokes their other logins, and audits the change', async () => {
    const other = (await logIn(password)).body.token as string;
    expect((await change(password)).status).toBe(204);
    expect([await meOf(token), await meOf(other)]).toEqual([200, 401]);
    expect((await logIn(password)).body.code).toBe('LOGIN_REFUSED');
    expect((await logIn(chosen)).status).toBe(200);
    const { entries } = (await node.call('admin', 'GET', '/admin/v1/audit', { token })).body;
    expect(entries).toContainEqual(
      expect.objectContaining({ who: 'vic', via: 'admin', action: 'operator.password', subject: 'vic' }),
    );
    expect(node.lines.join('')).not.toContain(chosen);
  });

  it('keeps the logins of other operators', async () => {
    await node.call('console', 'POST', '/admin/v1/operators', { body: { name: 'eva', role: 'admin', password } });
    const body = { name: 'eva', password };
    const eva = (await node.call('admin', 'POST', '/admin/v1/login', { body })).body.token as string;
    expect((await change(password)).status).toBe(204);
    expect(await meOf(eva)).toBe(200);
  });

  it('accepts only one of two concurrent changes', async () => {
    const both = await Promise.all([change(password), change(password, `${chosen}!`)]);
    expect(both.filter(({ status }) => status === 204)).toHaveLength(1);
  });

  it('throws STEP_UP_REFUSED for a wrong current password, and LOGIN_LOCKED after five', async () => {
    const codes: string[] = [];
    for (let look = 0; look < 6; look++) codes.push((await change(`guess ${look}`)).body.code as string);
    expect(codes).toEqual([...Array<string>(5).fill('STEP_UP_REFUSED'), 'LOGIN_LOCKED']);
    expect(await meOf(token)).toBe(200);
  });

  it('throws BODY_INVALID for a password that is too short', async () => {
    expect((await change(password, 'short')).body.code).toBe('BODY_INVALID');
  });
});
