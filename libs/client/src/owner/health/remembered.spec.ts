import { beforeEach, expect, it } from '@jest/globals';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { type CheckUpBody, EMPTY_PLAN, omitKnownParts } from '@wardkeep/protocol/internal';
import { buildFederation, inMemoryNodes, lie, replay, type Fault, type InMemoryNodes } from '@wardkeep/testing';
import { checkUp } from '../../check-up/check-up.js';
import { IDENTITY, MEMORABLE } from '../../claimant/recovery/releasing-nodes.fixture.js';
import { changeState, memoryStore, readState, type DeviceStore } from '../../core/index.js';
import { deviceOf, inviteTo } from '../../federation/epoch-transition.fixture.js';
import { join } from '../../federation/join.js';
import { exportPlainState } from '../../transfer/export-state.js';
import { changePolicy } from '../change-policy.js';
import { enrol } from '../enrol.js';

const CHECK_UP = '/v1/owner/check-up';
const federation = buildFederation({ guardians: 4 });
let nodes: InMemoryNodes;
let store: DeviceStore;
beforeEach(async () => {
  [nodes, store] = [inMemoryNodes(federation), memoryStore()];
  await join(deviceOf(store, nodes.transport), inviteTo(federation));
  const secrets = [{ label: 'wallet', kind: 'note', bytes: SecretBytes.from(utf8('a note')) }];
  await enrol(deviceOf(store, nodes.transport), { identity: IDENTITY, memorable: MEMORABLE, secrets });
});

const omitting = lie(CHECK_UP, (body: object, request) => omitKnownParts(body, (request.body as CheckUpBody).known));
const adding = (...texts: string[]): Fault =>
  lie(CHECK_UP, (body: { statements: string[] }) => ({ ...body, statements: [...body.statements, ...texts] }));
const holdings = async (...faults: Fault[]) => [
  ...(await checkUp(deviceOf(store, nodes.transport, ...faults))).backups[0]!.guardians.values(),
];
const OTHER = 'x'.repeat(2000);

it('stores nothing while guardians report only what the device has', async () => {
  const before = await store.load();
  expect(await holdings(omitting)).toEqual(Array(4).fill('healthy'));
  expect(await store.load()).toBe(before);
});

it('stores a text of several guardians once, but neither exports it nor keeps it without its key', async () => {
  const exported = await exportPlainState({ store });
  await holdings(omitting, adding(OTHER));
  expect((await store.load())?.split(OTHER)).toHaveLength(2);
  expect(await exportPlainState({ store })).toBe(exported);
  await changeState({ store }, (state) => ({ ...state, owners: [] }));
  expect((await readState({ store })).lastCheckUps).toBeUndefined();
});

it('reads an unchanged list that names a statement which the device has replaced since', async () => {
  const [former] = (await readState({ store })).backups;
  const statements = [former!.manifest, former!.epochPart, former!.policy, OTHER];
  const lagging = lie(CHECK_UP, (body: object) => ({ ...body, statements }));
  await holdings(omitting, lagging);
  await changePolicy(deviceOf(store, nodes.transport), {
    backupId: former!.backupId,
    paths: { recovery: {} },
    plan: EMPTY_PLAN,
  });
  const { outcomes } = await checkUp(deviceOf(store, nodes.transport, omitting, lagging));
  expect(outcomes.map(({ outcome }) => outcome)).toEqual(Array(4).fill('ok'));
});

it('completes although the store is full', async () => {
  store = { ...store, save: () => Promise.reject(new Error('the disk is full')) };
  expect(await holdings(omitting, adding(OTHER))).toEqual(Array(4).fill('healthy'));
});

it('does not store the ballast of a dishonest guardian', async () => {
  await holdings(adding(...Array.from({ length: 100 }, (_, at) => String(at).padEnd(10_000, 'x'))));
  expect((await readState({ store })).lastCheckUps).toBeUndefined();
});

it('shows a lost share although the lists are as before', async () => {
  await holdings(omitting, adding(OTHER));
  nodes.guardians.get(2)!.staged.clear();
  expect(await holdings(omitting, adding(OTHER))).toEqual(['healthy', 'missing', 'healthy', 'healthy']);
});

it('does not believe a short response that a proxy repeats', async () => {
  const repeating = replay(CHECK_UP);
  await holdings(repeating, omitting);
  expect(await holdings(repeating, omitting)).toEqual(Array(4).fill('unreachable'));
});

it('blames a guardian who refers to a part that the device lacks', async () => {
  const inventing = lie(CHECK_UP, (body: object) => ({ ...body, claims: { $known: 'A'.repeat(43) } }));
  expect(await holdings(inventing)).toEqual(Array(4).fill('damaged'));
});
