// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import {
  claimStatus,
  enrol,
  nameExecutors,
  openClaim,
  recover,
  veto,
  type ClientContext,
} from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import {
  DEFAULT_INHERITANCE,
  EMPTY_PLAN,
  type BackupId,
  type SealedConfig,
  type StatementId,
} from '@wardkeep/protocol/internal';
import { CorruptGuardian } from '../../faults/corrupt-guardian.js';
import {
  approve,
  approveHeirs,
  approveOn,
  claimAs,
  enrolPerson,
  failureOf,
  matchHeirs,
  newIdentity,
  RawClaimant,
  reject,
  SharedTime,
  textOf,
  untilApproved,
  untilKnown,
  type Person,
  type TestClaim,
} from '../support/claims/index.js';
import {
  acceptAll,
  agreeAll,
  ignoreCodes,
  RunningFederation,
  untilStage,
  waitFor,
  type GuardianNode,
} from '../harness/index.js';

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;
const WILL = 'The house goes to Clara.';
const [ADA, BRUNO] = [newIdentity(), newIdentity()];

describe('when a reshare removes three of five guardians that had voted, and adds one', () => {
  let federation: RunningFederation;
  let time: SharedTime;
  let person: Person;
  let newcomer: GuardianNode;
  let waiting: TestClaim;
  let collecting: TestClaim;
  let vetoed: TestClaim;
  let rejected: TestClaim;
  let heir: ClientContext;
  let will: BackupId;
  /** Keys and config of the epoch that is over. */
  let former: { readonly config: SealedConfig; readonly stayed: CorruptGuardian; readonly left: CorruptGuardian };
  beforeAll(async () => {
    federation = await RunningFederation.found({ inProcess: true, guardians: 5 });
    time = new SharedTime(federation);
    newcomer = await federation.world.makeNode({ name: 'Dora' });
    await newcomer.start();
    person = await enrolPerson(federation, { device: await time.device() });
    const claim = async (approvedBy: readonly number[]): Promise<TestClaim> =>
      claimAs(federation, person.identity, { device: await time.device(), approvedBy });
    [waiting, collecting, vetoed, rejected] = [
      await claim([3, 4, 5]),
      await claim([1, 5]),
      await claim([3, 4, 5]),
      await claim([]),
    ];
    await veto(person.device, { claimId: vetoed.claimId, backupId: person.backupId });
    await untilKnown(federation, rejected.claimId, [3, 4, 5]);
    for (const index of [3, 4, 5]) await reject(federation, index, rejected.claimId);

    const owner = await time.device();
    const { named, told } = await nameExecutors(owner, [{ identity: BRUNO }]);
    const inheritance = { phrase: null, policy: { ...DEFAULT_INHERITANCE, executors: named } };
    const secrets = [{ label: 'will', kind: 'file', bytes: SecretBytes.from(utf8(WILL)) }];
    ({ backupId: will } = await enrol(owner, {
      identity: ADA,
      memorable: null,
      secrets,
      inheritance,
      plan: { ...EMPTY_PLAN, executors: told },
    }));
    heir = await time.device();
    const { claimId } = await openClaim(heir, { identity: ADA, heir: { identity: BRUNO } });
    await approveHeirs(federation, [3, 4, 5], { claimId, dead: ADA, heir: BRUNO });
    await matchHeirs(federation, [3, 4, 5], claimId, [will]);

    const { config } = (await RawClaimant.of(waiting.device)).federation;
    const keysOf = (index: number) => CorruptGuardian.of(federation.at(index), index, config.epoch);
    former = { config, stayed: await keysOf(2), left: await keysOf(4) };
    for (const each of [waiting, vetoed]) await untilApproved(federation, each, [1, 2]);
    await waitFor('the certificate of heirs', async () => (await missingOf(heir))?.missing === 'DELAY_NOT_OVER');
  }, 3 * MINUTE);
  afterAll(() => federation?.close(), MINUTE);

  const missingOf = async (device: ClientContext) =>
    (await claimStatus(device)).heirs?.find(({ backupId }) => backupId === will);
  const present = (): GuardianNode[] => [federation.at(1), federation.at(2), newcomer];
  const statusOf = async ({ device }: TestClaim) => (await claimStatus(device)).status;

  it(
    'carries over decided claims, and for undecided ones the votes of remaining guardians',
    async () => {
      const joining = [(await newcomer.get('/admin/v1/card')).card];
      const nodes = federation.nodes.slice(0, 3);
      const reshareId = await agreeAll(nodes, { reason: 'routine', leaving: [3, 4, 5], joining });
      await acceptAll([newcomer], reshareId);
      await untilStage(present(), reshareId, 'done');
      const shown = async ({ claimId }: TestClaim, node: GuardianNode) =>
        (await node.get(`/admin/v1/cases/${claimId}`)) as { status: string; approvals: number };
      for (const node of present()) {
        const find = () => shown(collecting, node).catch(ignoreCodes('CLAIM_NOT_FOUND'));
        expect(await waitFor('the claim', find)).toMatchObject({ approvals: 0, voidedBy: 'lower-quorum' });
        expect(await shown(waiting, node)).toMatchObject({ status: 'approved', approvals: 3 });
        expect(await shown(rejected, node)).toMatchObject({ status: 'rejected' });
      }
      expect(await statusOf(waiting)).toBe('approved');
      expect(await statusOf(rejected)).toBe('rejected');
      expect((await claimStatus(vetoed.device)).backups).toMatchObject([{ status: 'vetoed' }]);
    },
    3 * MINUTE,
  );

  it("throws EPOCH_OVER for a vote signed with an old epoch's key, of a departed or remaining guardian", async () => {
    // A raw request does not follow the reshare, and the guardian may already have erased its old key.
    expect(await statusOf(collecting)).toBe('open');
    const raw = await RawClaimant.of(collecting.device);
    const about = { claimId: collecting.claimId as StatementId, configId: former.config.id };
    const vote = { ...about, decision: 'approve' as const, method: 'in-person' as const, documents: ['passport'] };
    for (const guardian of [former.stayed, former.left])
      expect(await raw.carry(1, guardian.sign(former.config, 'vote', vote))).toEqual(['EPOCH_OVER']);
    expect(await failureOf(approve(federation, 5, collecting.claimId, person.identity))).toMatch(/FEDERATION_MOVED/);
  });

  it('releases after the original delay, and lets a partly approved claim reach the lower quorum with new votes', async () => {
    await approve(federation, 2, collecting.claimId, person.identity);
    expect(await claimStatus(collecting.device)).toMatchObject({ approvals: [2], voidedBy: 'lower-quorum' });
    await approve(federation, 1, collecting.claimId, person.identity);
    await waitFor('the certificate', async () => (await statusOf(collecting)) === 'approved');
    newcomer.shiftClock(time.shiftMs + DAY + MINUTE);
    await time.pass(DAY + MINUTE);
    for (const { device } of [waiting, collecting]) {
      const { secrets } = await recover(device, { memorable: person.memorable, afterwards: 'nothing' });
      expect(textOf(secrets)).toBe(person.seed);
    }
  });

  it("does not restart the heirs' waiting period", async () => {
    const { at } = (await missingOf(heir))!;
    const leftMs = (at ?? 0) - time.clock.now() + MINUTE;
    expect(Math.round(leftMs / DAY)).toBe(59);
    newcomer.shiftClock(time.shiftMs + leftMs);
    await time.pass(leftMs);
    await waitFor('the will', async () => (await missingOf(heir))?.missing === null);
    expect(textOf((await recover(heir, { backup: will })).secrets)).toBe(WILL);
  });

  it(
    'requires new approvals after a reshare for theft',
    async () => {
      const claim = await claimAs(federation, person.identity, { device: await time.device(), approvedBy: [1, 2] });
      await approveOn([newcomer], claim, person.identity);
      await waitFor('the certificate', async () => (await statusOf(claim)) === 'approved');
      await untilStage(present(), await agreeAll(present(), { reason: 'theft' }), 'done');
      for (const node of present())
        expect(await node.get(`/admin/v1/cases/${claim.claimId}`)).toMatchObject({ status: 'open', approvals: 0 });
      expect(await statusOf(claim)).toBe('open');
      await approveOn(present(), claim, person.identity);
      await waitFor('the certificate', async () => (await statusOf(claim)) === 'approved');
    },
    3 * MINUTE,
  );
});
