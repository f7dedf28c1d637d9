// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { PUBLIC_API } from '@wardkeep/protocol/internal';
import { openChromium } from '../bench/device/chromium-engine.js';
import { DelayedLink } from '../bench/device/delayed-link.js';
import type { Engine } from '../bench/device/engine.js';
import { clientContext, join, memoryStore } from '@wardkeep/client/internal';
import { claimAs, newIdentity, untilReleasable } from '../e2e/support/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import { useRealArgon2 } from './harness/real-argon2.js';

const SEED = 'legal winner thank year wave sausage worth useful legal winner thank yellow';
const MEMORABLE = 'the blue boat at Arosa';

let federation: RunningFederation;
let link: DelayedLink;
let engine: Engine;

useRealArgon2();
beforeAll(async () => {
  federation = await RunningFederation.found({ guardians: 4, inProcess: true, policies: { recoveryDelaySeconds: 1 } });
  link = await DelayedLink.open(
    federation.nodes.map(({ url }) => url),
    0,
  );
  engine = await openChromium(link);
});
afterAll(async () => {
  await engine?.close();
  await link?.close();
  await federation?.close();
}, 30_000);

const lineOf = ({ method, path }: { method: string; path: string }): string => `${method} ${path}`;
const sentTo = (host: string): string[] => link.requests.filter((request) => request.host === host).map(lineOf);

describe('when a new browser calls guardians on other origins', () => {
  const identity = newIdentity();
  const { kemKeys, stage, commit, queryClaim, ticket, evaluate, release } = PUBLIC_API;

  it('connects to every guardian before staging, and enrols without a preflight', async () => {
    const store = memoryStore();
    await join(clientContext({ store }), federation.plainInvite());
    await engine.enrol(await store.load(), { identity, memorable: MEMORABLE, secret: SEED });
    for (const host of link.hosts.keys()) {
      const sent = sentTo(host).filter((line) => line !== lineOf(kemKeys));
      expect(sent).toEqual(['GET /health/live', lineOf(stage), lineOf(commit)]);
    }
  });

  it('recovers in four round trips, without a preflight', async () => {
    const claim = await claimAs(federation, identity, { approvedBy: [1, 2, 3] });
    await untilReleasable(claim);
    link.reset();
    expect(await engine.recover((await claim.device.store.load())!, MEMORABLE)).toMatchObject({ secret: SEED });
    expect([...new Set(link.requests.map(lineOf))]).toEqual([queryClaim, ticket, evaluate, release].map(lineOf));
    expect(Math.max(...link.requests.map(({ depth }) => depth))).toBe(4);
  });
});
