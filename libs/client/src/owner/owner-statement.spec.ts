// @tier ci
import { beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import { cryptoReady } from '@wardkeep/crypto/internal';
import { parseEnvelopeOf, verifyParsed, type BackupId } from '@wardkeep/protocol/internal';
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
import { checkIn } from './check-in.js';
import {
  clientContext,
  memoryStore,
  readState,
  systemClock,
  type ClientContext,
  type DeviceStore,
} from '../core/index.js';
import { deleteBackup } from './delete-backup.js';
import { enrolledOwner } from './enrolled-owner.fixture.js';
import { deviceOf, changeEpochAt } from '../federation/epoch-transition.fixture.js';
import { withClocks } from '../core/guardian-clocks.fixture.js';

const OWNER_STATEMENTS = [
  ['check-in', checkIn],
  ['deletion', deleteBackup],
] as const;

describe.each(EPOCHS)('when an owner submits a statement about a backup in %s', (_name, build) => {
  let federation: TestFederation;
  let nodes: InMemoryNodes;
  let enrolled: string;
  let store: DeviceStore;
  let backupId: BackupId;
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
  const first = (count: number): TestFederation['guardians'] => federation.guardians.slice(0, count);
  const down = (count: number): Fault => drop(({ url }) => first(count).some((each) => url.startsWith(each.url)));

  describe.each(OWNER_STATEMENTS)('a %s', (type, submit) => {
    it('is signed with the owner key and sent to all guardians', async () => {
      const { outcomes } = await submit(device(), backupId);
      expect(outcomes.map(({ outcome }) => outcome)).toEqual(['ok', 'ok', 'ok', 'ok', 'ok']);
      const carried = [...nodes.guardians.values()].flatMap((guardian) => guardian.carried);
      expect([carried.length, new Set(carried).size]).toEqual([5, 1]);
      const signerKey = (await readState({ store })).owners[0]!.key;
      const { body } = verifyParsed(parseEnvelopeOf(carried[0]!, type), {
        federationId: federation.config.federationId,
        signerKey,
      });
      expect(body.backupId).toBe(backupId);
    });

    it('succeeds once q guardians accept it', async () => {
      const { outcomes } = await submit(device(down(2)), backupId);
      expect(outcomes.map(({ outcome }) => outcome)).toEqual(['unreachable', 'unreachable', 'ok', 'ok', 'ok']);
    });

    it('fails with q − 1 acceptances, and names the missing guardians', async () => {
      const missing = first(3).map(({ index }) => index);
      await expect(submit(device(down(3)), backupId)).rejects.toMatchObject({
        code: 'TOO_FEW_GUARDIANS',
        needed: 3,
        got: 2,
        missing,
        message: expect.stringContaining(missing.join(', ')),
      });
      expect((await readState({ store })).backups[0]?.endsAt).toBeUndefined();
    });

    it('is reused while it is pending, a check-in only within a minute', async () => {
      const begun = Date.now();
      const unheard = drop(({ url }) => url.endsWith('/v1/statements') && !url.startsWith(first(1)[0]!.url));
      for (const after of [0, 59_999, 60_000]) {
        const now = () => begun + after;
        const context = { ...device(unheard, withClocks(federation, now)), clock: { ...systemClock, now } };
        await expect(submit(context, backupId)).rejects.toMatchObject({ isPending: true });
      }
      const carried = [...nodes.guardians.values()].flatMap((guardian) => guardian.carried);
      expect([carried.length, new Set(carried).size]).toEqual([3, type === 'check-in' ? 2 : 1]);
    });

    it('is resent to guardians that fail temporarily', async () => {
      const clock = new FakeClock();
      const asked = new Set<string>();
      const failing: Fault = async (request, next) => {
        if (asked.has(request.url)) return next(request);
        asked.add(request.url);
        return problem(503, 'MOVING', { retryAfterMs: 4000 });
      };
      const context = clientContext({ store, clock, transport: withFaults(nodes.transport, failing) });
      const { outcomes } = await clock.drive<{ outcomes: readonly { outcome: string }[] }>(submit(context, backupId));
      expect(outcomes.map(({ outcome }) => outcome)).toEqual([...nodes.guardians.keys()].map(() => 'ok'));
    });

    it('goes to the new guardians if a reshare happens meanwhile', async () => {
      const { outcomes } = await submit(device(changeEpochAt('/v1/statements', () => nodes.move())), backupId);
      expect(outcomes.map(({ index }) => index)).toEqual(nodes.federation.guardians.map(({ index }) => index));
    });

    it("throws the guardians' common rejection code, and NOT_ENROLLED for an unknown backup", async () => {
      for (const [url, script] of nodes.transport.nodes) {
        const refused = { results: [{ id: 'x', accepted: false, code: 'OWNER_KEY_REPLACED' }], epoch: 1 };
        nodes.transport.nodes.set(url, { ...script, carry: () => refused });
      }
      await expect(submit(device(), backupId)).rejects.toThrowCode('OWNER_KEY_REPLACED', 'RefusedError');
      await expect(submit(device(), 'A'.repeat(22) as BackupId)).rejects.toThrowCode('NOT_ENROLLED', 'InputError');
    });
  });
});
