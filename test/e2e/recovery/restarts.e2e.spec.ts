// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import {
  checkUp,
  claimStatus,
  openClaim,
  recover,
  WrongMemorableError,
  type ClientContext,
} from '@wardkeep/client/internal';
import '@wardkeep/testing';
import {
  approve,
  caseOn,
  enrolPerson,
  findCase,
  joinedDevice,
  newIdentity,
  textOf,
  untilKnown,
  untilReleasable,
  type Person,
} from '../support/claims/index.js';
import { RunningFederation, waitFor } from '../harness/index.js';
import { KillingTransport, KILL_POINTS } from '../support/survival/index.js';

const ALL = [1, 2, 3];
const QUORUM = [1, 2];
const patience = { timeoutMs: 40_000, retries: 6, backoffMs: 100, hedgeAfterMs: 5000 };
const STAGES = [
  '/v1/attempts/evaluate',
  '/v1/attempts/ticket',
  '/v1/claims',
  '/v1/claims/query',
  '/v1/enrolments/commit',
  '/v1/enrolments/stage',
  '/v1/federation/currency',
  '/v1/releases',
  '/v1/statements',
];

let federation: RunningFederation;
beforeAll(async () => {
  federation = await RunningFederation.found({ guardians: ALL.length });
});
afterAll(() => federation?.close());

const ownVote = async (index: number, claimId: string): Promise<string> => {
  const { votes } = await caseOn(federation, index, claimId);
  return votes.find((vote: { guardian: number }) => vote.guardian === index).id;
};

describe.each(KILL_POINTS)('when every node is killed with each request, %s', (moment) => {
  let transport: KillingTransport;
  let person: Person;
  let laptop: ClientContext;
  let claimId: string;
  const identity = newIdentity();

  beforeAll(() => {
    transport = new KillingTransport(federation, moment);
  });

  it('enrols, and every guardian holds its shares', async () => {
    person = await enrolPerson(federation, {
      identity,
      device: await joinedDevice(federation, { transport, patience }),
    });
    await transport.settled();
    const healthy = await waitFor('all guardians to hold their parts', async () => {
      const { backups } = await checkUp(person.device);
      return backups[0]?.healthy === ALL.length && backups;
    });
    expect(healthy).toMatchObject([{ isRecoverable: true }]);
    await transport.settled();
  });

  it('opens a claim, and counts votes that a guardian gave just before it was killed', async () => {
    laptop = await joinedDevice(federation, { transport, patience });
    ({ claimId } = await openClaim(laptop, { identity }));
    await transport.settled();
    await untilKnown(federation, claimId, ALL);
    for (const index of QUORUM) {
      await approve(federation, index, claimId, identity);
      const vote = await ownVote(index, claimId);
      await federation.at(index).restart();
      await federation.at(index).untilReady();
      await approve(federation, index, claimId, identity);
      expect(await ownVote(index, claimId)).toBe(vote);
    }
    for (const index of ALL) {
      await waitFor(
        'both approvals',
        async () => (await findCase(federation, index, claimId))?.approvals === QUORUM.length,
      );
      const { equivocations } = await caseOn(federation, index, claimId);
      expect(equivocations).toEqual([]);
    }
  });

  it('counts a wrong guess once', async () => {
    await untilReleasable({ device: laptop, claimId, words: [] });
    await expect(recover(laptop, { memorable: 'the red boat' })).rejects.toEqual(new WrongMemorableError(9));
    await transport.settled();
    expect((await claimStatus(laptop)).backups).toMatchObject([{ guessesLeft: 9 }]);
  });

  it('recovers the seed byte for byte, and rotates the owner key and the shards', async () => {
    const { secrets, ownership, culprits } = await recover(laptop, { memorable: person.memorable });
    expect(textOf(secrets)).toBe(person.seed);
    expect(culprits).toEqual([]);
    expect(ownership).toMatchObject({ status: 'rotated' });
    await transport.settled();
    for (const index of ALL) {
      const { backups } = await caseOn(federation, index, claimId);
      expect(backups.length).toBeGreaterThan(0);
      for (const { guesses } of backups) expect(guesses.spent).toBeLessThanOrEqual(2);
    }
  });

  it('killed nodes at every stage, and no node changed a response after its restart', () => {
    expect(transport.stages).toEqual(expect.arrayContaining(STAGES));
    expect(transport.killed.length).toBeGreaterThanOrEqual(QUORUM.length * STAGES.length);
    expect(transport.forgotten).toEqual([]);
    if (moment === 'answered') expect(transport.compared).toBeGreaterThanOrEqual(QUORUM.length * 5);
  });
});
