import { describe, expect, it } from '@jest/globals';
import { generateSigningKeyPair, systemRng } from '@wardkeep/crypto/internal';
import { decodeFrame, encodeBodyWhole, FRAME_TYPE, publicKeyText, signResponse } from '@wardkeep/protocol/internal';
import { drop, problem, scriptedTransport, signedBy, withFaults, type NodeScript } from '@wardkeep/testing';
import { GuardianApi } from './guardian-api.js';
import { fetchTransport } from './transport.js';

const A = 'https://a.example';
const B = 'https://b.example';
const key = generateSigningKeyPair(systemRng);
const signer = { key: publicKeyText(key), rng: systemRng };
const apiTo = (script: NodeScript) =>
  new GuardianApi(1, [A], scriptedTransport([[A, signedBy(key, script)]]), null, signer);
const nonce = 'A'.repeat(43);

describe('when a guardian responds', () => {
  it('returns the parsed response', async () => {
    await expect(apiTo({ currency: () => ({ currency: '{}' }) }).currency({ nonce })).resolves.toEqual({
      currency: '{}',
    });
  });

  it('throws RefusedError with the code and extras of a refusal', async () => {
    const refused = apiTo({ ticket: () => problem(409, 'ATTEMPT_TAKEN', { ticket: 'its last' }) }).ticket({
      request: '{}',
    });
    await expect(refused).rejects.toThrowCode('ATTEMPT_TAKEN', 'RefusedError');
    await expect(refused).rejects.toMatchObject({ index: 1, status: 409, extras: { ticket: 'its last' } });
  });

  it('asks a guardian that refuses a hint again without it, and reports a second refusal', async () => {
    const bodies: object[] = [];
    const api = apiTo({
      queryClaim: (body) => {
        bodies.push(body);
        return problem(400, 'BODY_INVALID');
      },
    });
    await expect(api.queryClaim({ query: '{}', only: ['A'.repeat(22)] })).rejects.toThrowCode('BODY_INVALID');
    expect(bodies.map((body) => ['query' in body, 'only' in body])).toEqual([
      [true, true],
      [true, false],
    ]);
  });

  it('sends nothing that needs a signed response to a node whose key it does not know', async () => {
    const nodes = scriptedTransport();
    await expect(new GuardianApi(1, [A], nodes).carry({ statements: ['{}'] })).rejects.toThrow('signing key');
    expect(nodes.requests).toEqual([]);
  });

  it.each([429, 500, 503])('throws UnreachableError on status %d', async (status) => {
    const busy = apiTo({ currency: () => problem(status, 'NOT_ACTING', { retryAfterMs: 2000 }) }).currency({ nonce });
    await expect(busy).rejects.toThrowCode('GUARDIAN_BUSY', 'UnreachableError');
    await expect(busy).rejects.toMatchObject({ problemCode: 'NOT_ACTING', retryAfterMs: 2000 });
  });

  it('throws RefusedError for a used-up quota of attempts, despite its status 429', async () => {
    const spent = apiTo({ currency: () => problem(429, 'ATTEMPTS_TOO_MANY') }).currency({ nonce });
    await expect(spent).rejects.toThrowCode('ATTEMPTS_TOO_MANY', 'RefusedError');
  });

  it('throws InvalidAnswerError if the response does not match the schema', async () => {
    const wrong = apiTo({ currency: () => ({ currency: 7 }) }).currency({ nonce });
    await expect(wrong).rejects.toThrowCode('ANSWER_INVALID', 'InvalidAnswerError');
    await expect(wrong).rejects.toMatchObject({ index: 1, reason: 'ANSWER_MALFORMED' });
  });

  it('throws InvalidAnswerError if an error response has no problem details', async () => {
    const html = { send: async () => ({ status: 404, body: undefined }) };
    await expect(new GuardianApi(1, [A], html).currency({ nonce })).rejects.toMatchObject({
      reason: 'ANSWER_MALFORMED',
    });
  });
});

describe('when a guardian has several URLs', () => {
  it('fails over to the next URL, and tries the working one first afterwards', async () => {
    const nodes = scriptedTransport([[B, { currency: () => ({ currency: '{}' }) }]]);
    const api = new GuardianApi(1, [`${A}/`, B], nodes);
    await api.currency({ nonce });
    await api.currency({ nonce });
    expect(nodes.requests.map(({ url }) => new URL(url).origin)).toEqual([A, B, B]);
  });

  it('throws UnreachableError when all are dead', async () => {
    const nodes = withFaults(scriptedTransport(), drop('example'));
    await expect(new GuardianApi(1, [A, B], nodes).currency({ nonce })).rejects.toThrowCode('GUARDIAN_UNREACHABLE');
    await expect(new GuardianApi(1, [], nodes).currency({ nonce })).rejects.toThrowCode('GUARDIAN_UNREACHABLE');
  });
});

describe('when the transport is fetch', () => {
  const through = (respond: (init: RequestInit) => Promise<Response>) =>
    new GuardianApi(
      1,
      [A],
      fetchTransport(((_url: string, init: RequestInit) => respond(init)) as typeof fetch),
      null,
      signer,
    );
  const signedRelease = (init: RequestInit, body: object): object =>
    signResponse({ path: '/v1/releases', body: JSON.parse(init.body as string) as object }, { status: 200, body }, key);

  it('sends JSON without cookies or redirects', async () => {
    let seen: RequestInit = {};
    await through(async (init) => {
      seen = init;
      return Response.json({ currency: '{}' });
    }).currency({ nonce });
    expect(seen).toMatchObject({
      method: 'POST',
      redirect: 'error',
      credentials: 'omit',
      body: JSON.stringify({ nonce }),
    });
  });

  it('sends and reads payloads as raw bytes after the JSON', async () => {
    const payload = Uint8Array.from({ length: 200_000 }, (_, at) => at % 256);
    let seen: RequestInit = {};
    const api = through(async (init) => {
      seen = init;
      if (init.body instanceof Blob) return Response.json({});
      const { type, bytes } = encodeBodyWhole(signedRelease(init, { release: '{}', sealed: 'AAAA', payload }));
      return new Response(bytes, { headers: { 'content-type': type } });
    });
    const statements = { manifest: '{}', epochPart: '{}', policy: '{}', policyParcels: [], parcel: 'AAAA' };
    // Only the release gets a signed response.
    await expect(api.stage({ ...statements, payload })).rejects.toThrowCode('GUARDIAN_UNREACHABLE');
    expect(seen.headers).toMatchObject({ 'content-type': FRAME_TYPE });
    const sent = new Uint8Array(await new Response(seen.body).arrayBuffer());
    expect(decodeFrame(sent)).toEqual({ ...statements, payload, signResponse: expect.anything() });
    expect((await api.release({ request: '{}', withPayload: true })).payload).toEqual(payload);
  });

  it.each([
    ['a payload inside the JSON', { release: '{}', sealed: 'AAAA', payload: 'AAAA' }],
    ['a payload that is a list of numbers', { release: '{}', sealed: 'AAAA', payload: { 0: 1, length: 1 } }],
  ])('throws ANSWER_INVALID for %s', async (_, answer) => {
    const api = through(async (init) => Response.json(signedRelease(init, answer)));
    await expect(api.release({ request: '{}', withPayload: true })).rejects.toThrowCode('ANSWER_INVALID');
  });

  it('reads Retry-After', async () => {
    const busy = through(async () => new Response('{}', { status: 503, headers: { 'retry-after': '7' } }));
    await expect(busy.currency({ nonce })).rejects.toMatchObject({ retryAfterMs: 7000 });
  });

  it('stops reading an endless response', async () => {
    let sent = 0;
    const chunk = new Uint8Array(1024 * 1024);
    const endless = new ReadableStream<Uint8Array>({
      pull(controller) {
        sent++;
        controller.enqueue(chunk);
      },
    });
    const api = through(async () => new Response(endless));
    await expect(api.currency({ nonce })).rejects.toThrowCode('GUARDIAN_UNREACHABLE');
    expect(sent).toBeLessThan(32);
  });

  it('throws GUARDIAN_TIMEOUT after the timeout', async () => {
    const never = (init: RequestInit): Promise<Response> =>
      new Promise((_resolve, reject) => {
        init.signal?.addEventListener('abort', () => reject(init.signal?.reason as Error));
      });
    await expect(through(never).currency({ nonce }, { timeoutMs: 5 })).rejects.toThrowCode('GUARDIAN_TIMEOUT');
  });
});
