import { beforeAll, describe, expect, it } from '@jest/globals';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { buildFederation, inMemoryNodes, refusal, type Fault, type InMemoryNodes } from '@wardkeep/testing';
import { checkUp } from './check-up.js';
import { memoryStore, type ClientContext, type DeviceStore } from '../core/index.js';
import { enrol } from '../owner/enrol.js';
import { join } from '../federation/join.js';
import { deviceOf, inviteTo } from '../federation/epoch-transition.fixture.js';
import { IDENTITY, MEMORABLE } from '../claimant/recovery/releasing-nodes.fixture.js';

const DAY = 86_400_000;
const federation = buildFederation({ guardians: 5 });

describe('when a check-up looks for claims', () => {
  let nodes: InMemoryNodes;
  let store: DeviceStore;
  beforeAll(async () => {
    nodes = inMemoryNodes(federation);
    store = memoryStore();
    await join(device(), inviteTo(federation));
    const secrets = [{ label: 'wallet', kind: 'note', bytes: SecretBytes.from(utf8('a note')) }];
    await enrol(device(), { identity: IDENTITY, memorable: MEMORABLE, secrets });
  });
  const device = (...faults: readonly Fault[]): ClientContext => deviceOf(store, nodes.transport, ...faults);
  /** Makes the first `count` guardians refuse check-ups with `code`. */
  const refusing = (count: number, code: string): Fault => {
    const urls = federation.guardians.slice(0, count).map(({ url }) => url);
    return async (sent, next) => {
      const isRefused = sent.path === '/v1/owner/check-up' && urls.some((url) => sent.url.startsWith(url));
      return isRefused ? refusal(federation, sent, 409, code) : next(sent);
    };
  };
  const daysAhead = (days: number, ...faults: readonly Fault[]): ClientContext => {
    const context = device(...faults);
    return { ...context, clock: { ...context.clock, now: () => federation.now + days * DAY } };
  };

  it('is conclusive with three of five responses, which overlap every approval quorum', async () => {
    expect(await checkUp(device(refusing(2, 'NOT_SEALED')))).toMatchObject({ isHeard: true, clockAheadMs: null });
  });

  it('is inconclusive with two of five responses', async () => {
    expect(await checkUp(device(refusing(3, 'NOT_SEALED')))).toMatchObject({
      claims: [],
      isHeard: false,
      clockAheadMs: null,
    });
  });

  it.each([
    ['CHECK_UP_EXPIRED', -1],
    ['CLOCK_SKEW', 1],
  ])("reports the device's clock offset when guardians refuse with %s", async (code, days) => {
    const found = await checkUp(daysAhead(days, refusing(5, code)));
    expect(found).toMatchObject({ claims: [], isHeard: false, clockAheadMs: days * DAY });
  });

  it("does not blame the device's clock if only one guardian reports CLOCK_SKEW", async () => {
    expect(await checkUp(daysAhead(0, refusing(1, 'CLOCK_SKEW')))).toMatchObject({ isHeard: true, clockAheadMs: null });
  });
});
