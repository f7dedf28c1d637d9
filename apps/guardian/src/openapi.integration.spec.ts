// @tier ci
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { Validator } from '@seriousme/openapi-schema-validator';
import { encodeBase64url, systemRng } from '@wardkeep/crypto/internal';
import express, { type Response } from 'express';
import { readFileSync } from 'node:fs';
import { z } from 'zod';
import { ALL_ROUTES } from '@wardkeep/operator';
import { type FederationNode, type NodeFederation, startFederationWithHome } from './testing/test-federation.js';

type Schema = Parameters<typeof z.fromJSONSchema>[0];
interface Operation {
  readonly operationId: string;
  readonly summary?: string;
  readonly responses: Record<string, { readonly content?: Record<string, { readonly schema?: Schema }> }>;
}

const password = 'correct horse battery';
const identity = { surname: 'Eriksson', givenNames: 'Anna Maria', dateOfBirth: '1974-08-12' };

describe('the OpenAPI document', () => {
  /** Every JSON response of the three nodes, from the founding ceremony on. */
  const sent: { readonly route: string; readonly status: number; readonly body: unknown }[] = [];
  let federation: NodeFederation;
  let node: FederationNode;
  let document: Record<string, unknown>;
  let operations: Map<string, Operation>;

  beforeAll(async () => {
    const json = Reflect.get(express.response, 'json');
    jest.spyOn(express.response, 'json').mockImplementation(function (this: Response, body: unknown) {
      const { method, route } = this.req as { method: string; route: { path: string } };
      const path = route.path.replaceAll(/:(\w+)/g, '{$1}');
      sent.push({ route: `${method} ${path}`, status: this.statusCode, body: JSON.parse(JSON.stringify(body)) });
      return json.call(this, body);
    });
    federation = await startFederationWithHome(3);
    node = federation.nodes[0]!;
    document = (await node.call('public', 'GET', '/openapi.json')).body;
    const { paths } = new Validator().resolveRefs({ specification: structuredClone(document) });
    operations = new Map(
      Object.entries(paths as Record<string, Record<string, Operation>>).flatMap(([path, methods]) =>
        Object.entries(methods).map(([method, operation]) => [`${method.toUpperCase()} ${path}`, operation] as const),
      ),
    );
  }, 120_000);
  afterAll(async () => {
    await federation.stop();
    jest.restoreAllMocks();
  });

  function issuesOf(route: string, status: number | '4XX', type: string, body: unknown): string[] {
    const schema = operations.get(route)?.responses[status]?.content?.[type]?.schema;
    if (schema === undefined) return [`${route} has no schema for ${status} ${type}`];
    const { error } = z.fromJSONSchema(schema).safeParse(body);
    return (error?.issues ?? []).map(({ path, message }) => `${route} ${path.join('.')}: ${message}`);
  }

  it('is valid OpenAPI 3.1', async () => {
    expect(await new Validator().validate(structuredClone(document))).toEqual({ valid: true });
  });

  it('equals docs/reference/openapi.json (run `npm run docs:reference` if not)', () => {
    const file = new URL('../../../docs/reference/openapi.json', import.meta.url);
    expect(document).toEqual(JSON.parse(readFileSync(file, 'utf8')));
  });

  it('gives every route a unique id, a summary, a success response and error responses', () => {
    expect(new Set([...operations.values()].map(({ operationId }) => operationId)).size).toBe(ALL_ROUTES.length);
    const incomplete = [...operations].filter(([, { summary, responses }]) => {
      const [status, success] = Object.entries(responses).find(([each]) => /^[23]/.test(each)) ?? [];
      const isEmpty = status === '204' || status === '303';
      const hasErrors = ['4XX', '5XX'].every((each) => responses[each]?.content?.['application/problem+json']?.schema);
      return !summary || !hasErrors || success === undefined || isEmpty !== (success.content === undefined);
    });
    expect(incomplete.map(([route]) => route)).toEqual([]);
  });

  it('matches the responses of running nodes', async () => {
    await node.admin('POST', '/operators', { name: 'ann', role: 'admin', password });
    const { token } = (await node.call('admin', 'POST', '/admin/v1/login', { body: { name: 'ann', password } })).body;
    const invite = await node.admin('POST', '/invites', {});
    await node.admin('POST', `/invites/${invite.inviteId}/revoke`);
    await node.admin('POST', '/admission-codes');
    await node.admin('POST', '/backup-health/scrub');
    await node.admin('POST', '/federation/urls', { urls: [`http://127.0.0.1:${node.port}`] });
    const { claimId } = await node.admin('POST', '/practice', { identity });
    await node.admin('GET', `/cases/${claimId}`);
    const nonce = encodeBase64url(systemRng.bytes(32));
    await node.call('public', 'POST', '/v1/federation/currency', { body: { nonce } });
    for (const [route, { responses }] of operations) {
      const [method, path = ''] = route.split(' ');
      if (method !== 'GET' || path.includes('{') || !responses['200']?.content?.['application/json']) continue;
      await node.call(path.startsWith('/admin/') ? 'admin' : 'public', 'GET', path, { token });
    }

    expect(new Set(sent.map(({ route }) => route)).size).toBeGreaterThanOrEqual(45);
    const issues = sent.flatMap(({ route, status, body }) => issuesOf(route, status, 'application/json', body));
    expect([...new Set(issues)]).toEqual([]);
    expect(issuesOf('GET /v1/federation', 200, 'application/json', {})).not.toEqual([]);
  }, 60_000);

  it('matches an error and a stream', async () => {
    const { headers, body } = await node.call('public', 'POST', '/v1/claims', { body: {} });
    expect(issuesOf('POST /v1/claims', '4XX', headers['content-type']!.split(';')[0]!, body)).toEqual([]);
    const lines = ((await node.admin('GET', '/log/export')) as string).trim().split('\n');
    expect(
      lines.flatMap((line) => issuesOf('GET /admin/v1/log/export', 200, 'application/x-ndjson', JSON.parse(line))),
    ).toEqual([]);
  });
});
