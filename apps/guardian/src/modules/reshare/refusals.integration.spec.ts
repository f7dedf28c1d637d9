// @tier ci
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { ReshareView } from '@wardkeep/operator';
import {
  addSignatures,
  cosignConfig,
  parseGuardianIndex,
  type ProposedConfig,
  proposeSuccessor,
  type Signature,
  toMembershipRecord,
  verifyCard,
} from '@wardkeep/protocol/internal';
import { buildFederation, buildGuardian, guardianAt, seededRng, signAsGuardian } from '@wardkeep/testing';
import { Database } from '../../platform/database/index.js';
import { FederationService } from '../membership/federation.service.js';
import { FreezeService } from '../membership/freeze.service.js';
import { OwnCardService } from '../membership/own-card.service.js';
import { PeerStatusService } from '../peers/peer-status.service.js';
import { PeerClient } from '../peers/peer.client.js';
import { ProposalService } from './proposal/proposal.service.js';
import { SuccessorService } from './proposal/successor.service.js';
import { InvitationService } from './transition/invitation.service.js';
import { OPERATOR } from '../../testing/claimants.fixture.js';
import {
  eventually,
  type FederationNode,
  type NodeFederation,
  startTestFederation,
  startTestNodes,
} from '../../testing/test-federation.js';
import { enrolOn } from './enrolled.fixture.js';
import { newestReshareOn } from './refresh.fixture.js';

const UNKNOWN = 'A'.repeat(43);

describe('when operators or peers make invalid reshare requests', () => {
  let federation: NodeFederation;
  let first: FederationNode;
  let third: FederationNode;
  beforeAll(async () => {
    federation = await startTestFederation(3, undefined, { openEnrolment: true });
    [first, , third] = federation.nodes as [FederationNode, FederationNode, FederationNode];
  });
  afterAll(() => federation?.stop());

  const codeAt = async (node: FederationNode, path: string, body: object): Promise<string> =>
    (await node.call('console', 'POST', `/admin/v1${path}`, { body })).body.code;

  it('throws GUARDIAN_UNKNOWN, RESHARE_NOT_FOUND, RESHARE_ASKS_NOTHING and RESHARE_PENDING', async () => {
    expect(await codeAt(first, '/reshares', { reason: 'loss', leaving: [9] })).toBe('GUARDIAN_UNKNOWN');
    for (const step of ['agree', 'consent', 'call-off'])
      expect(await codeAt(first, `/reshares/${step}`, { reshareId: UNKNOWN })).toBe('RESHARE_NOT_FOUND');
    const { reshareId } = await first.admin<ReshareView>('POST', '/reshares', { reason: 'routine' });
    expect(await codeAt(first, '/reshares/consent', { reshareId })).toBe('RESHARE_ASKS_NOTHING');
    expect(await codeAt(first, '/reshares', { reason: 'routine' })).toBe('RESHARE_PENDING');
  });

  it('throws CARD_NOT_INCLUDED if the proposer has substituted a guardian’s keys', async () => {
    const other = await startTestFederation(3);
    const stranger = await startTestNodes(2);
    try {
      const [proposer, victim] = other.nodes as [FederationNode, FederationNode];
      const seats = proposer.get(SuccessorService);
      const seatOf = seats.cardOfMember.bind(seats);
      const keys = await stranger.nodes[1]!.get(OwnCardService).prepareNextEpoch(2);
      seats.cardOfMember = async (index, epoch) => (index === 2 ? keys : seatOf(index, epoch));
      const { reshareId } = await proposer.admin<ReshareView>('POST', '/reshares', { reason: 'routine' });
      await eventually(async () => (await newestReshareOn(victim))?.reshareId === reshareId);
      expect(await codeAt(victim, '/reshares/agree', { reshareId })).toBe('CARD_NOT_INCLUDED');
    } finally {
      await stranger.stop();
      await other.stop();
    }
  });

  it('throws ALREADY_SEALED if a joining node is already a guardian', async () => {
    const { card } = await third.admin<{ card: string }>('GET', '/card');
    expect(await codeAt(first, '/reshares', { reason: 'routine', joining: [card] })).toBe('ALREADY_SEALED');
  });

  it('throws GUARDIAN_ABSENT if a staying guardian is unreachable', async () => {
    await third.stop();
    expect(await codeAt(first, '/reshares', { reason: 'routine' })).toBe('GUARDIAN_ABSENT');
    await third.start();
  });

  it('throws QUORUM_ABSENT while fewer than q guardians are reachable, even if they are leaving', async () => {
    const request = { reason: 'loss', leaving: [2, 3] };
    let code: unknown;
    await eventually(async () => {
      for (const index of request.leaving) first.get(PeerStatusService).noteFailure(index);
      code = await codeAt(first, '/reshares', request);
      return code === 'QUORUM_ABSENT';
    });
    expect(code).toBe('QUORUM_ABSENT');
  });

  it('agrees to only one of two reshares under concurrent requests', async () => {
    const [, second] = federation.nodes as [FederationNode, FederationNode];
    await second.admin('POST', '/reshares', { reason: 'routine' });
    const listed = async () => (await third.admin<{ reshares: ReshareView[] }>('GET', '/reshares')).reshares;
    await eventually(async () => (await listed()).length === 2);
    const proposals = third.get(ProposalService);
    const both = (await listed()).map(({ reshareId }) => proposals.agree(OPERATOR, reshareId));
    const refused = (await Promise.allSettled(both)).flatMap((each) =>
      each.status === 'rejected' ? [each.reason] : [],
    );
    expect(refused).toEqual([expect.objectContaining({ code: 'RESHARE_PENDING' })]);
  });

  it('throws EPOCH_REFUSED and CONTENT_NOT_FOUND to peers', async () => {
    const ask = (what: string, content: object) => first.get(PeerClient).post(2, `/peer/v1/reshare/${what}`, content);
    await expect(ask('seat', { epoch: 1 })).rejects.toMatchObject({ code: 'EPOCH_REFUSED' });
    await expect(ask('seat', { epoch: 1000 })).rejects.toMatchObject({ code: 'EPOCH_REFUSED' });
    await expect(ask('content', { name: UNKNOWN })).rejects.toMatchObject({ code: 'CONTENT_NOT_FOUND' });
    await expect(ask('payload', { manifestId: UNKNOWN, from: 0 })).rejects.toMatchObject({ code: 'CONTENT_NOT_FOUND' });
  });

  it('throws FEDERATION_FROZEN for enrolments during a freeze', async () => {
    const freeze = first.get(FreezeService);
    await first.get(Database).write((tx) => freeze.begin(tx, UNKNOWN as never));
    await expect(enrolOn(federation.nodes)).rejects.toMatchObject({ code: 'FEDERATION_FROZEN', status: 503 });
    await first.get(Database).write((tx) => freeze.end(tx));
    await expect(enrolOn(federation.nodes)).resolves.toBeDefined();
  });
});

describe('when a node without a federation is invited', () => {
  let nodes: NodeFederation;
  let newcomer: FederationNode;
  beforeAll(async () => {
    nodes = await startTestNodes(1);
    [newcomer] = nodes.nodes as [FederationNode];
  });
  afterAll(() => nodes?.stop());

  /** An invitation for this node to replace a federation's third guardian. */
  const invitationOf = async (seed: string, recoverThreshold = 2, epoch = 2) => {
    // These guardians run no node that could supply X-Wing keys.
    const suite = 'wardkeep-1';
    const federation = buildFederation({ guardians: 3, seed, suite });
    const { membership, config, now } = federation;
    const seat = await newcomer.get(InvitationService).cardFor(epoch);
    const next = [1, 2].map((index) =>
      buildGuardian(index, seededRng(`${seed} ${String(index)}`), now, { epoch, suite }),
    );
    const staying = next.map(({ index, card }) => ({ index, card: verifyCard(card.text) }));
    const guardians = [...staying, { index: 4, card: verifyCard(seat.card.text) }];
    const { signing } = guardianAt(federation, 1);
    const size = { recoverThreshold, approvalThreshold: recoverThreshold };
    const successor = proposeSuccessor({ epoch, guardians, ...size, issuedAt: now }, membership, {
      index: 1,
      generation: 1,
      key: signing,
    });
    const proposal = signAsGuardian(federation, parseGuardianIndex(1), 'reshare-proposal', {
      configId: config.id,
      successor: successor.statement.text,
      reason: 'loss',
      deadline: now + 3_600_000,
      keys: config.guardians.map(({ index, signingKey: key }) => ({ index, key: key as never })),
    });
    /** The config with all signatures, given the newcomer's. */
    const agreedWith = (signatures: readonly Signature[]): string => {
      const keys = [...next.map((guardian) => guardian.signing), signing, guardianAt(federation, 2).signing];
      const signed = keys.reduce<ProposedConfig>((config, key) => cosignConfig(config, key), successor);
      return addSignatures(signed, signatures).statement.text;
    };
    return {
      id: proposal.id,
      agreedWith,
      body: { membership: toMembershipRecord(membership), proposal: proposal.text, announcements: [], agreed: null },
    };
  };
  const invite = (body: object) => newcomer.call('public', 'POST', '/ceremony/v1/reshare/invitation', { body });
  const accept = (reshareId: string) =>
    newcomer.call('console', 'POST', '/admin/v1/invitation/accept', { body: { reshareId } });

  it('throws EPOCH_REFUSED, INVITATION_NOT_FOUND and, once one is accepted, INVITATION_ACCEPTED to another federation', async () => {
    const seat = await newcomer.call('public', 'POST', '/ceremony/v1/reshare/seat', { body: { epoch: 1 } });
    expect(seat.body.code).toBe('EPOCH_REFUSED');
    expect((await accept(UNKNOWN)).body.code).toBe('INVITATION_NOT_FOUND');
    const [one, other] = [await invitationOf('one'), await invitationOf('other')];
    expect((await invite(one.body)).body).toEqual({ signatures: [], isJoined: false });
    expect((await accept(one.id)).body.invitation).toMatchObject({ isAccepted: true });
    expect((await invite(one.body)).body.signatures).toHaveLength(1);
    expect((await invite(other.body)).body.code).toBe('INVITATION_ACCEPTED');
  });

  it('joins through a second reshare if the first did not finish, then rejects other federations', async () => {
    for (const recoverThreshold of [2, 3]) {
      const { id, body, agreedWith } = await invitationOf('one', recoverThreshold);
      await invite(body);
      await accept(id);
      const agreed = agreedWith((await invite(body)).body.signatures);
      expect((await invite({ ...body, agreed })).body.isJoined).toBe(true);
      expect((await newcomer.get(FederationService).current()).agreed?.statement.body).toMatchObject({
        recoverThreshold,
      });
    }
    expect((await invite((await invitationOf('other')).body)).body.code).toBe('ALREADY_SEALED');
  });

  it('stays in the accepted reshare when the config or invitation of an aborted one is replayed', async () => {
    const join = async (epoch: number) => {
      const { id, body, agreedWith } = await invitationOf('one', 2, epoch);
      await invite(body);
      await accept(id);
      const whole = { ...body, agreed: agreedWith((await invite(body)).body.signatures) };
      await invite(whole);
      return whole;
    };
    const [aborted, accepted] = [await join(3), await join(4)];
    expect((await invite({ ...accepted, agreed: aborted.agreed })).body.code).toBe('WRONG_CONFIG');
    expect((await invite(aborted)).body.code).toBe('INVITATION_ACCEPTED');
    expect((await newcomer.get(FederationService).current()).agreed?.epoch).toBe(4);
    expect((await invite(accepted)).body.isJoined).toBe(true);
  });
});
