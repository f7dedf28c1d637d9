// @tier ci
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { startTestFederation, type NodeFederation } from '../../testing/test-federation.js';

const password = 'correct horse battery';

describe('when a case is assigned to an operator', () => {
  let federation: NodeFederation;
  let path: string;
  beforeAll(async () => {
    federation = await startTestFederation(3);
    const [node] = federation.nodes;
    for (const [name, role] of Object.entries({ ann: 'case-officer', bob: 'admin', cid: 'admin', vic: 'viewer' }))
      await node!.admin('POST', '/operators', { name, role, password });
    await node!.admin('POST', '/operators/cid/disable', {});
    const identity = { surname: 'Practice', givenNames: 'Paula', dateOfBirth: '1990-01-01' };
    path = `/cases/${(await node!.admin('POST', '/practice', { identity })).claimId}`;
  });
  afterAll(() => federation.stop());

  const ask = (method: string, at: string, body?: object) => federation.nodes[0]!.admin(method, at, body);
  const assign = (operator: string | null, at = path) => ask('PUT', `${at}/assignee`, { operator });

  it('lists the operators who may vote, and shows and clears the assignee', async () => {
    expect(await ask('GET', '/officers')).toEqual({ officers: ['ann', 'bob'] });
    await assign('Ann');
    expect(await ask('GET', path)).toMatchObject({ assignedTo: 'ann' });
    expect((await ask('GET', '/cases')).cases).toMatchObject([{ assignedTo: 'ann' }]);
    await assign(null);
    expect(await ask('GET', path)).toMatchObject({ assignedTo: null });
  });

  it.each(['vic', 'cid', 'nobody'])('throws OPERATOR_NOT_FOUND for %s, who may not vote', async (name) => {
    await expect(assign(name)).rejects.toThrow('OPERATOR_NOT_FOUND');
  });

  it('throws CLAIM_NOT_FOUND for an unknown case', async () => {
    await expect(assign('ann', `/cases/${'A'.repeat(43)}`)).rejects.toThrow('CLAIM_NOT_FOUND');
  });
});
