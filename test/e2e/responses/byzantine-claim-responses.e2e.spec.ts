// @tier full
import { afterAll, afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import type { ClaimQueryResponse } from '@wardkeep/protocol/internal';
import '@wardkeep/testing';
import type { Rule } from '../../faults/lying-proxy.js';
import {
  claimAs,
  enrolPerson,
  LIARS,
  LyingGuardians,
  RawClaimant,
  textOf,
  untilApproved,
  type Lie,
} from '../support/claims/index.js';

const QUERY = '/v1/claims/query';
const TICKET = '/v1/attempts/ticket';
const EVALUATE = '/v1/attempts/evaluate';
const RELEASE = '/v1/releases';

describe('when t − 1 guardians lie, refuse or stay silent', () => {
  let scene: LyingGuardians;
  /** A backup of somebody else, as honest guardians describe it to its own claimant. */
  let plantedView: ClaimQueryResponse['backups'][number] | undefined;

  beforeAll(async () => {
    scene = await LyingGuardians.found();
    const { federation } = scene;
    const other = await enrolPerson(federation);
    const theirs = await claimAs(federation, other.identity, { approvedBy: [3, 4, 5] });
    await untilApproved(federation, theirs, [3]);
    [plantedView] = await (await RawClaimant.of(theirs.device)).backupsOn(3);
    expect(plantedView).toBeDefined();
  });
  afterAll(() => scene?.federation.close());
  afterEach(() => scene.reset());

  const planted = () => ({ ...plantedView, committedAt: Date.now() + 1000 });
  const expectCulprits = async (reason: string): Promise<void> => {
    expect(await scene.blamed()).toEqual(new Map(LIARS.map((index) => [index, reason])));
  };

  it.each<[string, Lie]>([
    ['a backup that somebody else enrolled', (answer: ClaimQueryResponse) => ({ ...answer, backups: [planted()] })],
    [
      "somebody else's backup beside the real one",
      (answer: ClaimQueryResponse) => ({ ...answer, backups: [planted(), ...answer.backups] }),
    ],
    ['no backup at all', (answer: ClaimQueryResponse) => ({ ...answer, backups: [] })],
    ['a claim that is vetoed', (answer: ClaimQueryResponse) => withView(answer, { status: 'vetoed' }, 'vetoed')],
    ['a claim that has expired', (answer: ClaimQueryResponse) => ({ ...answer, status: 'expired', backups: [] })],
    ['that all guesses are spent', (answer: ClaimQueryResponse) => withView(answer, { lastAttempt: 30, limit: 10 })],
    ['a commit date far in the future', (answer: ClaimQueryResponse) => withView(answer, { committedAt: 4e12 })],
  ])('recovers when fewer than t guardians report %s', async (_, lie) => {
    scene.tell(QUERY, lie);
    const { secrets, manifestId } = await scene.recoverWithLiarsFirst();
    expect([textOf(secrets), manifestId]).toEqual([scene.person.seed, scene.person.manifestId]);
    for (const { seen } of scene.proxies) expect(seen.some(({ path }) => path === QUERY)).toBe(true);
  });

  it('blames guardians that return forged votes', async () => {
    scene.tell(QUERY, (answer: ClaimQueryResponse) => ({
      ...answer,
      votes: answer.votes.map((text) => text.replace('"in-person"', '"video"')),
    }));
    await expectCulprits('SIGNATURE_INVALID');
  });

  it('blames guardians that sign a ticket for another attempt, and recovers without them', async () => {
    scene.tell(TICKET, ({ ticket }: { ticket: string }, liar) => ({
      ticket: liar.resign(ticket, 'ticket', (body) => ({ ...body, attempt: body.attempt + 1 })),
    }));
    await expectCulprits('TICKET_INVALID');
  });

  it.each([
    ['ATTEMPT_TAKEN', 409, { ticket: '{}' }],
    ['ATTEMPT_TAKEN', 409, {}],
    ['PATH_LOCKED', 423, { limit: 10, guessesLeft: 0 }],
    ['CLAIM_VETOED', 403, {}],
    ['NOT_APPROVED', 403, { approvals: 0, approvalsNeeded: 5 }],
  ])('recovers when they refuse with %s %d %j', async (code, status, extras) => {
    for (const route of [TICKET, EVALUATE, RELEASE]) {
      const body = { type: 'about:blank', title: code, status, code, ...extras };
      scene.apply(route, async () => ({ status, body: Buffer.from(JSON.stringify(body)) }));
    }
    expect(textOf((await scene.recover()).secrets)).toBe(scene.person.seed);
  });

  it.each<[string, Rule]>([
    ['an HTML page', async () => ({ status: 200, body: Buffer.from('<html>log in first</html>') })],
    [
      'a truncated response',
      async (request, forward) => {
        const answer = await forward(request);
        return { ...answer, body: answer.body.subarray(0, answer.body.length / 2) };
      },
    ],
    ['status 500', async () => ({ status: 500, body: Buffer.from('{}') })],
    ['a redirect', async () => ({ status: 302, headers: { location: 'http://127.0.0.1:1/' }, body: Buffer.alloc(0) })],
    ['a dropped connection', async () => null],
    ['another route’s answer', async () => ({ status: 200, body: Buffer.from('{"stored":true}') })],
  ])('recovers when they answer everything with %s', async (_, rule) => {
    scene.apply('/v1/', rule);
    expect(textOf((await scene.recover()).secrets)).toBe(scene.person.seed);
  });

  it('recovers without waiting for silent guardians', async () => {
    expect(textOf((await scene.recoverDespiteSilence('/v1/')).secrets)).toBe(scene.person.seed);
  });
});

function withView(answer: ClaimQueryResponse, change: object, status: string = answer.status): object {
  return { ...answer, status, backups: answer.backups.map((backup) => ({ ...backup, ...change })) };
}
