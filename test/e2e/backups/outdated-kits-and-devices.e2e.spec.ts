// @tier full
/** Kits, letters and devices from a federation's first epoch, used while and after every founder is replaced. */
import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import {
  checkIn,
  claimStatus,
  inviteVia,
  join,
  memoryStore,
  recover,
  veto,
  type ClientContext,
} from '@wardkeep/client/internal';
import { fingerprintOf, parseInvite, printableCode } from '@wardkeep/protocol/internal';
import { cpSync, writeFileSync } from 'node:fs';
import { approveOn, claimAs, enrolPerson, newIdentity, textOf, untilReleasable } from '../support/claims/index.js';
import type { Person, TestClaim } from '../support/claims/index.js';
import { acceptAll, agreeAll, RunningFederation, startNewcomers, untilStage, waitFor } from '../harness/index.js';
import type { GuardianNode } from '../harness/index.js';
import { mustSucceed, wardkeep } from '../support/wardkeep.js';

jest.setTimeout(180_000);

let federation: RunningFederation;
let guardians: readonly GuardianNode[];
let owner: Person;
/** A second owner, because nodes take one check-in a minute for each backup. */
let other: Person;
/** Opened in epoch 1. */
let early: TestClaim;

const state = (name: string): string[] => ['--state', federation.world.path(name)];
function file(name: string, content: unknown): string[] {
  writeFileSync(federation.world.path(name), typeof content === 'string' ? content : JSON.stringify(content));
  return [`--${name}-file`, federation.world.path(name)];
}
/** A copy of a device that is itself never used, and so knows only epoch 1. */
const stale = async ({ store }: ClientContext): Promise<ClientContext> =>
  federation.device({ store: memoryStore((await store.load())!), patience: { retries: 0 } as never });
const epochOf = async ({ store }: ClientContext): Promise<number> =>
  JSON.parse((await store.load())!).federations[0].highestEpoch;

/** Reshares, and switches off the founders that leave. */
async function reshare(request: object, leaving: readonly number[], names: readonly string[]): Promise<void> {
  const { nodes, cards } = await startNewcomers(federation.world, names);
  const gone = leaving.map((index) => federation.at(index));
  const staying = guardians.filter((node) => !gone.includes(node));
  const reshareId = await agreeAll([...staying, ...gone], { ...request, leaving, joining: cards });
  await acceptAll(nodes, reshareId);
  guardians = [...staying, ...nodes];
  await untilStage(guardians, reshareId, 'done');
  await Promise.all(gone.map((node) => node.stop()));
}

/** Opens a claim through a current guardian, and has the owner's device veto it and check in. */
async function expectVetoAndCheckIn(
  { identity, backupId }: Person,
  device: () => Promise<ClientContext>,
  indexes: readonly number[],
): Promise<void> {
  const claimant = federation.device();
  await join(claimant, inviteVia(federation.plainInvite(), guardians.at(-1)!.url));
  const { claimId } = await claimAs(federation, identity, { device: claimant });
  await approveOn(guardians, { claimId }, identity);
  const asked = indexes.map((index) => ({ index }));
  expect(await veto(await device(), { claimId, backupId })).toMatchObject(asked);
  await waitFor('the veto to show', async () => (await claimStatus(claimant)).status === 'vetoed');
  expect((await checkIn(await device(), backupId)).outcomes).toMatchObject(asked);
}

beforeAll(async () => {
  federation = await RunningFederation.found({ inProcess: true, guardians: 3, policies: { recoveryDelaySeconds: 0 } });
  guardians = federation.nodes;
  owner = await enrolPerson(federation);
  other = await enrolPerson(federation);
  early = await claimAs(federation, newIdentity());
});
afterAll(() => federation?.close());

it("keeps another device's policy changes in `policy set` and `renew`", async () => {
  const backup = [...file('identity', newIdentity()), ...file('secret', 'legal'), ...file('memorable', 'third oven')];
  await mustSucceed('join', federation.plainInvite(), ...state('phone'));
  await mustSucceed('enrol', ...backup, ...state('phone'));
  for (const name of ['laptop', 'tablet'])
    cpSync(federation.world.path('phone'), federation.world.path(name), { recursive: true });
  await mustSucceed('policy', 'set', ...file('policy', { facts: 'born in Uster' }), ...state('phone'));
  const { policy } = await mustSucceed(
    'policy',
    'set',
    ...file('policy', { instruction: 'call Bo' }),
    ...state('laptop'),
  );
  expect(policy).toMatchObject({ facts: 'born in Uster', instruction: 'call Bo' });
  await mustSucceed('renew', ...backup, ...state('tablet'));
  expect((await mustSucceed('policy', 'show', ...state('tablet'))).policy).toEqual(policy);
});

it('reports the new threshold for an undecided claim when guardians have only joined', async () => {
  await reshare({ reason: 'more-guardians' }, [], ['Dora', 'Emil']);
  const report = await claimStatus(await stale(early.device));
  expect([report.status, report.approvalsNeeded, report.guardians.length]).toEqual(['open', 3, 5]);
});

it('follows the epoch change in a veto and a check-in while one founder is left', async () => {
  await reshare({ reason: 'retirement' }, [2, 3], []);
  await expectVetoAndCheckIn(other, () => stale(other.device), [1, 4, 5]);
});

it('reconnects the owner’s device by its kit and one current address after every founder has left', async () => {
  await reshare({ reason: 'retirement' }, [1], ['Fay']);
  const device = await stale(owner.device);
  await expect(checkIn(device, owner.backupId)).rejects.toMatchObject({ code: 'TOO_FEW_GUARDIANS' });
  await join(device, inviteVia(federation.plainInvite(), guardians[0]!.url));
  expect(await epochOf(device)).toBe(4);
  await expectVetoAndCheckIn(owner, async () => device, [4, 5, 6]);
});

it('opens a claim with the code or fingerprint of an old paper, and rejects a wrong fingerprint', async () => {
  const { url } = guardians.at(-1)!;
  const words = fingerprintOf(federation.proposal.configId as never);
  const open = async (device: string, ...target: string[]) =>
    (await wardkeep(['claim', 'open', ...target, ...file('identity', newIdentity()), ...state(device)])).json;
  const { federationId } = federation.proposal;
  expect(await open('a', federation.plainInvite(), '--address', url)).toMatchObject({ federationId });
  const letter = { kind: 'letter', invite: parseInvite(federation.plainInvite()), owner: owner.identity } as const;
  const scanned = `https://retired.example/#/letter/${printableCode(letter)}`;
  expect(await open('letter', scanned, '--address', url)).toMatchObject({ federationId });
  expect(await open('b', url, '--fingerprint', words.join(' '))).toMatchObject({ federationId });
  const others = words.toReversed().join(' ');
  expect(await open('c', url, '--fingerprint', others)).toMatchObject({ code: 'FINGERPRINT_DIFFERS' });
});

it('recovers the secret from guardians that the old invite does not list', async () => {
  const device = federation.device();
  await join(device, inviteVia(federation.plainInvite(), guardians[1]!.url));
  const claim = await claimAs(federation, owner.identity, { device });
  await approveOn(guardians, claim, owner.identity);
  await untilReleasable(claim);
  const { secrets } = await recover(device, { memorable: owner.memorable, afterwards: 'nothing' });
  expect(textOf(secrets)).toBe(owner.seed);
});
