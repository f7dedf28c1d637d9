// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { join, readState } from '@wardkeep/client/internal';
import { verifyFreshnessProof, type Membership } from '@wardkeep/protocol/internal';
import '@wardkeep/testing';
import { describeOnPostgres } from '@wardkeep/testing/describe-postgres';
import { existsSync } from 'node:fs';
import { queryNode } from '../../faults/corrupt-guardian.js';
import { collectCards, propose, RunningFederation, untilPreflightPasses, World } from './index.js';

const FRESHNESS_PROOF_PATH = '/v1/federation/currency';
const TEN_MINUTES = 600_000;

/** The fault-tolerance tests rely on these injected faults, so each must really happen. */
describe('when the harness injects faults', () => {
  let federation: RunningFederation;
  let membership: Membership;
  beforeAll(async () => {
    federation = await RunningFederation.found({ guardians: 3, proxied: [3] });
    ({ membership } = await join(federation.device(), federation.plainInvite()));
  });
  afterAll(() => federation?.close());

  const freshnessProofOf = async (index: number, nonce: string): Promise<string> => {
    const body = JSON.stringify({ nonce });
    const headers = { 'content-type': 'application/json' };
    const response = await fetch(`${federation.at(index).url}${FRESHNESS_PROOF_PATH}`, {
      method: 'POST',
      headers,
      body,
    });
    return ((await response.json()) as { currency: string }).currency;
  };
  const nonce = 'A'.repeat(43);
  const issuedAt = async (index: number): Promise<number> =>
    verifyFreshnessProof(await freshnessProofOf(index, nonce), membership, nonce, index).body.issuedAt;

  it("forwards client and peer requests through a node's proxy", async () => {
    expect(Math.abs((await issuedAt(3)) - Date.now())).toBeLessThan(5000);
    expect(federation.proxyAt(3).seen.some(({ path, from }) => path === FRESHNESS_PROOF_PATH && from === null)).toBe(
      true,
    );
    expect(federation.proxyAt(3).seen.some(({ from }) => from === 1)).toBe(true);
  });

  it('shifts the clock of a running node, and back', async () => {
    federation.at(2).shiftClock(TEN_MINUTES);
    await new Promise((resolve) => setTimeout(resolve, 50));
    expect(Math.abs((await issuedAt(2)) - Date.now() - TEN_MINUTES)).toBeLessThan(5000);
    federation.at(2).shiftClock(0);
    await new Promise((resolve) => setTimeout(resolve, 50));
    expect(Math.abs((await issuedAt(2)) - Date.now())).toBeLessThan(5000);
  });

  it('drops, alters and replays responses', async () => {
    const proxy = federation.proxyAt(3);
    proxy.drop(FRESHNESS_PROOF_PATH);
    await expect(freshnessProofOf(3, nonce)).rejects.toThrow('fetch failed');
    proxy.reset();
    proxy.replay(FRESHNESS_PROOF_PATH);
    const first = await freshnessProofOf(3, nonce);
    expect(await freshnessProofOf(3, `${'B'.repeat(42)}A`)).toBe(first);
    proxy.reset();
    const honest = proxy.alter(FRESHNESS_PROOF_PATH, () => ({ currency: '{}' }));
    expect(await freshnessProofOf(3, nonce)).toBe('{}');
    honest();
    await expect(issuedAt(3)).resolves.toBeDefined();
  });

  it('lets a corrupt guardian sign an altered statement', async () => {
    const liar = await federation.corrupt(3);
    federation.proxyAt(3).alter(FRESHNESS_PROOF_PATH, ({ currency }) => ({
      currency: liar.resign(currency, 'currency', (body) => ({ ...body, issuedAt: 1 })),
    }));
    expect(await issuedAt(3)).toBe(1);
    federation.proxyAt(3).reset();
  });

  it('rolls a data folder back to an earlier copy', async () => {
    const yesterday = federation.world.path('yesterday');
    const node = federation.at(1);
    await node.copyData(yesterday);
    const { inviteId } = await federation.createInvite({ by: 1 });
    await node.kill9();
    const has = async (): Promise<boolean> => {
      const rows = await queryNode(node, "SELECT type FROM statements WHERE type = 'invite'");
      return rows.length > 0;
    };
    expect(inviteId).toMatch(/^[\w-]{22}$/);
    expect(await has()).toBe(true);
    await node.restoreData(yesterday);
    expect(await has()).toBe(false);
    await node.start();
    await node.untilReady();
  });

  it('creates invites whose enrolment token a device stores', async () => {
    const device = federation.device();
    const { code } = await federation.createInvite({ by: 2 });
    await join(device, code);
    expect((await readState(device)).federations[0]?.token?.length).toBe(16);
  });

  it('removes its folder and ends its processes on close', async () => {
    const { folder, nodes } = federation.world;
    const pids = nodes.filter(({ isUp }) => isUp).map(({ pid }) => pid);
    await federation.close();
    expect(existsSync(folder)).toBe(false);
    for (const pid of pids) expect(() => process.kill(pid, 0)).toThrow('ESRCH');
  });
});

describe('when nodes run in the process of the test', () => {
  let world: World;
  beforeAll(() => {
    world = new World({ inProcess: true });
  });
  afterAll(() => world?.close());

  it('refuses to kill or restart one, and leaves it running until it is stopped', async () => {
    const node = await world.makeNode({ name: 'Ada' });
    await node.start();
    await expect(node.kill9()).rejects.toThrow('Ada needs a process of its own to crash');
    await expect(node.restart()).rejects.toThrow('Ada needs a process of its own to crash');
    expect(await node.get('/health/live')).toEqual({ status: 'live' });
    await node.stop();
    expect(node.readLog()).toContain('"msg":"stopped"');
  });

  it('kills one that has a process without letting it shut down', async () => {
    const node = await world.makeNode({ inProcess: false });
    await node.start();
    await node.kill9();
    expect(node.isUp).toBe(false);
    expect(node.readLog()).not.toContain('"msg":"stopped"');
  });

  it('does not wait for a preflight that fails for another reason than a timeout', async () => {
    const nodes = await Promise.all([world.makeNode(), world.makeNode(), world.makeNode()]);
    await Promise.all(nodes.map((node) => node.start()));
    const cards = await collectCards(nodes);
    await nodes[2].stop();
    const { configId } = await propose(nodes[0], cards);
    await expect(untilPreflightPasses(nodes[0], configId)).rejects.toThrow('1 cannot reach 3: CONNECTION_FAILED');
  });
});

describeOnPostgres('when the guardians use PostgreSQL databases', () => {
  let federation: RunningFederation;
  beforeAll(async () => {
    federation = await RunningFederation.found({ guardians: 3, database: 'postgresql' });
  }, 180_000);
  afterAll(() => federation?.close());

  it('holds the ceremony and lets a device join', async () => {
    await expect(join(federation.device(), federation.plainInvite())).resolves.toBeDefined();
    expect(existsSync(federation.at(1).folder)).toBe(true);
    expect(existsSync(`${federation.at(1).folder}/guardian.db`)).toBe(false);
  });

  it('lets a device join after all nodes were killed and restarted', async () => {
    await federation.killAll([1, 2, 3]);
    await federation.startAll([1, 2, 3]);
    await expect(join(federation.device(), federation.plainInvite())).resolves.toBeDefined();
  });
});
