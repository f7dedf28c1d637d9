import { beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import { cryptoReady } from '@wardkeep/crypto/internal';
import { parseEnvelopeOf, verifyVeto } from '@wardkeep/protocol/internal';
import {
  drop,
  EPOCHS,
  FakeClock,
  inMemoryNodes,
  problem,
  withFaults,
  type Fault,
  type InMemoryNodes,
  type TestFederation,
} from '@wardkeep/testing';
import {
  clientContext,
  memoryStore,
  readState,
  systemClock,
  type ClientContext,
  type DeviceStore,
} from '../core/index.js';
import { enrolledOwner } from './enrolled-owner.fixture.js';
import { deviceOf, changeEpochAt } from '../federation/epoch-transition.fixture.js';
import { findWarnedClaim, veto } from './veto.js';

const CLAIM = 'A'.repeat(43);

describe.each(EPOCHS)('when an owner vetoes in %s', (_name, build) => {
  let federation: TestFederation;
  let nodes: InMemoryNodes;
  let enrolled: string;
  let store: DeviceStore;
  let backupId: string;
  beforeAll(async () => {
    await cryptoReady();
    federation = build({ guardians: 5 });
    nodes = inMemoryNodes(federation);
    ({ enrolled, backupId } = await enrolledOwner(federation, nodes));
  });
  beforeEach(() => {
    nodes = inMemoryNodes(federation);
    store = memoryStore(enrolled);
  });
  const device = (...faults: readonly Fault[]): ClientContext => deviceOf(store, nodes.transport, ...faults);
  const urlsOf = (count: number) => federation.guardians.slice(0, count).map(({ url }) => url);
  const down = (count: number): Fault => drop(({ url }) => urlsOf(count).some((each) => url.startsWith(each)));

  it('sends all guardians one statement signed by the owner key', async () => {
    const outcomes = await veto(device(), { claimId: CLAIM, backupId });
    expect(outcomes.map(({ outcome }) => outcome)).toEqual(['ok', 'ok', 'ok', 'ok', 'ok']);
    const carried = [...nodes.guardians.values()].flatMap((guardian) => guardian.carried);
    expect([carried.length, new Set(carried).size]).toEqual([5, 1]);
    const ownerKey = (await readState({ store })).owners[0]!.key;
    const { federationId } = federation.config;
    const expected = { federationId, claimId: CLAIM, backupId, ownerKey };
    expect(() => verifyVeto(parseEnvelopeOf(carried[0]!, 'veto'), expected)).not.toThrow();
  });

  it('succeeds once q guardians accept it', async () => {
    const outcomes = await veto(device(down(2)), { claimId: CLAIM, backupId });
    expect(outcomes.map(({ outcome }) => outcome)).toEqual(['unreachable', 'unreachable', 'ok', 'ok', 'ok']);
  });

  it('throws TOO_FEW_GUARDIANS with q − 1 acceptances, and names the missing guardians', async () => {
    const missing = federation.guardians.slice(0, 3).map(({ index }) => index);
    await expect(veto(device(down(3)), { claimId: CLAIM, backupId })).rejects.toMatchObject({
      code: 'TOO_FEW_GUARDIANS',
      needed: 3,
      got: 2,
      missing,
      message: expect.stringContaining(missing.join(', ')),
    });
  });

  it('resends the same statement for a claim, however late, so that it counts as one veto', async () => {
    const saying = veto(device(down(3)), { claimId: CLAIM, backupId });
    await expect(saying).rejects.toThrowCode('TOO_FEW_GUARDIANS', 'TooFewGuardiansError');
    const later = { ...device(), clock: { ...systemClock, now: () => Date.now() + 90 * 86_400_000 } };
    await veto(later, { claimId: CLAIM, backupId });
    await veto(later, { claimId: CLAIM.replace('A', 'B'), backupId });
    const carried = [...nodes.guardians.values()].flatMap((guardian) => guardian.carried);
    expect(new Set(carried).size).toBe(2);
  });

  it('retries busy guardians after their Retry-After', async () => {
    const clock = new FakeClock();
    const asked = new Map<string, number>();
    const busy: Fault = async (request, next) => {
      const times = (asked.get(request.url) ?? 0) + 1;
      asked.set(request.url, times);
      return times === 1 ? problem(503, 'MOVING', { retryAfterMs: 4000 }) : next(request);
    };
    const context = clientContext({ store, clock, transport: withFaults(nodes.transport, busy) });
    const before = clock.now();
    const outcomes = await clock.drive(veto(context, { claimId: CLAIM, backupId }));
    expect(outcomes.map(({ outcome }) => outcome)).toEqual([...nodes.guardians.keys()].map(() => 'ok'));
    expect(clock.now() - before).toBeGreaterThanOrEqual(4000);
  });

  it("throws the guardians' common rejection code", async () => {
    for (const [url, script] of nodes.transport.nodes) {
      const refused = { results: [{ id: 'x', accepted: false, code: 'CLAIM_RELEASED' }], epoch: 1 };
      nodes.transport.nodes.set(url, { ...script, carry: () => refused });
    }
    await expect(veto(device(), { claimId: CLAIM, backupId })).rejects.toThrowCode('CLAIM_RELEASED', 'RefusedError');
  });

  it('throws NOT_ENROLLED for an unknown backup, and INPUT_INVALID for a malformed claim id', async () => {
    await expect(veto(device(), { claimId: CLAIM, backupId: 'A'.repeat(22) })).rejects.toThrowCode('NOT_ENROLLED');
    await expect(veto(device(), { claimId: 'that one', backupId })).rejects.toThrowCode('INPUT_INVALID', 'InputError');
  });

  it('reaches q of the new guardians if a reshare happens meanwhile', async () => {
    const outcomes = await veto(device(changeEpochAt('/v1/statements', () => nodes.move())), {
      claimId: CLAIM,
      backupId,
    });
    expect(outcomes.map(({ index }) => index)).toEqual(nodes.federation.guardians.map(({ index }) => index));
    expect(outcomes.filter(({ outcome }) => outcome === 'ok').length).toBeGreaterThanOrEqual(4);
  });
});

describe('when the link of a warning is pasted', () => {
  const claimId = `${'a-_Z'.repeat(10)}09A`;
  const link = `https://app.example/#/backups?claim=${claimId}&guardians=wk1${'qpzry9x8'.repeat(60)}`;

  it.each([
    ['as it was sent', link],
    ['as a guardian’s own page had it', `https://guardian.example/#/backups?claim=${claimId}&from=warning`],
    ['without the end of its guardians', link.slice(0, 200)],
    ['inside a mail filter’s redirect', `https://filter.example/?url=${encodeURIComponent(link)}&data=05`],
    ['broken over two lines', `${link.slice(0, 60)}\r\n ${link.slice(60)}`],
    ['as a bare id between direction marks', `\u200e${claimId}\u200f\n`],
  ])('finds the claim %s', (_, pasted) => expect(findWarnedClaim(pasted)).toBe(claimId));

  it('finds none in a link that is cut short', () => expect(findWarnedClaim(link.slice(0, 60))).toBeNull());
});
