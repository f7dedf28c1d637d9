import { describe, expect, it } from '@jest/globals';
import { EPOCHS, honestNodes, nextEpoch, problem, scriptedTransport, type NodeScript } from '@wardkeep/testing';
import { deviceOf, inviteTo } from '../federation/epoch-transition.fixture.js';
import { join } from '../federation/join.js';
import { openFederation } from './federation.js';
import { memoryStore } from './state/store.js';
import { submitStatements } from './submit.js';

describe.each(EPOCHS)('when statements are submitted in %s', (_name, build) => {
  const federation = build({ guardians: 5 });
  const at = (place: number): number => federation.guardians[place - 1]!.index;
  const need = ({ approvalThreshold }: { readonly approvalThreshold: number }): number => approvalThreshold;
  const { epoch } = federation.config;
  const acceptedIn = (now: number) => (body: { statements: string[] }) => ({
    results: body.statements.map((id) => ({ id, accepted: true })),
    epoch: now,
  });
  const accepted = acceptedIn(epoch);
  const refused = (code?: string) => () => ({ results: [{ id: 'x', accepted: false, ...(code && { code }) }], epoch });

  /** @param answers - by the guardians' places; the others accept */
  async function setUp(answers: Readonly<Record<number, NodeScript['carry']>> = {}) {
    const scripts = new Map(Object.entries(answers).map(([place, answer]) => [at(Number(place)), answer]));
    const nodes = scriptedTransport(honestNodes(federation, (index) => ({ carry: scripts.get(index) ?? accepted })));
    const device = deviceOf(memoryStore(), nodes);
    await join(device, inviteTo(federation));
    const opened = await openFederation(device);
    return {
      nodes,
      device,
      go: (texts: readonly string[]) => submitStatements(device, opened, texts, { need }),
    };
  }

  it('sends all statements in order, and returns the id of the last for each guardian', async () => {
    const { nodes, go } = await setUp();
    const { ok } = await go(['{"first":1}', '{"last":1}']);
    expect(ok[0]).toEqual({ index: at(1), kind: 'ok', value: '{"last":1}' });
    const [sent] = nodes.requests.filter(({ path }) => path === '/v1/statements');
    expect(sent?.body).toEqual({ statements: ['{"first":1}', '{"last":1}'], signResponse: expect.anything() });
  });

  it('counts a guardian that accepts the last statement, even if it rejects earlier ones', async () => {
    const mixed = () => ({
      results: [
        { id: 'a', accepted: false, code: 'STATEMENT_STALE' },
        { id: 'b', accepted: true },
      ],
      epoch,
    });
    const { go } = await setUp({ 1: mixed, 2: mixed, 3: mixed });
    expect((await go(['{}', '{"x":1}'])).enough).toBe(true);
  });

  it('succeeds with q acceptances, and throws TOO_FEW_GUARDIANS with q − 1', async () => {
    const none = refused('CLAIM_RELEASED');
    const other = refused('OWNER_KEY_REPLACED');
    expect((await (await setUp({ 1: none, 2: none })).go(['{}'])).ok).toHaveLength(3);
    const { go } = await setUp({ 1: none, 2: other, 3: () => problem(503, 'STOPPING') });
    await expect(go(['{}'])).rejects.toMatchObject({ code: 'TOO_FEW_GUARDIANS', missing: [1, 2, 3].map(at) });
  });

  it("throws the guardians' common rejection code if it rules out a quorum", async () => {
    const none = refused('CLAIM_RELEASED');
    await expect((await setUp({ 1: none, 2: none, 3: none })).go(['{}'])).rejects.toThrowCode('CLAIM_RELEASED');
    const silent = refused();
    await expect((await setUp({ 1: silent, 2: silent, 3: silent })).go(['{}'])).rejects.toThrowCode(
      'STATEMENT_NOT_ACCEPTED',
      'RefusedError',
    );
  });

  it('does not refresh the config unless a guardian reports a later epoch', async () => {
    const { nodes, go } = await setUp();
    const before = nodes.requests.length;
    await go(['{}']);
    expect(new Set(nodes.requests.slice(before).map(({ path }) => path))).toEqual(new Set(['/v1/statements']));
  });

  it('also submits to the new guardians when an old one reports a later epoch', async () => {
    const { nodes, device, go } = await setUp();
    const grown = nextEpoch(federation, { joining: 3 });
    for (const [url, node] of scriptedTransport(honestNodes(grown, () => ({ carry: acceptedIn(grown.config.epoch) })))
      .nodes)
      nodes.nodes.set(url, node);
    const { ok } = await go(['{}']);
    expect(ok.length).toBeGreaterThanOrEqual(grown.config.size.approvalThreshold);
    expect((await openFederation(device)).config.id).toBe(grown.config.id);
  });

  it('does not count a response with no results as an acceptance', async () => {
    const empty = () => ({ results: [], epoch });
    await expect((await setUp({ 1: empty, 2: empty, 3: empty })).go(['{}'])).rejects.toThrowCode(
      'STATEMENT_NOT_ACCEPTED',
    );
  });
});
