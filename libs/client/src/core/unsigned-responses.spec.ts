import { beforeAll, describe, expect, it } from '@jest/globals';
import { PUBLIC_API } from '@wardkeep/protocol/internal';
import {
  buildFederation,
  inMemoryNodes,
  nextGeneration,
  problem,
  type Fault,
  type TestResponse,
} from '@wardkeep/testing';
import { checkUp } from '../check-up/check-up.js';
import { deviceOf } from '../federation/epoch-transition.fixture.js';
import { enrolledOwner } from '../owner/enrolled-owner.fixture.js';
import { veto } from '../owner/veto.js';
import { memoryStore } from './index.js';

const claimId = 'A'.repeat(43);

describe.each(['wardkeep-1', 'wardkeep-2'] as const)('when a proxy writes the responses in %s', (suite) => {
  const federation = buildFederation({ guardians: 3, suite });
  const nodes = inMemoryNodes(federation);
  let owner: Awaited<ReturnType<typeof enrolledOwner>>;
  beforeAll(async () => {
    owner = await enrolledOwner(federation, nodes);
  });
  const device = (...faults: Fault[]) => deviceOf(memoryStore(owner.enrolled), nodes.transport, ...faults);

  it('believes the guardians without it', async () => {
    expect(await checkUp(device())).toMatchObject({ isHeard: true, backups: [{ healthy: 3 }] });
    expect(await veto(device(), { claimId, backupId: owner.backupId })).toHaveLength(3);
  });

  it('learns the new keys of restored guardians, and then believes them', async () => {
    const restored = inMemoryNodes(nextGeneration(nextGeneration(federation, 1), 2));
    const stale = deviceOf(memoryStore(owner.enrolled), restored.transport);
    const outcomes = await veto(stale, { claimId, backupId: owner.backupId });
    expect(outcomes.map(({ outcome }) => outcome)).toEqual(['ok', 'ok', 'ok']);
  });

  it.each<[string, TestResponse]>([
    ['acceptance', { status: 200, body: { results: [{ id: 'x', accepted: true }], epoch: 1 } }],
    ['rejection', problem(409, 'OWNER_KEY_REPLACED')],
    ['error page', { status: 403, body: undefined }],
  ])('counts no guardian for an unsigned %s of a veto', async (_, response) => {
    const proxy: Fault = async (sent, next) => (sent.path === PUBLIC_API.carry.path ? response : next(sent));
    await expect(veto(device(proxy), { claimId, backupId: owner.backupId })).rejects.toMatchObject({
      code: 'TOO_FEW_GUARDIANS',
      got: 0,
    });
  });

  it('does not believe an unsigned check-up without claims, although its health statement is genuine', async () => {
    const proxy: Fault = async (sent, next) => {
      const response = await next(sent);
      if (sent.path !== PUBLIC_API.checkUp.path) return response;
      return { ...response, body: { ...(response.body as object), claims: [], responseSignature: undefined } };
    };
    expect(await checkUp(device(proxy))).toMatchObject({ isHeard: false, backups: [{ healthy: 0 }] });
  });
});
