// @tier ci
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { checkUp, recover } from '@wardkeep/client/internal';
import { queryNode } from '../../faults/corrupt-guardian.js';
import { approveOn, claimAs, enrolPerson, textOf, untilReleasable, type Person } from '../support/claims/index.js';
import { ignoreCodes, type GuardianNode, RunningFederation, waitFor, type Answer } from '../harness/index.js';

/** What a guardian shows of the newest reshare. */
const newestReshareOn = async (federation: RunningFederation, index: number): Promise<Answer> =>
  (await federation.at(index).get('/admin/v1/reshares')).reshares[0];

describe('when a reshare removes one dead guardian of five', () => {
  let federation: RunningFederation;
  let person: Person;
  beforeAll(async () => {
    federation = await RunningFederation.found({ guardians: 5, policies: { recoveryDelaySeconds: 0 } });
    person = await enrolPerson(federation);
    await federation.killAll([5]);
  });
  afterAll(() => federation?.close());

  it('moves the other four to the next epoch with every backup', async () => {
    const request = { reason: 'loss', leaving: [5] };
    const { reshareId } = await federation.at(1).post('/admin/v1/reshares', request);
    for (const index of [2, 3, 4]) {
      await waitFor('the proposal', () => newestReshareOn(federation, index));
      await federation.at(index).post('/admin/v1/reshares/agree', { reshareId });
    }
    for (const index of [1, 2, 3, 4])
      await waitFor(
        `guardian ${String(index)} to be done`,
        async () => (await newestReshareOn(federation, index)).stage === 'done',
        60_000,
      );
    expect(await newestReshareOn(federation, 2)).toMatchObject({
      backups: 1,
      dealt: 1,
      leaving: [5],
      active: [1, 2, 3, 4],
    });
  });

  it('recovers from the new shares, and passes a check-up', async () => {
    const claim = await claimAs(federation, person.identity, { approvedBy: [2, 3, 4] });
    await untilReleasable(claim);
    const { secrets } = await recover(claim.device, person);
    expect(textOf(secrets)).toBe(person.seed);
    expect((await checkUp(claim.device)).backups).toMatchObject([{ healthy: 4, isRecoverable: true }]);
  });
});

describe('when two guardians join and one leaves', () => {
  let federation: RunningFederation;
  let person: Person;
  let newcomers: GuardianNode[];
  beforeAll(async () => {
    federation = await RunningFederation.found({ guardians: 3, policies: { recoveryDelaySeconds: 0 } });
    person = await enrolPerson(federation);
    newcomers = await Promise.all(['Dora', 'Emil'].map((name) => federation.world.makeNode({ name })));
    await Promise.all(newcomers.map((node) => node.start()));
  });
  afterAll(() => federation?.close());

  it("completes once the new guardians' operators accept the invitation", async () => {
    const joining = await Promise.all(newcomers.map(async (node) => (await node.get('/admin/v1/card')).card));
    const request = { reason: 'more-guardians', leaving: [3], joining };
    const { reshareId } = await federation.at(1).post('/admin/v1/reshares', request);
    await waitFor('the proposal', () => newestReshareOn(federation, 2));
    await federation.at(2).post('/admin/v1/reshares/agree', { reshareId });
    for (const node of newcomers) {
      const { invitation } = await waitFor('the invitation', async () => {
        const answer = await node.get('/admin/v1/invitation');
        return answer.invitation === null ? null : answer;
      });
      expect(invitation).toMatchObject({ reshareId, isAccepted: false });
      await node.post('/admin/v1/invitation/accept', { reshareId });
    }
    for (const node of [federation.at(1), federation.at(2), ...newcomers])
      await waitFor(
        `${node.name} to be done`,
        async () =>
          (await node.get('/admin/v1/reshares').catch(ignoreCodes('NOT_SEALED')))?.reshares[0]?.stage === 'done',
        60_000,
      );
    for (const node of newcomers) await node.untilReady();
  });

  it('has the departed guardian erase its payloads, and stops contacting it', async () => {
    const peersOf = async (): Promise<number[]> =>
      (await federation.at(2).get('/admin/v1/federation')).peers.map(({ index }: Answer) => index);
    await waitFor('guardian 3 to be dropped', async () => !(await peersOf()).includes(3), 60_000);
    expect(await peersOf()).toEqual([1, 4, 5]);
    expect(await queryNode(federation.at(3), 'SELECT manifest_id FROM payloads', [])).toEqual([]);
  }, 90_000);

  it('recovers the backup with the two new guardians and one old one', async () => {
    await federation.killAll([1, 3]);
    const claim = await claimAs(federation, person.identity, { approvedBy: [2] });
    await approveOn(newcomers, claim, person.identity);
    await untilReleasable(claim);
    const { secrets } = await recover(claim.device, person);
    expect(textOf(secrets)).toBe(person.seed);
  });
});
