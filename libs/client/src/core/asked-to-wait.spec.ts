import { beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import { cryptoReady } from '@wardkeep/crypto/internal';
import { buildFederation, type Fault, inMemoryNodes, type InMemoryNodes, problem } from '@wardkeep/testing';
import { checkUp } from '../check-up/check-up.js';
import { claimStatus } from '../claimant/claim-status.js';
import { openClaim } from '../claimant/open-claim.js';
import { IDENTITY } from '../claimant/recovery/releasing-nodes.fixture.js';
import { deviceOf, inviteTo } from '../federation/epoch-transition.fixture.js';
import { join } from '../federation/join.js';
import { listUnreachableGuardians } from '../federation/list-unreachable-guardians.js';
import { enrolledOwner } from '../owner/enrolled-owner.fixture.js';
import { pendingActsOf } from '../owner/acts/pending-acts.js';
import { veto } from '../owner/veto.js';
import { type ClientContext, type DeviceStore, memoryStore, readState } from './index.js';
import { refreshFederation } from './refresh-federation.js';

const HOUR = 3_600_000;
const CLAIM = 'A'.repeat(43);

describe('when every guardian asks to wait', () => {
  const federation = buildFederation({ guardians: 4 });
  let nodes: InMemoryNodes;
  let enrolled: string;
  let backupId: string;
  let store: DeviceStore;
  let asked: string[];
  beforeAll(async () => {
    await cryptoReady();
    ({ enrolled, backupId } = await enrolledOwner(federation, inMemoryNodes(federation)));
  });
  beforeEach(() => {
    [nodes, store, asked] = [inMemoryNodes(federation), memoryStore(enrolled), []];
  });
  const saying =
    (status: number, code: string): Fault =>
    async ({ path }) => {
      asked.push(path);
      return problem(status, code, { retryAfterMs: HOUR });
    };
  const limited = (): ClientContext => deviceOf(store, nodes.transport, saying(429, 'RATE_LIMITED'));
  const REASON = { name: 'TooFewGuardiansError', code: 'RATE_LIMITED', retryAfterMs: HOUR };

  it('gives the reason and the wait for joining and for refreshing', async () => {
    await expect(refreshFederation(limited())).rejects.toMatchObject(REASON);
    store = memoryStore();
    await expect(join(limited(), inviteTo(federation))).rejects.toMatchObject(REASON);
  });

  it('offers an admission code for a claim at once, and gives the reason for its status', async () => {
    const device = deviceOf(store, nodes.transport, saying(503, 'CLAIMS_FULL'));
    const full = { ...device, patience: { ...device.patience, retries: 2 } };
    await expect(openClaim(full, { identity: IDENTITY })).rejects.toMatchObject({
      ...REASON,
      code: 'CLAIMS_FULL',
      acceptsAdmissionCode: true,
    });
    expect(asked.filter((path) => path === '/v1/claims')).toHaveLength(4);
    expect((await readState({ store })).claims).toEqual([]);
    await expect(openClaim(limited(), { identity: IDENTITY })).rejects.toMatchObject({ ...REASON, isPending: true });
    await expect(claimStatus(limited())).rejects.toMatchObject(REASON);
  });

  it('reports a check-up as unheard for that reason, and no guardian as offline', async () => {
    const { isHeard, unheardReason, backups } = await checkUp(limited());
    expect([isHeard, unheardReason]).toEqual([false, { code: 'RATE_LIMITED', retryAfterMs: HOUR }]);
    expect([...backups[0]!.guardians.values()]).toEqual(['busy', 'busy', 'busy', 'busy']);
    expect(await listUnreachableGuardians(limited())).toEqual([]);
    expect(await listUnreachableGuardians(deviceOf(store, nodes.transport, saying(503, 'SEALED')))).toHaveLength(4);
  });

  it('keeps a rate-limited veto pending', async () => {
    await expect(veto(limited(), { claimId: CLAIM, backupId })).rejects.toMatchObject(REASON);
    expect(pendingActsOf(await readState({ store }))).toHaveLength(1);
  });

  it.each(['STATEMENTS_TOO_FAST', 'DATABASE_PUT_BACK'])('keeps a veto pending whose own result is %s', async (code) => {
    const results = [{ id: 'x', accepted: false, code, retryAfter: HOUR / 1000 }];
    for (const [url, script] of nodes.transport.nodes)
      nodes.transport.nodes.set(url, { ...script, carry: () => ({ results, epoch: 1 }) });
    const sent = veto(deviceOf(store, nodes.transport), { claimId: CLAIM, backupId });
    await expect(sent).rejects.toMatchObject({ ...REASON, code });
    expect(pendingActsOf(await readState({ store }))).toHaveLength(1);
  });
});
