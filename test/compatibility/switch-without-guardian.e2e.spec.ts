// @tier full
// One guardian never upgrades, and the others switch to suite 2 in the reshare that removes it.
import { afterEach, describe, expect, it, jest } from '@jest/globals';
import { checkUp, readState, recover } from '@wardkeep/client/internal';
import { suiteOfManifest } from '@wardkeep/protocol/internal';
import { arePrerequisitesRequired } from '#scripts/test/prerequisites.mjs';
import { claimAs, enrolPerson, textOf, untilReleasable, untilReplicated } from '../e2e/support/claims/index.js';
import { agreeAll, RunningFederation, untilStage } from '../e2e/harness/index.js';
import { buildCommit, hasCommit } from './build-commit.js';
import { guardianOf } from './programs.js';
import { MAIN_RELEASE } from './upgrade.fixture.js';

jest.setTimeout(600_000);

const describeWithRelease = hasCommit(MAIN_RELEASE) || arePrerequisitesRequired() ? describe : describe.skip;

describeWithRelease(`a switch that removes a guardian of release ${MAIN_RELEASE}`, () => {
  let federation: RunningFederation;
  afterEach(() => federation?.close());

  it.each(['running', 'stopped'])('keeps every backup while that guardian is %s', async (state) => {
    const program = guardianOf(await buildCommit(MAIN_RELEASE));
    federation = await RunningFederation.found({ guardians: 4, program, policies: { recoveryDelaySeconds: 0 } });
    const owners = [await enrolPerson(federation), await enrolPerson(federation)];
    await untilReplicated(federation);
    const staying = federation.nodes.slice(0, 3);
    for (const node of staying) {
      await node.stop();
      node.plan = { ...node.plan, program: undefined };
      await node.start();
      await node.untilReady();
    }
    if (state === 'stopped') await federation.at(4).stop();

    const request = { reason: 'retirement', leaving: [4], requireSuite2: true };
    await untilStage(staying, await agreeAll(staying, request), 'done');

    for (const owner of owners) {
      expect((await checkUp(owner.device)).backups).toMatchObject([{ healthy: 3 }]);
      const claim = await claimAs(federation, owner.identity, { approvedBy: [1, 2, 3] });
      await untilReleasable(claim);
      const { secrets } = await recover(claim.device, { backup: owner.backupId, memorable: owner.memorable });
      expect(textOf(secrets)).toBe(owner.seed);
      const { backups } = await readState(claim.device);
      expect(backups.map(({ manifest }) => suiteOfManifest(manifest))).toEqual(['wardkeep-2']);
    }
  });
});
