import { beforeEach, expect, it } from '@jest/globals';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { digestOfFederation } from '@wardkeep/protocol/internal';
import {
  addressesOf,
  buildFederation,
  inMemoryNodes,
  movedFederation,
  signAsGuardian,
  honestNodes,
  scriptedTransport,
  lie,
  refusal,
  type Fault,
  type InMemoryNodes,
  type TestFederation,
} from '@wardkeep/testing';
import { IDENTITY, MEMORABLE } from '../claimant/recovery/releasing-nodes.fixture.js';
import { type DeviceStore, memoryStore, readState } from '../core/index.js';
import { refreshFederation } from '../core/refresh-federation.js';
import { deviceOf, inviteTo } from '../federation/epoch-transition.fixture.js';
import { join } from '../federation/join.js';
import { enrol } from '../owner/enrol.js';
import { checkUp } from './check-up.js';
import { saveMove } from './unseen-move.js';

const federation = buildFederation({ guardians: 5 });
const [OLD, NEW, holder] = ['https://old.example', 'https://new.example', 'Valley'];

const votesFor = (url: string, number: number, count = 3, of: TestFederation = federation): string[] =>
  of.guardians
    .slice(0, count)
    .map(({ index }) => signAsGuardian(of, index, 'app-home', { configId: of.config.id, number, url, holder }).text);
const serving = (home: readonly string[]): Fault =>
  lie(
    ({ path }) => path === '/v1/federation',
    (body: object) => ({ ...body, home }),
  );

let nodes: InMemoryNodes;
let store: DeviceStore;
const device = (...faults: readonly Fault[]) => deviceOf(store, nodes.transport, ...faults);
const stored = async () => (await readState({ store })).federations[0]!;
const urlsIn = (texts: readonly string[] = []) => [
  ...new Set(texts.map((text) => JSON.parse(text).body.url as string)),
];

/** A check-up in which guardians name a home, and return these votes if they are asked. */
function checkUpNaming(url: string, votes: readonly string[], ...faults: readonly Fault[]) {
  for (const [at, node] of nodes.transport.nodes) {
    const checkUpRoute = async (...request: Parameters<NonNullable<typeof node.checkUp>>) => ({
      ...((await node.checkUp?.(...request)) as object),
      home: { url, holder },
    });
    nodes.transport.nodes.set(at, { ...node, checkUp: checkUpRoute });
  }
  return checkUp(device(...faults, serving(votes)));
}

beforeEach(async () => {
  nodes = inMemoryNodes(federation);
  store = memoryStore();
  await join(device(serving(votesFor(OLD, 1))), inviteTo(federation));
  const secrets = [{ label: 'wallet', kind: 'note', bytes: SecretBytes.from(utf8('a note')) }];
  await enrol(device(), { identity: IDENTITY, memorable: MEMORABLE, secrets });
});

it('learns in a check-up that q guardians have moved the home, and remembers the former one', async () => {
  await checkUpNaming(NEW, votesFor(NEW, 2));
  expect(urlsIn((await stored()).home)).toEqual([NEW]);
  expect((await stored()).formerHomes).toEqual([OLD]);
});

it('learns former homes that it never knew, if q guardians had signed them', async () => {
  const formerHomes = [...votesFor(OLD, 1), ...votesFor('https://own-copy.example', 1, 2)];
  const telling = lie(
    ({ path }) => path === '/v1/federation',
    (body: object) => ({ ...body, home: votesFor(NEW, 2), formerHomes }),
  );
  store = memoryStore();
  await join(device(telling), inviteTo(federation));
  expect([urlsIn((await stored()).home), (await stored()).formerHomes]).toEqual([[NEW], [OLD]]);
});

it('takes no home on the word of fewer than q', async () => {
  await checkUpNaming(NEW, votesFor(NEW, 2, 2));
  expect(urlsIn((await stored()).home)).toEqual([OLD]);
});

it('asks for no votes while guardians name the stored home', async () => {
  await checkUpNaming(OLD, votesFor(NEW, 2));
  expect(urlsIn((await stored()).home)).toEqual([OLD]);
});

it.each([
  ['the stored federation', [], false],
  ['a declaration that the device lacks', [1], true],
])('fetches the federation only if a digest differs: %s', async (_, declared, isFetched) => {
  const federationDigest = digestOfFederation(federation.membership, addressesOf(federation), declared);
  const paths = new Set<string>();
  const recording: Fault = (sent, next) => {
    paths.add(sent.path);
    return next(sent);
  };
  const summarizing = lie('/v1/owner/check-up', (body: object) => ({ ...body, federationDigest }));
  await checkUp(device(recording, summarizing));
  expect(paths.has('/v1/federation')).toBe(isFetched);
});

it('completes a check-up although the store cannot take the new home', async () => {
  store = { ...store, save: () => Promise.reject(new Error('the disk is full')) };
  expect(await checkUpNaming(NEW, votesFor(NEW, 2))).toMatchObject({ isHeard: true });
});

it('completes a check-up although too few guardians confirm the federation', async () => {
  const silent: Fault = async (sent, next) =>
    sent.path === '/v1/federation/currency' ? refusal(federation, sent, 409, 'NOT_SEALED') : next(sent);
  expect(await checkUpNaming(NEW, votesFor(NEW, 2), silent)).toMatchObject({ isHeard: true });
});

it('is not taken back to an earlier home, and follows a real return to it', async () => {
  await refreshFederation(device(serving(votesFor(NEW, 2))));
  await refreshFederation(device(serving(votesFor(OLD, 1))));
  expect(urlsIn((await stored()).home)).toEqual([NEW]);
  await refreshFederation(device(serving(votesFor(OLD, 3))));
  expect([urlsIn((await stored()).home), (await stored()).formerHomes]).toEqual([[OLD], [NEW]]);
});

it('keeps the home, the former homes and an unseen change of guardians when it joins again', async () => {
  await refreshFederation(device(serving(votesFor(NEW, 2))));
  await saveMove(device(), federation.config.federationId, { from: 1, to: 2, left: [2], joined: [6] });
  const { home, formerHomes, moved } = await stored();
  await join(device(), inviteTo(federation));
  expect(await stored()).toMatchObject({ home, formerHomes, moved });
});

it('takes no home from guardians who left weeks ago', async () => {
  const moved = { ...movedFederation(federation), now: federation.now + 15 * 86_400_000 };
  const context = deviceOf(store, scriptedTransport(honestNodes(moved)), serving(votesFor(NEW, 2)));
  await refreshFederation({ ...context, clock: { ...context.clock, now: () => moved.now } });
  expect(urlsIn((await stored()).home)).toEqual([OLD]);
});
