import { describe, expect, it } from '@jest/globals';
import { NodeClient } from './node.client.js';
import { type PeerResponse, type PeerRequest, PeerTransport, PeerUnreachableError } from './transport.js';

class FakeTransport extends PeerTransport {
  readonly asked: string[] = [];
  down = new Set<string>();
  answer: Omit<PeerResponse, 'elapsedMs'> = { status: 200, body: { ok: true } };

  override async send({ url }: PeerRequest): Promise<PeerResponse> {
    this.asked.push(url);
    if (this.down.has(new URL(url).host)) throw new PeerUnreachableError('CONNECTION_FAILED', 'down');
    return { ...this.answer, elapsedMs: 1 };
  }
}

const setUp = () => {
  const transport = new FakeTransport();
  return { transport, client: new NodeClient(transport) };
};
const GET = { method: 'GET' } as const;
const urls = ['https://a.example/', 'https://b.example/base'];

describe('when a node has several urls', () => {
  it('fails over to the next URL, and tries the working one first afterwards', async () => {
    const { transport, client } = setUp();
    transport.down.add('a.example');
    await client.call(urls, '/x', GET);
    transport.down.clear();
    await client.call(urls, '/x', GET);
    const [a, b] = ['https://a.example/x', 'https://b.example/base/x'];
    expect(transport.asked).toEqual([a, b, b]);
  });

  it('throws NO_URL for an empty list, and the last error when all URLs fail', async () => {
    const { transport, client } = setUp();
    await expect(client.call([], '/x', GET)).rejects.toMatchObject({ code: 'NO_URL' });
    transport.down = new Set(['a.example', 'b.example']);
    await expect(client.call(urls, '/x', GET)).rejects.toMatchObject({ code: 'CONNECTION_FAILED' });
  });
});

describe('when a node returns an error', () => {
  it('throws PeerRejectedError with the node’s code', async () => {
    const { transport, client } = setUp();
    transport.answer = { status: 409, body: { type: 't', title: 't', status: 409, code: 'ALREADY_SEALED', time: 5 } };
    const refusal = { name: 'PeerRejectedError', code: 'ALREADY_SEALED', status: 409 };
    await expect(client.call(urls, '/x', GET)).rejects.toMatchObject(refusal);
  });

  it.each([
    { status: 502, body: undefined },
    { status: 404, body: { message: 'nginx' } },
    { status: 200, body: undefined },
    { status: 302, body: {} },
  ])('treats a response that is not from a node as unreachable: %j', async (answer) => {
    const { transport, client } = setUp();
    transport.answer = answer;
    await expect(client.call(urls, '/x', GET)).rejects.toMatchObject({ name: 'PeerUnreachableError' });
  });
});
