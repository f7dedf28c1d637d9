// The frozen texts were made with Python's JSON and hashes, and signed with OpenSSL.
import { beforeAll, describe, expect, it } from '@jest/globals';
import { cryptoReady, decodeBase64url, signingKeyPairFromSeed } from '@wardkeep/crypto/internal';
import { type AnsweredRequest, checkResponse, signResponse } from '@wardkeep/protocol/internal';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

type Case = {
  name: string;
  request: AnsweredRequest;
  status: number;
  body: object;
  payload?: string;
  signature: string;
};
const { seed, key, cases } = JSON.parse(
  readFileSync(join(import.meta.dirname, 'wardkeep/signed-response.json'), 'utf8'),
) as { seed: string; key: string; cases: Case[] };

beforeAll(() => cryptoReady());

describe.each(cases)('the signed response to $name', ({ request, status, body: json, payload, signature }) => {
  const unsigned = { ...json, ...(payload !== undefined && { payload: decodeBase64url(payload) }) };
  const body = { ...unsigned, responseSignature: { key, signature } };
  const sign = (content: object) =>
    signResponse(request, { status, body: content }, signingKeyPairFromSeed(decodeBase64url(seed)));
  const check = (content: unknown) => checkResponse(request, { status, body: content }, [key]);

  it('has the frozen signature', () => {
    expect(sign(unsigned)).toEqual(body);
    expect(check(body)).toBe('valid');
  });

  it('is not valid for another path, request, status or key', () => {
    const { path } = request;
    for (const other of [
      { ...request, path: '/v1/claims' },
      { path, body: {} },
      { path, peerHeader: '1.3' },
    ])
      expect(checkResponse(other, { status, body }, [key])).toBe('invalid');
    expect(checkResponse(request, { status: status + 1, body }, [key])).toBe('invalid');
    expect(checkResponse(request, { status, body }, [seed])).toBe('other-key');
  });

  it('is invalid with another payload or an added member, however deep', () => {
    const deep: unknown = JSON.parse('['.repeat(20_000) + ']'.repeat(20_000));
    for (const added of [{ payload: new Uint8Array() }, { payload: 'x' }, { deep }, JSON.parse('{"__proto__":1}')])
      expect(check({ ...body, ...added })).toBe('invalid');
  });

  it('is unsigned without a well-formed signature', () => {
    for (const other of [undefined, null, [], unsigned, { ...body, responseSignature: { key, signature: '!' } }])
      expect(check(other)).toBe('unsigned');
  });

  it.each([
    ['null', '1e999'],
    ['null', '-1e999'],
    ['0', '-0'],
  ])('is not valid once %s is changed to %s, in the response or in the request', (sent, changed) => {
    const [before, after] = [sent, changed].map((text) => JSON.parse(`{"at":${text}}`));
    const signed = sign({ ...unsigned, ...before });
    expect([check(signed), check({ ...signed, ...after })]).toEqual(['valid', 'invalid']);

    const { path } = request;
    const signer = signingKeyPairFromSeed(decodeBase64url(seed));
    const checks = [before, after].map((received) => {
      const response = signResponse({ path, body: received }, { status, body: unsigned }, signer);
      return checkResponse({ path, body: before }, { status, body: response }, [key]);
    });
    expect(checks).toEqual(['valid', 'unsigned']);
  });

  it('survives JSON with numbers that are sent as null and 0', () => {
    expect(check(JSON.parse(JSON.stringify(sign({ ...json, a: [Infinity, Number.NaN, -0] }))))).toBe('valid');
  });

  it('survives JSON with undefined members and a cut string', () => {
    expect(check(JSON.parse(JSON.stringify(sign({ ...json, a: undefined, b: [undefined], c: '\ud83d' }))))).toBe(
      'valid',
    );
  });
});
