import { beforeAll, beforeEach, expect, it } from '@jest/globals';
import { cryptoReady } from '@wardkeep/crypto/internal';
import { CHALLENGE_LIFETIME_MS, findSenderProofs, isSenderProven } from '@wardkeep/protocol/internal';
import { buildFederation, type Fault, inMemoryNodes, type InMemoryNodes, problem } from '@wardkeep/testing';
import { checkUp } from '../check-up/check-up.js';
import { claimStatus } from '../claimant/claim-status.js';
import { openClaim } from '../claimant/open-claim.js';
import { IDENTITY, releasingNodes, sealFor } from '../claimant/recovery/releasing-nodes.fixture.js';
import { deviceOf, inviteTo } from '../federation/epoch-transition.fixture.js';
import { join } from '../federation/join.js';
import { enrolledOwner } from '../owner/enrolled-owner.fixture.js';
import { type ClientContext, type DeviceStore, memoryStore } from './index.js';
import { refreshFederation } from './refresh-federation.js';

const CHALLENGE = 1234;
const federation = buildFederation({ guardians: 4 });
let enrolled: string;
let nodes: Pick<InMemoryNodes, 'transport'>;
let store: DeviceStore;
/** The kinds of the valid proofs in each request to guardian 1. */
let sent: string[];

beforeAll(async () => {
  await cryptoReady();
  ({ enrolled } = await enrolledOwner(federation, inMemoryNodes(federation)));
});
beforeEach(() => {
  [nodes, store, sent] = [inMemoryNodes(federation), memoryStore(enrolled), []];
});

/** Guardians at whom the address has no allowance left, and who serve any request with a valid proof. */
function limited(extras: object = { challenge: CHALLENGE }): ClientContext {
  const fault: Fault = async (request, next) => {
    const { origin, searchParams } = new URL(request.url);
    const { index } = federation.guardians.find(({ url }) => url === origin)!;
    const here = { federationId: federation.config.federationId, guardianIndex: index, path: request.path };
    const proofs = findSenderProofs(searchParams.getAll('sender')).filter((each) =>
      isSenderProven(each, here, CHALLENGE),
    );
    if (index === 1) sent.push(proofs.map(({ kind }) => kind).join(' '));
    if (proofs.length === 0) return problem(429, 'RATE_LIMITED', { retryAfterMs: 3_600_000, ...extras });
    return next({ ...request, url: origin + request.path });
  };
  return deviceOf(store, nodes.transport, fault);
}

it('is refused once by each guardian, and proves its key until the challenge is old', async () => {
  const device = limited();
  for (let times = 0; times < 2; times++) await refreshFederation(device);
  // The first two requests are sent together.
  expect(sent.splice(0)).toEqual(['', '', ...Array<string>(4).fill('invite owner')]);
  expect((await checkUp(device)).isHeard).toBe(true);
  expect(new Set(sent.splice(0))).toEqual(new Set(['owner invite']));
  await checkUp({
    ...device,
    clock: {
      now: () => device.clock.now() + CHALLENGE_LIFETIME_MS / 2,
      sleep: (ms, signal) => device.clock.sleep(ms, signal),
    },
  });
  expect(sent.slice(0, 2)).toEqual(['', 'owner invite']);
});

it('sends no proof to a guardian who gives no challenge', async () => {
  expect((await checkUp(limited({}))).unheardReason?.code).toBe('RATE_LIMITED');
  expect(sent).toEqual(['']);
});

it('proves an admission code, and puts first the key that a request names', async () => {
  nodes = await releasingNodes(federation, await sealFor(federation));
  await openClaim(limited(), { identity: IDENTITY, admissionCode: 'A'.repeat(16) });
  expect(sent.at(-1)).toBe('code invite owner claim');
  await claimStatus(limited());
  expect(sent.at(-1)).toBe('claim invite owner');
});

it('shows no stored key to the addresses of an invite, which may be anyone’s', async () => {
  await join(limited(), inviteTo(federation));
  expect(sent.slice(0, 2)).toEqual(['', 'invite']);
});
