// @tier ci
import { request } from 'node:http';
import { setImmediate as turn } from 'node:timers/promises';
import { afterAll, afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import { FRAME_TYPE, PUBLIC_API } from '@wardkeep/protocol/internal';
import { foundingEpoch, keyOf, sealFor } from '../../testing/claimants.fixture.js';
import { signAsOwner } from '@wardkeep/testing';
import { StagingService } from '../../modules/backups/enrolment/staging.service.js';
import { startTestNode, type TestNode } from '../../testing/test-node.js';

const { carry, checkUp, commit, stage } = PUBLIC_API;
const ID = 'A'.repeat(43);

describe('when a node is overloaded', () => {
  let node: TestNode;
  let isLoaded = false;
  let load: Promise<void>[] = [];
  beforeAll(async () => {
    node = await startTestNode();
  });
  afterEach(async () => {
    isLoaded = false;
    await Promise.all(load);
    load = [];
  });
  afterAll(() => node.stop());

  /** Keeps the queue at a length: every request is replaced as it starts. */
  const keepWaiting = (count: number): void => {
    isLoaded = true;
    const add = (): void => {
      if (isLoaded) load.push(node.running.requests.run('later', 'load', () => Promise.resolve(add())));
    };
    for (let at = 0; at < count; at++) add();
  };
  const post = (path: string, body: object) => node.call('public', 'POST', path, { body });
  const codeOf = async (path: string, body: object = {}) => (await post(path, body)).body.code as string;

  it('rejects with OVERLOADED and Retry-After, readable by a browser, and warns once', async () => {
    keepWaiting(128);
    const { status, headers, body } = await post(checkUp.path, {});
    expect({ status, headers, body }).toMatchObject({
      status: 503,
      headers: { 'retry-after': '1', 'access-control-allow-origin': '*', 'x-request-id': body.requestId },
      body: { code: 'OVERLOADED', type: 'urn:wardkeep:problem:overloaded', retryAfter: 1 },
    });
    expect(headers['access-control-expose-headers']).toContain('Retry-After');
    await post(checkUp.path, {});
    expect(node.lines.filter((line) => line.includes('node is overloaded'))).toHaveLength(1);
  });

  it('also rejects large requests and other spellings of a path', async () => {
    keepWaiting(128);
    expect(await codeOf(checkUp.path, { request: 'x'.repeat(100_000) })).toBe('OVERLOADED');
    expect(await codeOf(checkUp.path.toUpperCase())).toBe('OVERLOADED');
  });

  it('serves a commit while it rejects new operations', async () => {
    keepWaiting(128);
    expect(await codeOf(commit.path)).toBe('BODY_INVALID');
  });

  it('serves a veto, peers, operators and health checks when it rejects everything else', async () => {
    const backupId = (await sealFor(foundingEpoch(), 'ada', undefined, {})).manifest.body.header.backupId;
    const { text: veto } = signAsOwner(foundingEpoch(), keyOf('ada'), 'veto', { claimId: ID, backupId } as never);
    keepWaiting(256);
    expect(await codeOf(commit.path)).toBe('OVERLOADED');
    expect(await codeOf(carry.path, { statements: [veto.replace('"veto"', '"vote"')] })).toBe('OVERLOADED');
    expect(await codeOf(carry.path, { statements: [veto, veto] })).toBe('OVERLOADED');
    // The handlers are reached, and report that this node has no federation.
    expect(await codeOf(carry.path, { statements: [veto] })).toBe('NOT_SEALED');
    expect(await codeOf('/peer/v1/push')).toBe('NOT_SEALED');
    expect((await node.call('admin', 'GET', '/admin/v1/setup')).status).toBe(200);
    expect((await node.call('public', 'GET', '/health/live')).status).toBe(200);
  });

  it('holds no slot while a payload arrives', async () => {
    const sealed = await sealFor(foundingEpoch(), 'ada', undefined, {});
    const texts = { manifest: sealed.manifest.text, epochPart: sealed.epochPart.text, policy: sealed.policy.text };
    const head = { ...texts, policyParcels: [], parcel: sealed.parcels.get(1) };
    const headers = { 'content-type': FRAME_TYPE };
    const sent = request({ port: node.running.ports.public, method: 'POST', path: stage.path, headers, agent: false });
    const running: number[] = [];
    node.running.app.get(StagingService, { strict: false }).stage = async (_, payload) => {
      const reading = payload.read();
      running.push(node.running.requests.stats().running);
      await turn();
      sent.end('payload');
      await reading;
      running.push(node.running.requests.stats().running);
      return 'receipt';
    };
    sent.write(`${JSON.stringify(head)}\n`);
    const status = await new Promise((resolve) => sent.on('response', (each) => resolve(each.resume().statusCode)));
    expect({ status, running }).toEqual({ status: 200, running: [0, 1] });
  });
});
