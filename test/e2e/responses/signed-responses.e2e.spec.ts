// @tier full
import { afterAll, afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import { checkUp, recover, veto } from '@wardkeep/client/internal';
import { queryNode } from '../../faults/corrupt-guardian.js';
import { altering, parseBody, type ProxiedAnswer, type Rule } from '../../faults/lying-proxy.js';
import { claimAs, enrolPerson, failureOf, untilApproved, untilKnown } from '../support/claims/index.js';
import { type Answer, RunningFederation, waitFor } from '../harness/index.js';
import { agreeAll, untilStage } from '../harness/reshares.js';

const ALL = [1, 2, 3];
const [SUBMIT, CHECK_UP, PULL] = ['/v1/statements', '/v1/owner/check-up', '/peer/v1/pull'];
const TOO_FEW = /^TooFewGuardiansError/;

const json = (body: object, status = 200): ProxiedAnswer => ({ status, body: Buffer.from(JSON.stringify(body)) });
const rejection = (code: string) => json({ type: 'about:blank', title: code, status: 409, code }, 409);

const changingRequest =
  (change: (body: Answer) => object): Rule =>
  (request, forward) => {
    const { body } = json(change(parseBody(request)));
    return forward({ ...request, body, headers: { ...request.headers, 'content-length': String(body.length) } });
  };

describe('a proxy in front of every guardian', () => {
  let federation: RunningFederation;
  const proxies = () => ALL.map((index) => federation.proxyAt(index));
  const everywhere = (path: string, rule: Rule) => proxies().map((proxy) => proxy.on(path, rule));
  const reset = () => proxies().forEach((proxy) => proxy.reset());

  beforeAll(async () => {
    const policies = { recoveryDelaySeconds: 0 };
    federation = await RunningFederation.found({ inProcess: true, guardians: 3, proxied: ALL, policies });
  });
  afterEach(reset);
  afterAll(() => federation?.close());

  async function claimed(approvedBy: readonly number[] = []) {
    const owner = await enrolPerson(federation);
    const claim = await claimAs(federation, owner.identity, { approvedBy });
    const { claimId } = claim;
    await untilKnown(federation, claimId, ALL);
    const hasVeto = async (index: number) =>
      (await queryNode(federation.at(index), "SELECT text FROM statements WHERE type = 'veto'")).some(({ text }) =>
        String(text).includes(claimId),
      );
    return { owner, claim, hasVeto, sendVeto: () => veto(owner.device, { claimId, backupId: owner.backupId }) };
  }

  describe('between an owner and her guardians', () => {
    let scene: Awaited<ReturnType<typeof claimed>>;
    beforeAll(async () => {
      scene = await claimed([1, 2]);
      await untilApproved(federation, scene.claim, ALL, 2);
    });

    it.each<[string, Rule]>([
      ['drops it', async () => null],
      ['reports it accepted', async () => json({ results: [{ id: 'x', accepted: true }], epoch: 1 })],
      ['reports it rejected', async () => rejection('OWNER_KEY_REPLACED')],
      ['submits something else under her nonce', changingRequest((body) => ({ ...body, statements: ['{}'] }))],
    ])('gets no guardian counted for a veto if it %s', async (_, rule) => {
      everywhere(SUBMIT, rule);
      expect(await failureOf(scene.sendVeto())).toMatch(TOO_FEW);
      expect(await scene.hasVeto(1)).toBe(false);
    });

    it('cannot replay the acceptance of an earlier veto', async () => {
      for (const proxy of proxies()) proxy.replay(SUBMIT);
      await (await claimed()).sendVeto();
      expect(await failureOf(scene.sendVeto())).toMatch(TOO_FEW);
    });

    it.each<[string, Rule]>([
      ['removes the claims', altering((body) => ({ ...body, claims: [] }))],
      ['removes the signature too', altering((body) => ({ ...body, claims: [], responseSignature: undefined }))],
      ['adds a member that nodes ignore', changingRequest((body) => ({ ...body, later: true }))],
      ['removes her request for a signature', changingRequest((body) => ({ ...body, signResponse: undefined }))],
    ])('makes the guardians unreachable in a check-up if it %s', async (_, rule) => {
      everywhere(CHECK_UP, rule);
      const { backups } = await checkUp(scene.owner.device);
      expect([...backups[0]!.guardians.values()]).toEqual(ALL.map(() => 'unreachable'));
    });

    it('may reorder the members of a response', async () => {
      everywhere(
        CHECK_UP,
        altering((body) => Object.fromEntries(Object.entries(body).toReversed())),
      );
      expect((await checkUp(scene.owner.device)).claims).toMatchObject([{ claimId: scene.claim.claimId }]);
    });

    it('cannot pass one guardian off as all', async () => {
      everywhere(SUBMIT, async ({ body }) => {
        const init = { method: 'POST', headers: { 'content-type': 'application/json' }, body: body.toString() };
        return json((await (await fetch(federation.at(1).directUrl + SUBMIT, init)).json()) as object);
      });
      expect(await failureOf(scene.sendVeto())).toMatch(TOO_FEW);
    });

    it('gets no signed rejection by altering a payload', async () => {
      everywhere('/v1/enrolments/stage', (request, forward) =>
        forward({ ...request, body: Buffer.from(request.body).fill(0, request.body.length - 16) }),
      );
      expect(await failureOf(enrolPerson(federation))).toMatch(TOO_FEW);
    });
  });

  it('cannot hide a veto from a quorum read or move a cursor past it', async () => {
    const { owner, claim, hasVeto, sendVeto } = await claimed([1, 2]);
    await untilApproved(federation, claim, ALL, 2);
    let hiddenPulls = 0;
    const hide = altering((body, { path, from }) => {
      const statements = body.statements.filter(({ text }: Answer) => !text.includes('"type":"veto"'));
      if (path === PULL && from === 3 && statements.length < body.statements.length) hiddenPulls += 1;
      return { ...body, statements };
    });
    for (const path of [PULL, '/peer/v1/bearing']) everywhere(path, hide);
    for (const path of ['/peer/v1/offer', '/peer/v1/push', '/peer/v1/records']) everywhere(path, async () => null);
    // Records the claimant's request for a ticket, to send it after the veto.
    const TICKET = '/v1/attempts/ticket';
    everywhere(TICKET, async () => null);
    expect(await failureOf(recover(claim.device, { memorable: owner.memorable }))).toMatch(TOO_FEW);
    const body = String(federation.proxyAt(3).seen.findLast(({ path }) => path === TICKET)?.body);
    const askTicket = async (): Promise<Answer> => {
      const init = { method: 'POST', headers: { 'content-type': 'application/json' }, body };
      return (await fetch(federation.at(3).directUrl + TICKET, init)).json();
    };
    federation.proxyAt(3).drop(SUBMIT);
    await sendVeto();

    // The read that the claimant's query started stays valid for five seconds.
    await new Promise((resolve) => setTimeout(resolve, 5100));
    expect(await askTicket()).toMatchObject({ code: 'PEERS_NOT_ASKED' });

    // A node pulls when it starts. With two peers, a third hidden pull shows that a cursor has stayed.
    await federation.at(3).stop();
    await federation.at(3).start();
    await waitFor('repeated pulls', () => hiddenPulls > 2);
    expect(await hasVeto(3)).toBe(false);
    expect(await askTicket()).toMatchObject({ code: 'NOT_ACTING' });

    everywhere(PULL, (request, forward) => forward(request));
    await federation.at(3).untilReady();
    expect(await hasVeto(3)).toBe(true);
  });

  it('cannot substitute another node for a newcomer', async () => {
    const { world } = federation;
    const newcomer = await world.makeNode({ name: 'Dana', proxied: true });
    const other = await world.makeNode({ name: 'Dana' });
    await Promise.all([newcomer.start(), other.start()]);
    world.proxyOf(newcomer).on('/ceremony/v1/reshare/seat', async ({ path, body }) => {
      const init = { method: 'POST', headers: { 'content-type': 'application/json' }, body: body.toString() };
      return json((await (await fetch(other.directUrl + path, init)).json()) as object);
    });
    const joining = [(await newcomer.get('/admin/v1/card')).card];
    await expect(federation.at(1).post('/admin/v1/reshares', { reason: 'routine', joining })).rejects.toThrow(
      'does not match the card',
    );
  });

  it('passes the veto of a device that knows only erased keys', async () => {
    const { sendVeto } = await claimed();
    await untilStage(federation.nodes, await agreeAll(federation.nodes, { reason: 'routine' }), 'done');
    for (const node of federation.nodes) await node.untilReady();
    expect((await sendVeto()).filter(({ outcome }) => outcome === 'ok').length).toBeGreaterThanOrEqual(2);
  });
});
