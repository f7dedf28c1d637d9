// @tier ci
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { checkUp, recover, type RefusedError } from '@wardkeep/client/internal';
import { parseEnvelopeOf } from '@wardkeep/protocol/internal';
import '@wardkeep/testing';
import { setTimeout as sleep } from 'node:timers/promises';
import { queryNode } from '../../faults/corrupt-guardian.js';
import {
  approve,
  caseOn,
  claimAs,
  enrolPerson,
  failureOf,
  findCase,
  newIdentity,
  RawClaimant,
  reject,
  textOf,
  untilApproved,
  untilKnown,
  untilReleasable,
  type Person,
  type TestClaim,
} from '../support/claims/index.js';
import { ConsoleRefusal, RunningFederation, waitFor, type GuardianNode } from '../harness/index.js';

const OTHERS = [2, 3, 4, 5];
const HOUR_MS = 3_600_000;

const codeOfVote = async (vote: Promise<unknown>): Promise<string> => {
  const error = await vote.then(
    () => null,
    (reason: unknown) => reason,
  );
  return error instanceof ConsoleRefusal ? error.code : String(error);
};
const ready = async (node: GuardianNode): Promise<{ status: number; acting: boolean }> => {
  const response = await fetch(`${node.directUrl}/health/ready`);
  const { checks } = (await response.json()) as { checks: { acting: boolean } };
  return { status: response.status, acting: checks.acting };
};
const countRows = async (node: GuardianNode, types: readonly string[]): Promise<number> => {
  const marks = types.map(() => '?').join(', ');
  return (await queryNode(node, `SELECT id FROM statements WHERE type IN (${marks})`, types)).length;
};

describe("when a guardian's whole data folder is rolled back", () => {
  let federation: RunningFederation;
  let person: Person;
  let claim: TestClaim;
  let refused: TestClaim;
  let claimant: RawClaimant;
  let manifestId: string;
  let tickets: string[];
  const guesses = [RawClaimant.guess('one'), RawClaimant.guess('two'), RawClaimant.guess('three')] as const;

  beforeAll(async () => {
    federation = await RunningFederation.found({ inProcess: true, processes: [1] });
    person = await enrolPerson(federation);
    const node = federation.at(1);
    await node.copyData(federation.world.path('yesterday'));

    claim = await claimAs(federation, person.identity, { approvedBy: [1, 2, 3] });
    refused = await claimAs(federation, newIdentity());
    await untilKnown(federation, refused.claimId, [1]);
    await reject(federation, 1, refused.claimId);
    await untilApproved(federation, claim, [1, 2, 3, 4, 5]);
    await untilReleasable(claim);
    claimant = await RawClaimant.of(claim.device, claim.claimId);
    ({ manifestId } = person);
    await claimant.ticketsOf([1, 2, 3], claimant.attempt(manifestId, 1, guesses[0].alpha));
    tickets = await claimant.ticketsOf([1, 2, 3], claimant.attempt(manifestId, 2, guesses[1].alpha));
    await waitFor('the others to have heard of everything', async () => {
      for (const index of OTHERS) {
        const { timeline } = await caseOn(federation, index, claim.claimId);
        const own = timeline.filter((entry: { guardian: number; type: string }) => entry.guardian === 1);
        if (own.filter((entry: { type: string }) => entry.type === 'ticket').length < 2) return false;
        if ((await findCase(federation, index, refused.claimId))?.rejections !== 1) return false;
      }
      return true;
    });

    await Promise.all([node.kill9(), federation.stopAll(OTHERS)]);
    await node.restoreData(federation.world.path('yesterday'));
  }, 240_000);
  afterAll(() => federation?.close());

  it('has lost its votes and tickets (precondition)', async () => {
    expect(await countRows(federation.at(1), ['vote', 'ticket', 'claim'])).toBe(0);
    expect(await countRows(federation.at(2), ['ticket'])).toBeGreaterThanOrEqual(2);
  });

  it('throws NOT_ACTING while it reaches no peer, even after an hour', async () => {
    const node = federation.at(1);
    await node.start();
    const attempt = claimant.attempt(manifestId, 1, guesses[2].alpha);
    for (const shift of [0, HOUR_MS]) {
      node.shiftClock(shift);
      expect(await ready(node)).toEqual({ status: 503, acting: false });
      expect((await fetch(`${node.directUrl}/health/live`)).status).toBe(200);
      expect(await failureOf(claimant.ticket(1, attempt))).toBe('UnreachableError GUARDIAN_BUSY');
      expect(await codeOfVote(approve(federation, 1, claim.claimId, person.identity))).toBe('NOT_ACTING');
      expect(await codeOfVote(reject(federation, 1, claim.claimId))).toBe('NOT_ACTING');
    }
    node.shiftClock(0);
    const answer = await fetch(`${node.directUrl}/v1/attempts/ticket`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ request: claimant.request(attempt) }),
    });
    expect(answer.status).toBe(503);
    expect(answer.headers.get('retry-after')).toBe('3');
    expect(await answer.json()).toMatchObject({ code: 'NOT_ACTING' });
  });

  it('throws NOT_ACTING with q - 2 peers, even after catching up with them', async () => {
    await federation.at(2).start();
    await waitFor('guardian 1 to hear of the claim', () => findCase(federation, 1, claim.claimId));
    await waitFor('guardian 1 to hear of its own vote', async () => {
      return (await caseOn(federation, 1, claim.claimId)).ownDecision === 'approve';
    });
    await sleep(1500);
    expect(await ready(federation.at(1))).toEqual({ status: 503, acting: false });
    expect(await codeOfVote(approve(federation, 1, claim.claimId, person.identity))).toBe('NOT_ACTING');
    const attempt = claimant.attempt(manifestId, 3, guesses[2].alpha);
    expect(await failureOf(claimant.ticket(1, attempt))).toBe('UnreachableError GUARDIAN_BUSY');
  });

  it('acts with q - 1 peers, and throws ATTEMPT_TAKEN for every number it had spent', async () => {
    await federation.startAll([3]);
    for (const index of [1, 2]) await federation.at(index).untilReady();
    expect(await ready(federation.at(1))).toEqual({ status: 200, acting: true });
    for (const number of [1, 2]) {
      const again = claimant.ticket(1, claimant.attempt(manifestId, number, guesses[2].alpha));
      const error = await again.then(
        () => null,
        (reason: unknown) => reason,
      );
      expect(error).toMatchObject({ name: 'RefusedError', code: 'ATTEMPT_TAKEN' });
      const shown = parseEnvelopeOf(String((error as RefusedError).extras.ticket), 'ticket').body;
      expect(shown).toMatchObject({ attempt: 2, signer: { index: 1 } });
    }
    expect((await caseOn(federation, 1, claim.claimId)).backups).toMatchObject([{ guesses: { spent: 2, left: 8 } }]);
  });

  it('returns the identical ticket that it issued before the rollback', async () => {
    expect(await claimant.ticket(1, claimant.attempt(manifestId, 2, guesses[1].alpha))).toBe(tickets[0]);
  });

  it('throws VOTE_AFTER_REJECT for the claim that it had rejected', async () => {
    await untilKnown(federation, refused.claimId, [1]);
    const { identity } = await caseOn(federation, 1, refused.claimId);
    const typed = {
      surname: identity.surname,
      givenNames: identity.givenNames,
      dateOfBirth: identity.dateOfBirth,
    };
    expect(await codeOfVote(approve(federation, 1, refused.claimId, typed))).toBe('VOTE_AFTER_REJECT');
    await approve(federation, 1, claim.claimId, person.identity);
    const { votes, equivocations } = await caseOn(federation, 2, claim.claimId);
    expect(votes).toHaveLength(3);
    expect(equivocations).toEqual([]);
  });

  it('takes part in a recovery as before', async () => {
    const { secrets } = await recover(claim.device, { memorable: person.memorable, afterwards: 'nothing' });
    expect(textOf(secrets)).toBe(person.seed);
    expect(await queryNode(federation.at(1), 'SELECT last FROM attempts')).toEqual([{ last: 3 }]);
  });
});

describe('when a guardian was down during an enrolment and a claim', () => {
  let federation: RunningFederation;
  let person: Person;
  let claim: TestClaim;

  beforeAll(async () => {
    federation = await RunningFederation.found({
      inProcess: true,
      guardians: 5,
      policies: { recoveryDelaySeconds: 0 },
    });
    await federation.stopAll([5]);
    person = await enrolPerson(federation, { minReceipts: 4 });
    claim = await claimAs(federation, person.identity, { approvedBy: [1, 2, 3] });
    await untilApproved(federation, claim, [1, 2, 3, 4]);
    await untilReleasable(claim);
  }, 180_000);
  afterAll(() => federation?.close());

  it('receives its shares, the claim and the votes once it is back', async () => {
    expect((await checkUp(person.device)).backups).toMatchObject([{ healthy: 4 }]);
    await federation.startAll([5]);
    await untilApproved(federation, claim, [5]);
    await waitFor(
      'guardian 5 to hold its parts',
      async () => (await checkUp(person.device)).backups[0]?.healthy === 5,
      60_000,
    );
    await waitFor('guardian 5 to find the backup of this identity', async () => {
      return (await caseOn(federation, 5, claim.claimId)).holdsBackup === true;
    });
    const { identity } = await caseOn(federation, 5, claim.claimId);
    expect(identity).toMatchObject({ surname: person.identity.surname });
  });

  it('completes a recovery that needs its shares', async () => {
    await federation.stopAll([1, 2]);
    const { secrets } = await recover(claim.device, { memorable: person.memorable, afterwards: 'nothing' });
    expect(textOf(secrets)).toBe(person.seed);
  });
});
