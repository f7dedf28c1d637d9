// @tier full
// Backups without a spare beside the nodes and clients of a release that rejects their commits.
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { canEnrolWithoutSpare, checkUp, readState } from '@wardkeep/client/internal';
import { arePrerequisitesRequired } from '#scripts/test/prerequisites.mjs';
import { approveOn, enrolPerson, joinedDevice, type Person } from '../e2e/support/claims/index.js';
import type { GuardianNode } from '../e2e/harness/guardian-node.js';
import { RunningFederation } from '../e2e/harness/index.js';
import { acceptAll, agreeAll, startNewcomers, untilStage } from '../e2e/harness/reshares.js';
import { useRealArgon2 } from '../browser/harness/real-argon2.js';
import { buildCommit, hasCommit } from './build-commit.js';
import { Cli, guardianOf } from './programs.js';

jest.setTimeout(600_000);
useRealArgon2();

const RELEASE = '81043ef97530';
const describeWithRelease = hasCommit(RELEASE) || arePrerequisitesRequired() ? describe : describe.skip;

async function startWith(node: GuardianNode, program?: string): Promise<void> {
  await node.stop();
  node.plan = { ...node.plan, program };
  await node.start();
}

describeWithRelease(`a federation of four that upgrades from ${RELEASE}`, () => {
  let checkout: string;
  let federation: RunningFederation;
  let holders: GuardianNode[];
  let ada: Person;

  beforeAll(async () => {
    checkout = await buildCommit(RELEASE);
    federation = await RunningFederation.found({
      guardians: 4,
      program: guardianOf(checkout),
      policies: { recoveryDelaySeconds: 0 },
    });
    holders = federation.nodes.slice(0, 3);
    for (const node of holders) {
      await startWith(node);
      await node.untilReady();
    }
  });
  afterAll(() => federation?.close());

  /** Has the holders probe their peers first. */
  async function stopFourth(): Promise<void> {
    for (const node of holders) await node.get('/admin/v1/federation');
    await federation.at(4).stop();
  }

  it('signs no commit without a spare while the absent guardian has not upgraded', async () => {
    await stopFourth();
    const device = await joinedDevice(federation);
    expect(await canEnrolWithoutSpare(device)).toBe(false);
    await expect(enrolPerson(federation, { device, withoutSpare: true })).rejects.toMatchObject({ needed: 4, got: 3 });
    expect((await readState(device)).enrolments).toMatchObject([{ commit: null }]);
  });

  it('commits once that guardian has reported its upgrade, which a restart does not forget', async () => {
    await startWith(federation.at(4));
    await federation.at(4).untilReady();
    await stopFourth();
    await federation.at(1).restart();
    await federation.at(1).untilReady();
    ada = await enrolPerson(federation, { withoutSpare: true });
    expect((await checkUp(ada.device)).backups).toMatchObject([{ healthy: 3, hasNoSpare: true }]);
  });

  it('releases such a backup to the released client', async () => {
    const { identity, memorable, seed } = await enrolPerson(federation, { withoutSpare: true });
    const cli = new Cli(checkout, federation.world.path('released'));
    const state = cli.newPath();
    const claim = await cli.run(
      'claim',
      'open',
      federation.plainInvite(),
      '--identity-file',
      cli.file(identity),
      '--state',
      state,
    );
    await approveOn(holders, claim, identity);
    expect(await cli.recover(state, memorable)).toEqual({ wallet: btoa(seed) });
    expect((await cli.attempt('check-up', '--state', state)).backups).toMatchObject([{ healthy: 3 }]);
  });

  it('throws NEWCOMER_OUTDATED until the replacement has upgraded, and then gives the backup a spare', async () => {
    const { nodes, cards } = await startNewcomers(federation.world, ['Newcomer'], { program: guardianOf(checkout) });
    const request = { reason: 'loss', leaving: [4], joining: cards };
    await expect(agreeAll(holders, request)).rejects.toMatchObject({ code: 'NEWCOMER_OUTDATED' });
    await startWith(nodes[0]!);
    const reshareId = await agreeAll(holders, request);
    await acceptAll(nodes, reshareId);
    await untilStage([...holders, ...nodes], reshareId, 'done');
    const [health] = (await checkUp(ada.device)).backups;
    expect([health!.healthy, health!.hasNoSpare]).toEqual([4, undefined]);
  });
});
