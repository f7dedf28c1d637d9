// @tier ci
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { systemRng } from '@wardkeep/crypto/internal';
import {
  buildClaim,
  type BuiltClaim,
  claimantMailTurns,
  type ClaimMailResponse,
  EMPTY_PLAN,
} from '@wardkeep/protocol/internal';
import { IDENTITY, OPERATOR } from '../../../../testing/claimants.fixture.js';
import { describeOnBothEngines } from '../../../../testing/databases.js';
import { INHERITANCE_POLICY, DAY, HEIR, heirsOn } from '../../../../testing/heirs.fixture.js';
import type { MailServer } from '../../../../testing/mail-server.js';
import { OWN_INDEX } from '../../../../testing/node-under-test.js';
import { eventually } from '../../../../testing/test-federation.js';
import { BounceService } from '../../../inheritance/bounce.service.js';
import { PeerUnreachableError } from '../../../peers/transport.js';
import { headerOf, type MailingNode, startMailingNode } from '../../mailing-node.fixture.js';
import { ClaimantTurnService } from './claimant-turn.service.js';

const ADMITTED = 'A guardian has accepted your claim for review';
const WAITING = 'The waiting period for your claim has started';
const READY = 'Your inheritance is ready to open';
const MINUTE = 60_000;

describeOnBothEngines('mail to a claimant', (databases) => {
  let notified: MailingNode;
  let node: MailingNode['node'];
  let heirs: ReturnType<typeof heirsOn>;
  let server: MailServer;
  let peersSay: Partial<ClaimMailResponse> | null;
  let texts: string[];

  beforeEach(async () => {
    notified = await startMailingNode(await databases.open());
    ({ node } = notified);
    heirs = heirsOn(node);
    server = await notified.start('nobody@example.org');
    peersSay = null;
    node.peers.answer = async () => {
      if (peersSay === null) throw new PeerUnreachableError('CONNECTION_FAILED', 'peer is down');
      return { canSend: false, sent: [], items: [], ...peersSay };
    };
  });
  afterEach(() => notified.stop());

  /** Lets time pass, and returns the subjects that Bruno got. Messages that are not due stay queued. */
  async function after(ms = 0, to = 'bruno@example.org'): Promise<string[]> {
    node.clock.time += ms;
    await node.sweeper.sweep();
    await notified.deliverDue();
    texts = server.mails.splice(0).filter((mail) => headerOf(mail, 'To') === to);
    return texts.map((mail) => headerOf(mail, 'Subject').replace('Wardkeep: ', ''));
  }

  async function admitted(contact = 'Buy <now> at shop.example, bruno@example.org'): Promise<BuiltClaim> {
    const built = await heirs.claim(HEIR, {}, contact);
    await heirs.admitAs(node.others[0]!, built);
    await node.identityChecked(built.claim.id);
    return built;
  }

  /** The other guardians sign while the outbox runs, so the steps in between may or may not be mailed. */
  async function certified(): Promise<BuiltClaim> {
    const built = await admitted();
    await heirs.certify(built, notified.sealed);
    await after();
    return built;
  }

  it('starts at the admission, reports each step once, and quotes nothing that was typed', async () => {
    const built = await heirs.claim(HEIR, {}, 'Buy <now> at shop.example, bruno@example.org');
    expect(await after(DAY)).toEqual([]);
    await heirs.admitAs(node.others[0]!, built);
    await node.identityChecked(built.claim.id);
    expect(await after()).toEqual([ADMITTED]);
    for (const typed of ['shop.example', 'Bruno', 'Löwe', built.claim.id]) expect(texts[0]).not.toContain(typed);
    const approvals = [];
    for (const index of node.quorum) {
      await heirs.approveAs(index, built);
      approvals.push(...(await after()));
    }
    expect(approvals).toEqual(['The guardians have approved your claim']);
    for (const index of node.quorum) await heirs.matchAs(index, built, [notified.sealed], { seen: [] });
    expect(await after()).toEqual(['Your claim needs more documents']);
    for (const index of node.quorum) await heirs.matchAs(index, built, [notified.sealed], { number: 2 });
    // The owner is mailed first, so the date is that of the single waiting period.
    expect(await after()).toEqual([]);
    expect(await after(MINUTE)).toEqual([WAITING]);
    expect(texts[0]?.replaceAll('=\r\n', '')).toContain('end on 16 January 2031');
    expect(await after(13 * DAY)).toEqual([]);
    expect(await after(DAY)).toEqual([READY]);
    expect(await after(DAY)).toEqual([]);
    expect(await after(97 * DAY)).toEqual(['Less than a week is left to finish your claim']);
    expect(await after(7 * DAY)).toEqual(['Your claim has expired']);
  });

  it('sends a named executor four mails from the admission to the release', async () => {
    const built = await admitted('notary@example.org');
    const subjects: string[] = [];
    const pass = async (ms = 0) => subjects.push(...(await after(ms, 'notary@example.org')));
    await pass();
    for (const index of node.quorum) await heirs.approveAs(index, built).then(() => pass());
    for (const index of node.quorum) await heirs.matchAs(index, built, [notified.sealed]).then(() => pass());
    for (const days of [1, 7, 7, 3, 4, 7, 7, 7]) await pass(days * DAY);
    await node.markReleased(built, notified.sealed);
    await pass(DAY);
    expect(subjects).toEqual([ADMITTED, 'The guardians have approved your claim', WAITING, READY]);
  });

  it('still warns an executor whose address somebody else has claimed with', async () => {
    const built = await admitted('notary@example.org');
    const { backupId } = notified.sealed.manifest.body.header;
    const asStandIn = {
      seen: ['death', 'identity', 'appointment'].map((kind) => ({ kind, digest: null })),
      backups: [{ backupId, persons: [{ personId: built.claim.id, executorDigest: null }] }],
    };
    for (const index of node.quorum) await heirs.approveAs(index, built);
    for (const index of node.quorum) await heirs.matchAs(index, built, [], asStandIn);
    expect(await after(0, 'notary@example.org')).toContain('An inheritance plan that names you has been claimed');
  });

  it('reminds everyone in the plan of the last week, except the executor who claims', async () => {
    await heirs.certify(await admitted('Notary@example.org'), notified.sealed);
    await after();
    await after(MINUTE);
    node.clock.time += 8 * DAY;
    await node.sweeper.sweep();
    await notified.deliverDue();
    expect(server.mails.map((mail) => headerOf(mail, 'To')).sort()).toEqual(['ada@example.org', 'cara@example.org']);
  });

  it('reports a hold and a veto, and repeats nothing after a reshare', async () => {
    const { claim } = await certified();
    expect(await after(MINUTE)).toEqual([WAITING]);
    await node.takeAs(node.others[0]!, 'hold', { claimId: claim.id, reason: 'a doubt' });
    expect(await after()).toEqual([expect.stringContaining('Your waiting period now ends on 15 January 2031')]);
    await node.moveOn(notified.sealed);
    expect(await after(MINUTE)).toEqual([]);
    await node.sayAs('ada', 'veto', { claimId: claim.id, backupId: notified.sealed.manifest.body.header.backupId });
    expect(await after()).toEqual(['Your claim was stopped']);
  });

  it('warns a week before an undecided claim expires, in the language of the claim', async () => {
    await admitted('bruno@example.org [es]');
    expect(await after()).toHaveLength(1);
    expect(await after(172 * DAY)).toEqual([]);
    expect(await after(DAY)).toHaveLength(1);
    expect(texts[0]).toContain('Su solicitud sigue incompleta');
  });

  it.each([
    ['holds', ['Your claim has expired']],
    ['lacks', []],
  ])('judges an expiry while peers report a backup that this node %s', async (has, expected) => {
    await certified();
    await after(MINUTE);
    const backupId = has === 'holds' ? notified.sealed.manifest.body.header.backupId : ('A'.repeat(22) as never);
    peersSay = { items: [{ backupId, opensAt: node.clock.time + 14 * DAY, isOpened: false }] };
    expect(await after(120 * DAY)).toEqual(expected);
  });

  it('does not count as reaching the owner', async () => {
    const unreachable = { heirs: INHERITANCE_POLICY, plan: EMPTY_PLAN };
    const sealed = await node.enrol('ada-again', undefined, unreachable);
    const built = await admitted();
    await heirs.certify(built, sealed);
    await after();
    expect(await after(MINUTE)).toEqual([WAITING]);
    const { backups } = await node.standing.get(node.db, built.claim.id);
    expect(backups.flatMap(({ state }) => state.heirs?.waiting?.doubledBy ?? [])).toEqual(['owner-not-told']);
  });

  it('is left to a guardian that has sent it, and remembered for others', async () => {
    peersSay = { sent: ['admitted'] };
    const { claim } = await admitted();
    expect(await after(DAY)).toEqual([]);
    const report = await node.get(ClaimantTurnService).report(claim.id);
    expect(report).toEqual({ canSend: true, sent: ['admitted'], items: [] });
  });

  it('waits ten minutes for each guardian before this one', async () => {
    peersSay = { canSend: true };
    const aheadOf = ({ claim }: BuiltClaim) =>
      claimantMailTurns(claim.id, [OWN_INDEX, ...node.others]).indexOf(OWN_INDEX);
    let built = await heirs.claim(HEIR, {}, 'bruno@example.org');
    while (aheadOf(built) === 0) built = await heirs.claim(HEIR, {}, 'bruno@example.org');
    await heirs.admitAs(node.others[0]!, built);
    await node.identityChecked(built.claim.id);
    expect(await after(aheadOf(built) * 10 * MINUTE - 1)).toEqual([]);
    expect(await after(1)).toEqual([ADMITTED]);
  });

  it('says ready only when enough guardians have ended their wait', async () => {
    const { backupId } = notified.sealed.manifest.body.header;
    peersSay = { items: [{ backupId, opensAt: node.clock.now() + 28 * DAY, isOpened: false }] };
    await certified();
    expect(await after(MINUTE)).toEqual([WAITING]);
    expect(texts[0]?.replaceAll('=\r\n', '')).toContain('end on 29 January 2031');
    expect(await after(14 * DAY)).toEqual([]);
    expect(await after(14 * DAY)).toEqual([READY]);
  });

  it('takes back "ready" only once enough guardians have recorded a bounce, and says it again in time', async () => {
    const { backupId } = notified.sealed.manifest.body.header;
    const short = node.clock.now() + 14 * DAY;
    const { claim } = await certified();
    expect(await after(14 * DAY)).toEqual([READY]);
    await node.get(BounceService).record(claim.id, { backupId }, OPERATOR);
    expect(await after()).toEqual([]);
    const own = { backupId, opensAt: short + 14 * DAY, opensAtBeforeBounce: short, isOpened: false };
    expect((await node.get(ClaimantTurnService).report(claim.id)).items).toEqual([own]);
    peersSay = { items: [own] };
    await node.takeAs(node.others[0]!, 'hold', { claimId: claim.id, reason: 'mail bounced' });
    expect(await after()).toEqual([expect.stringContaining('Your waiting period now ends on 29 January 2031')]);
    expect(await after(14 * DAY)).toEqual([READY]);
  });

  it('sends only the current step of a claim from before an upgrade, and nothing for one that has ended', async () => {
    const ended = await admitted();
    await certified();
    await after(20 * DAY);
    await node.db.write((tx) => tx.execute("DELETE FROM notices WHERE recipient = 'claimant'"));
    const text = node.signAsClaimant(ended, 'withdraw', { claimId: ended.claim.id });
    await node.statements.accept({ text }, 'client');
    expect(await after()).toEqual([READY]);
  });

  it('stays queued while the server refuses it, and is dropped for a mailbox that does not exist', async () => {
    await admitted('nobody@example.org');
    await notified.settle();
    server.failures.set('MAIL FROM', '451 4.3.0 Temporary failure');
    await admitted();
    await eventually(async () => (await node.count('outbox', "kind = 'claim-mail' AND attempts > 0")) === 1);
    server.failures.clear();
    await notified.settle();
    expect(await after()).toEqual([ADMITTED]);
  });

  it('sends one address at most twelve messages a day', async () => {
    for (let count = 0; count < 13; count += 1) await admitted();
    expect(await after()).toHaveLength(12);
    expect(await after(DAY)).toEqual([ADMITTED]);
  });

  it('follows a recovery from its first approval, and hides a veto that would reveal the backup', async () => {
    const about = { config: node.config, identity: IDENTITY, contact: 'bruno@example.org', now: node.clock.now() };
    const { claim, parcels } = await buildClaim(about, systemRng);
    await node.claims.open({ claim: claim.text, parcels: [...parcels] });
    await node.identityChecked(claim.id);
    expect(await after()).toEqual([]);
    await node.voteAs(node.quorum[0]!, claim.id);
    expect(await after()).toEqual([`Approvals for your claim: 1 of ${node.quorum.length}`]);
    await node.sayAs('ada', 'veto', { claimId: claim.id, backupId: notified.sealed.manifest.body.header.backupId });
    expect(await after()).toEqual([]);
    for (const index of node.fewer) await node.voteAs(index, claim.id);
    expect((await after()).at(-1)).toBe('Your claim was stopped');
  });
});
