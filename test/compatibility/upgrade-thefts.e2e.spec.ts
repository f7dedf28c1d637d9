// @tier full
// Thefts that the nodes of 112174ee have stored, while a 2-of-3 federation is upgraded node by node.
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import * as client from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { DEFAULT_INHERITANCE, EMPTY_PLAN } from '@wardkeep/protocol/internal';
import { type Answer, RunningFederation, waitFor } from '../e2e/harness/index.js';
import { approveHeirs, caseOn, claimAs, newIdentity, SharedTime } from '../e2e/support/claims/index.js';
import { textOf, untilReplicated } from '../e2e/support/claims/index.js';
import { buildCommit } from './build-commit.js';
import { guardianOf } from './programs.js';

jest.setTimeout(600_000);

const DAY = 86_400_000;
const ALL = [1, 2, 3];
const PAPERS = { method: 'in-person', documents: ['passport'] };
const [cara, thief] = [newIdentity(), newIdentity()];
let federation: RunningFederation;
let time: SharedTime;

/** An owner leaves her wallet to Cara. */
async function enrolOwner() {
  const [phone, identity] = [await time.device(), newIdentity()];
  const digests = new Map<typeof cara, string>();
  const leaveTo = async (heir: typeof cara) => {
    const { named, told } = await client.nameExecutors(phone, [{ identity: heir }]);
    digests.set(heir, named[0]!.digest);
    const inheritance = { ...DEFAULT_INHERITANCE, executors: named };
    return { paths: { recovery: {}, inheritance }, plan: { ...EMPTY_PLAN, executors: told } };
  };
  const { paths, plan } = await leaveTo(cara);
  const secrets = [{ label: 'wallet', kind: 'text', bytes: SecretBytes.from(utf8('her seed')) }];
  const request = { identity, memorable: 'the blue boat at Arosa', secrets, plan };
  const { backupId } = await client.enrol(phone, {
    ...request,
    inheritance: { phrase: null, policy: paths.inheritance },
  });
  const nameThief = async () => client.changePolicy(phone, { backupId, ...(await leaveTo(thief)) });
  return { identity, backupId, digests, nameThief };
}
type Owner = Awaited<ReturnType<typeof enrolOwner>>;

async function claimAsHeir({ identity: dead, backupId, digests }: Owner, heir: typeof cara, diedAt: number) {
  const device = await time.device();
  const { claimId } = await client.openClaim(device, { identity: dead, heir: { identity: heir } });
  await approveHeirs(federation, ALL, { claimId, dead, heir, diedOn: new Date(diedAt).toISOString().slice(0, 10) });
  // The node may no longer show Cara as named, but a guardian can still match her with her own digest.
  const backups = [{ backupId, persons: [{ personId: claimId, executorDigest: digests.get(heir) }] }];
  const seen = ['death', 'identity'].map((kind) => ({ kind, digest: null }));
  const match = async () => {
    for (const index of ALL) {
      await waitFor('the backup', async () => (await caseOn(federation, index, claimId)).backups.length > 0);
      await federation.at(index).post(`/admin/v1/cases/${claimId}/match`, { seen, backups });
    }
  };
  await match();
  return { device, claimId, match };
}
type HeirsClaim = Awaited<ReturnType<typeof claimAsHeir>>;

async function override(claimId: string, { backupId }: Owner, identity: typeof cara, since: number): Promise<void> {
  for (const index of [1, 2])
    await federation.at(index).post(`/admin/v1/cases/${claimId}/override`, { ...PAPERS, backupId, identity, since });
  await untilReplicated(federation);
}

let rejected: { owner: Owner; claimId: string; thiefs: HeirsClaim };
let late: HeirsClaim;
let borrowed: { own: HeirsClaim; second: HeirsClaim };

beforeAll(async () => {
  federation = await RunningFederation.found({ guardians: 3, program: guardianOf(await buildCommit('112174ee')) });
  time = new SharedTime(federation);
  const [first, second, third] = [await enrolOwner(), await enrolOwner(), await enrolOwner()];
  await time.pass(3 * DAY);
  const stolenAt = time.clock.now();
  await time.pass(8 * DAY);
  for (const owner of [first, second, third]) await owner.nameThief();

  // The first reports the theft, and her claim is rejected. The others died on the day of the theft.
  const { claimId } = await claimAs(federation, first.identity, { device: await time.device(), approvedBy: [1, 2] });
  await override(claimId, first, first.identity, stolenAt);
  for (const index of [1, 2])
    await federation.at(index).post(`/admin/v1/cases/${claimId}/vote`, { decision: 'reject' });
  await time.pass(31 * DAY);
  const own = await claimAsHeir(third, cara, stolenAt);
  await override(own.claimId, third, cara, stolenAt);
  await time.pass(91 * DAY);
  // A new match makes the nodes certify now, instead of at their next sweep.
  await own.match();
  rejected = { owner: first, claimId, thiefs: await claimAsHeir(first, thief, time.clock.now()) };
  late = await claimAsHeir(second, thief, stolenAt);
  borrowed = { own, second: await claimAsHeir(third, cara, stolenAt) };
  await untilReplicated(federation);
  await time.pass(61 * DAY);
});
afterAll(() => federation?.close());

const backupOn = async (index: number, { claimId }: HeirsClaim) =>
  (await caseOn(federation, index, claimId)).backups[0];

async function questionsOn(index: number, claimId: string): Promise<string[]> {
  const { cases } = await federation.at(index).get('/admin/v1/cases?status=todo');
  const isListed = cases.some((each: Answer) => each.claimId === claimId);
  const { keyQuestions } = await caseOn(federation, index, claimId);
  return isListed ? keyQuestions.map(({ kind }: Answer) => kind).sort() : [];
}

describe.each([0, 1, 2, 3])('with %i of 3 nodes upgraded', (upgraded) => {
  beforeAll(async () => {
    if (upgraded === 0) return;
    const node = federation.at(upgraded);
    node.plan = { ...node.plan, program: undefined };
    await node.restart();
    await node.untilReady();
  });

  it('each upgraded node stops the claims that the earlier rules let through, and no other', async () => {
    for (const index of ALL) {
      const claims = [rejected.thiefs, late, borrowed.second, borrowed.own];
      const missing = await Promise.all(claims.map(async (claim) => (await backupOn(index, claim)).heirs.missing));
      const stops = ['CLAIM_VETOED', 'EXECUTOR_NOT_NAMED', 'CLAIM_VETOED', null];
      expect(missing).toEqual(index <= upgraded ? stops : [null, null, null, null]);
    }
  });

  if (upgraded === 1 || upgraded === 2)
    it('its guardian gets a task for each stored case whose outcome has changed', async () => {
      const ids = [rejected, rejected.thiefs, late, borrowed.second, borrowed.own].map(({ claimId }) => claimId);
      const asked = await Promise.all(ids.map((claimId) => questionsOn(upgraded, claimId)));
      expect(asked).toEqual([['unused-report'], ['dispute'], ['late-change'], ['dispute', 'late-change'], []]);
    });

  if (upgraded === 2)
    it('the thief gets nothing and can change nothing, and the heir with her own override inherits', async () => {
      for (const { device } of [rejected.thiefs, late])
        await expect(client.recover(device, {})).rejects.toBeInstanceOf(client.ClientError);
      await expect(rejected.owner.nameThief()).rejects.toMatchObject({ code: 'OWNER_KEY_OVERRIDDEN' });

      expect(textOf((await client.recover(borrowed.own.device, {})).secrets)).toBe('her seed');
    });
});
