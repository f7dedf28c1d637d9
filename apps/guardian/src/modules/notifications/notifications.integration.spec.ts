// @tier ci
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import type { SealedBackup } from '@wardkeep/protocol/internal';
import { originOf } from '@wardkeep/testing';
import { describeOnBothEngines } from '../../testing/databases.js';
import { eventually } from '../../testing/test-federation.js';
import { IDENTITY, keyOf, OPERATOR, textOf } from '../../testing/claimants.fixture.js';
import { DAY, heirsOn, INHERITANCE_POLICY } from '../../testing/heirs.fixture.js';
import type { RecoveryNode } from '../../testing/claims-node.fixture.js';
import { type MailingNode, startMailingNode } from './mailing-node.fixture.js';

describeOnBothEngines('when people are notified of claims', (databases) => {
  let notified: MailingNode;
  let node: RecoveryNode;
  let heirs: ReturnType<typeof heirsOn>;
  let sealed: SealedBackup;
  beforeEach(async () => {
    notified = await startMailingNode(await databases.open());
    ({ node, sealed } = notified);
    heirs = heirsOn(node);
  });
  afterEach(() => notified.stop());

  const start = (refused?: string) => notified.start(refused);
  const settle = () => notified.settle();
  const read = () => notified.read();

  it('notifies the owner of a recovery from its first approval, and not before', async () => {
    const { mails } = await start();
    const { claim } = await node.openClaim();
    await node.sweeper.sweep();
    expect([await node.count('notices'), await node.count('outbox')]).toEqual([0, 0]);
    const [first, ...others] = node.quorum;
    await node.voteAs(first!, claim.id);
    await settle();
    const [mail = ''] = mails;
    expect(mail).toContain('To: ada@example.org');
    expect(mail).toContain('http://127.0.0.1:1/#/backups');
    // Only the links to veto and to pause name the claim, in fragments that no server sees.
    const text = mail.replaceAll('=\r\n', '');
    const fragments = /#\/(?:backups\?|pause\/)\S+/g;
    expect(text.match(fragments)).toEqual(Array(2).fill(expect.stringContaining(claim.id)));
    for (const secret of ['Löwe', 'Ada Maria', '1984', 'Cara', claim.id])
      expect(text.replace(fragments, '')).not.toContain(secret);
    expect(await read()).toEqual(['ada@example.org: Wardkeep: Someone is trying to recover your backup']);
    for (const index of others) await node.voteAs(index, claim.id);
    await node.sweeper.sweep();
    expect(await read()).toEqual(['ada@example.org: Wardkeep: Your guardians have approved a recovery']);
    await node.sayAs('ada', 'veto', { claimId: claim.id, backupId: sealed.manifest.body.header.backupId });
    expect(await read()).toEqual(['ada@example.org: Wardkeep: The recovery of your backup has ended']);
    await node.sweeper.sweep();
    expect(await read()).toEqual([]);
    const about = { claimId: claim.id, backupId: sealed.manifest.body.header.backupId, ownerKey: textOf(keyOf('ada')) };
    for (const index of node.quorum) await node.takeAs(index, 'override', about);
    expect(await read()).toEqual(['ada@example.org: Wardkeep: A disputed recovery is going ahead']);
  });

  it('notifies the owner from the admission and others from the certificate, once per step', async () => {
    const { mails } = await start();
    const built = await heirs.claim();
    await heirs.admitAs(node.others[0]!, built);
    await node.identityChecked(built.claim.id);
    expect(await read()).toEqual(['ada@example.org: Wardkeep: Someone has claimed your inheritance']);
    await heirs.certify(built, sealed);
    await settle();
    expect(mails.find((mail) => mail.includes('To: ada@'))).toContain('15 January 2031');
    const others = ['cara@example.org', 'notary@example.org'];
    const toOthers = (await read()).map((line) => line.split(':')[0]);
    expect(toOthers).toEqual(['ada@example.org', ...others]);
    // The owner was notified, so the waiting period is not doubled.
    const waiting = async () => (await node.standing.get(node.db, built.claim.id)).backups[0]?.state.heirs?.waiting;
    expect(await waiting()).toMatchObject({ isDoubled: false, until: node.clock.now() + 14 * DAY });
    node.clock.time += 7 * DAY - 1;
    await node.sweeper.sweep();
    expect(await read()).toEqual([]);
    node.clock.time += 1;
    await node.sweeper.sweep();
    expect(await read()).toHaveLength(3);
    node.clock.time += 7 * DAY;
    await node.markReleased(built, sealed);
    expect((await read())[0]).toBe('ada@example.org: Wardkeep: Your backup was released as an inheritance');
    expect(await node.count('notices', "recipient NOT IN ('', 'claimant') AND sent_at IS NULL")).toBe(0);
  });

  it('limits mail about admitted claims to eight a day, but always mails a certificate', async () => {
    await start();
    const claims = [];
    for (let count = 0; count < 9; count += 1) {
      const built = await heirs.claim();
      await heirs.admitAs(node.others[0]!, built);
      await node.identityChecked(built.claim.id);
      claims.push(built);
    }
    expect(await read()).toHaveLength(8);
    await heirs.certify(claims.at(-1)!, sealed);
    expect((await read())[0]).toBe('ada@example.org: Wardkeep: Your guardians believe that you have died');
  });

  it('mails the end of a claim only to those who were notified of it', async () => {
    await start();
    const built = await heirs.claim();
    await heirs.admitAs(node.others[0]!, built);
    await node.identityChecked(built.claim.id);
    expect(await read()).toHaveLength(1);
    const text = node.signAsClaimant(built, 'withdraw', { claimId: built.claim.id });
    await node.statements.accept({ text }, 'client');
    expect(await read()).toEqual(['ada@example.org: Wardkeep: The inheritance claim on your backup has ended']);
  });

  describe('and the owner has three items', () => {
    let items: SealedBackup[];
    const toOwner = async () => (await read()).filter((line) => line.startsWith('ada@'));
    beforeEach(async () => {
      const plan = { owner: { contact: '', mail: 'ada@example.org', language: 'en' } };
      items = [sealed];
      for (const name of ['second', 'third'])
        items.push(
          await node.enrol('ada', undefined, { origin: originOf(keyOf('ada'), name), heirs: INHERITANCE_POLICY, plan }),
        );
      await start();
    });

    it('mails each step of a recovery once, and a much later release again', async () => {
      const built = await node.openClaim();
      const [first, ...others] = node.quorum;
      await node.voteAs(first!, built.claim.id);
      expect(await toOwner()).toEqual([expect.stringContaining('trying to recover')]);
      for (const index of others) await node.voteAs(index, built.claim.id);
      await node.sweeper.sweep();
      expect(await toOwner()).toEqual([expect.stringContaining('approved a recovery')]);
      const counts = [];
      for (const [at, item] of items.entries()) {
        node.clock.time += at === 2 ? DAY : 60_000;
        await node.markReleased(built, item);
        counts.push((await toOwner()).filter((line) => line.includes('was released')).length);
      }
      expect(counts).toEqual([1, 0, 1]);
    });

    it('mails a death notice and each step of an inheritance claim once', async () => {
      await node.deaths.publish({ identity: IDENTITY, contact: '' }, OPERATOR);
      expect(await toOwner()).toEqual([expect.stringContaining('Your death was reported')]);
      const built = await heirs.claim();
      await heirs.admitAs(node.others[0]!, built);
      await node.identityChecked(built.claim.id);
      expect(await toOwner()).toEqual([expect.stringContaining('claimed your inheritance')]);
      for (const index of node.quorum) await heirs.approveAs(index, built);
      for (const index of node.quorum) await heirs.matchAs(index, built, items);
      await node.sweeper.sweep();
      expect(await toOwner()).toEqual([expect.stringContaining('believe that you have died')]);
      expect(await node.count('owner_notices')).toBe(3);
      await node.sayAs('ada', 'veto', { claimId: built.claim.id, backupId: sealed.manifest.body.header.backupId });
      expect(await toOwner()).toEqual([expect.stringContaining('has ended')]);
    });
  });

  describe('and the mail server is down for a week', () => {
    it('sends only the current notices afterwards, and doubles the waiting period until then', async () => {
      const built = await heirs.claim();
      await heirs.admitAs(node.others[0]!, built);
      await node.identityChecked(built.claim.id);
      const failed = () => node.count('outbox', "kind = 'notice' AND last_error IS NOT NULL");
      await eventually(async () => (await failed()) === 1);
      await heirs.certify(built, sealed);
      await eventually(async () => (await failed()) === 4);
      const state = async () => (await node.standing.get(node.db, built.claim.id)).backups[0]?.state;
      expect((await state())?.heirs?.waiting?.isDoubled).toBe(true);
      node.clock.time += 7 * DAY - 1;
      await start();
      const subjects = await read();
      expect(subjects).toHaveLength(3);
      expect(subjects[0]).toBe('ada@example.org: Wardkeep: Your guardians believe that you have died');
      expect((await state())?.heirs?.waiting?.isDoubled).toBe(false);
      await node.sweeper.sweep();
      expect(await read()).toEqual([]);
    });
  });

  it('records the refusal of an unknown mailbox, and counts the owner as not notified', async () => {
    await start('ada@example.org');
    const built = await heirs.claim();
    await heirs.certify(built, sealed);
    expect(await read()).toHaveLength(2);
    expect(await node.count('notices', "refusal LIKE '%nobody has this address%'")).toBeGreaterThan(0);
    const { backups } = await node.standing.get(node.db, built.claim.id);
    expect(backups[0]?.state.heirs?.waiting?.isDoubled).toBe(true);
  });
});
