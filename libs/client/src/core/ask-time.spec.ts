import { expect, it } from '@jest/globals';
import { buildFederation, inMemoryNodes, federationResponseOf } from '@wardkeep/testing';
import { deviceOf } from '../federation/epoch-transition.fixture.js';
import { askTime } from './ask-time.js';
import { federationTime } from './clock-correction.js';
import { withClocks } from './guardian-clocks.fixture.js';
import { federationOf } from './federation.js';
import { memoryStore, systemClock, learnAnnouncements } from './index.js';

const federation = buildFederation({ guardians: 5 });
const { now, membership } = federation;
const addresses = new Map();
learnAnnouncements(addresses, federationResponseOf(federation, 1).announcements, membership);

/** @param seconds - by how much each guardian's clock is ahead of the device's */
function setUp(seconds: number[], { replayed = {}, time = () => now } = {}) {
  const clocks = withClocks(federation, (index) => now + seconds[index - 1]! * 1000, replayed);
  const clock = { ...systemClock, now: time };
  const device = { ...deviceOf(memoryStore(), inMemoryNodes(federation).transport, clocks), clock };
  return {
    device,
    ask: async () => ((await askTime(device, federationOf(device, membership, addresses))) - now) / 1000,
  };
}

it.each([
  ['t guardians agree', [9000, -9000, 120, 120, 120], 120],
  ['t are 60 seconds apart', [9000, -9000, -180, -150, -120], -150],
  ['t are 61 seconds apart', [9000, -9000, -181, -150, -120], 0],
  ['only t − 1 agree', [9000, 9000, 600, 300, 0], 0],
  ['t − 1 lie and answer first', [9000, 9000, 0, 0, 0], 0],
  ['a slow line could explain the difference', [-30, -30, -30, -30, -30], 0],
])('when %s (%j), moves the time by %i seconds', async (_, seconds, moved) => {
  expect(await setUp(seconds).ask()).toBe(moved);
});

it('ignores times that were signed for another nonce', async () => {
  expect(await setUp(Array(5).fill(-9000), { replayed: { nonce: 'A'.repeat(43) } }).ask()).toBe(0);
});

it('ignores responses that waited while the device slept', async () => {
  let time = now;
  const { ask, device } = setUp(Array(5).fill(0), { time: () => time });
  const { transport } = device;
  let sent = 0;
  device.transport = {
    async send(request) {
      if (++sent === 5) time += 600_000;
      await systemClock.sleep(5);
      return transport.send(request);
    },
  };
  expect(await ask()).toBe(600);
});

it('keeps a correction to its federation and its clock, and drops it once the clock is right', async () => {
  const seconds = Array(5).fill(120);
  const { ask, device } = setUp(seconds);
  await ask();
  expect(federationTime(device, membership)).toBe(now + 120_000);
  expect(federationTime(device, buildFederation({ guardians: 3 }).membership)).toBe(now);
  expect(federationTime({ ...device, clock: { ...device.clock } }, membership)).toBe(now);
  seconds.fill(115);
  expect(await ask()).toBe(120);
  seconds.fill(0);
  expect(await ask()).toBe(0);
});
