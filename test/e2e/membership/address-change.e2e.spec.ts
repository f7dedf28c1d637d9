// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { checkUp, recover, veto } from '@wardkeep/client/internal';
import { findFreePort } from '@wardkeep/testing/free-ports';
import { claimAs, enrolPerson, textOf, untilKnown, untilReleasable } from '../support/claims/index.js';
import { RunningFederation, waitFor } from '../harness/index.js';

describe('when two of three nodes change their address while devices are offline', () => {
  let federation: RunningFederation;
  beforeAll(async () => {
    federation = await RunningFederation.found({
      inProcess: true,
      guardians: 3,
      policies: { recoveryDelaySeconds: 0 },
    });
  });
  afterAll(() => federation?.close());

  it('lets devices with the old addresses check up, veto and recover', async () => {
    const [careful, robbed] = [await enrolPerson(federation), await enrolPerson(federation)];
    const impostor = await claimAs(federation, robbed.identity, { approvedBy: [] });
    const claim = await claimAs(federation, careful.identity, { approvedBy: [1, 2, 3] });
    await untilKnown(federation, impostor.claimId, [1, 2, 3]);
    await untilReleasable(claim);

    for (const index of [1, 2]) await federation.at(index).moveTo(await findFreePort());
    for (const index of [1, 2, 3]) await federation.at(index).untilReady();
    await waitFor('guardian 3 to hear of both', async () => {
      const { announcements } = (await (await fetch(`${federation.at(3).url}/v1/federation`)).json()) as {
        announcements: readonly string[];
      };
      return [1, 2].every((index) => announcements.some((text) => text.includes(federation.at(index).url)));
    });

    expect((await checkUp(careful.device)).backups).toMatchObject([{ healthy: 3, isRecoverable: true }]);
    const outcomes = await veto(robbed.device, { claimId: impostor.claimId, backupId: robbed.backupId });
    expect(outcomes.filter(({ outcome }) => outcome === 'ok').length).toBeGreaterThanOrEqual(2);
    const { secrets, ownership } = await recover(claim.device, careful);
    expect([textOf(secrets), ownership.status]).toEqual([careful.seed, 'rotated']);
  });
});
