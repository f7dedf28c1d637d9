import { beforeAll, describe, expect, it } from '@jest/globals';
import { parseEnvelopeOf } from '@wardkeep/protocol/internal';
import { buildFederation, inMemoryNodes, type Fault, type InMemoryNodes, type TestFederation } from '@wardkeep/testing';
import { memoryStore } from '../core/index.js';
import { enrolledOwner } from './enrolled-owner.fixture.js';
import { deviceOf } from '../federation/epoch-transition.fixture.js';
import { fetchPushKeys, subscribeToPush } from './subscribe-to-push.js';

const endpoint = 'https://push.example/send/abc';

describe('when a browser subscribes to push messages', () => {
  let federation: TestFederation;
  let nodes: InMemoryNodes;
  let enrolled: string;
  beforeAll(async () => {
    federation = buildFederation({ guardians: 3 });
    nodes = inMemoryNodes(federation);
    ({ enrolled } = await enrolledOwner(federation, nodes));
  });

  it('fetches each guardian’s key, and has none for one that is down or responds with something else', async () => {
    const keys: Fault = async ({ url }) => {
      if (url === `${federation.guardians[0]!.url}/v1/push-key`) return { status: 200, body: { key: 'first' } };
      if (url.startsWith(federation.guardians[1]!.url)) return { status: 200, body: { key: 7 } };
      throw new Error('connection refused');
    };
    expect(await fetchPushKeys(deviceOf(memoryStore(enrolled), nodes.transport, keys))).toEqual({
      wanted: 2,
      guardians: ['first', null, null].map((key, at) => ({ index: at + 1, key })),
    });
  });

  it('sends the endpoint in a check-up request, only to the guardian that is named', async () => {
    const asked: string[] = [];
    const listen: Fault = (request, next) => {
      if (request.path === '/v1/owner/check-up') {
        const { body } = parseEnvelopeOf((request.body as { request: string }).request, 'check-up-request');
        asked.push(`${new URL(request.url).origin} ${String(body.guardianIndex)} ${String(body.push)}`);
      }
      return next(request);
    };
    const { url, index } = federation.guardians[1]!;
    const device = deviceOf(memoryStore(enrolled), nodes.transport, listen);
    expect(await subscribeToPush(device, { endpoint, guardian: index })).toBe(1);
    expect(asked).toEqual([`${new URL(url).origin} ${String(index)} ${endpoint}`]);
  });

  it('throws NOT_ENROLLED if the guardian holds no backup, and so keeps no subscription', async () => {
    const device = deviceOf(memoryStore(enrolled), inMemoryNodes(federation).transport);
    const asked = subscribeToPush(device, { endpoint, guardian: 2 });
    await expect(asked).rejects.toMatchObject({ code: 'NOT_ENROLLED' });
  });

  it('throws NOT_ENROLLED for an index that no guardian has', async () => {
    const device = deviceOf(memoryStore(enrolled), nodes.transport);
    const asked = subscribeToPush(device, { endpoint, guardian: 9 });
    await expect(asked).rejects.toMatchObject({ code: 'NOT_ENROLLED' });
  });
});
