// @tier full
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { keyOf, textOf } from '../../../testing/claimants.fixture.js';
import { eventually } from '../../../testing/test-federation.js';
import { describeOnBothEngines } from '../../../testing/databases.js';
import { DAY, INHERITANCE_POLICY } from '../../../testing/heirs.fixture.js';
import { idOf, RENEWAL } from '../../claims/status/owner-node.fixture.js';
import { ADA, type OwnerMail, planFor, startOwnerMail } from './owner-mail.fixture.js';

describeOnBothEngines('mail to an owner about a claim', (databases) => {
  let her: OwnerMail;
  let node: OwnerMail['node'];
  beforeEach(async () => {
    her = await startOwnerMail(await databases.open());
    ({ node } = her);
  });
  afterEach(() => her.mail.stop());

  const OPENED = 'Someone is trying to recover your backup';
  const APPROVED = 'Your guardians have approved a recovery';
  const ENDED = 'The recovery of your backup has ended';
  const MOVING = 'Your inheritance plan is moving to a new device';

  async function warnedAndApproved() {
    const built = await node.openClaim();
    await node.voteAs(node.quorum[0]!, built.claim.id);
    expect(await her.after()).toEqual([OPENED]);
    for (const index of node.fewer) await node.voteAs(index, built.claim.id);
    return built;
  }

  it('says that a claim goes on for her laptop after her phone’s veto, and ends with the laptop’s', async () => {
    const laptop = await her.add('laptop', 'a');
    await her.add('namesake', 'b', { plan: planFor('namesake@example.org') });
    const built = await warnedAndApproved();
    await her.after();
    her.peers.say = () => ({ sentAt: node.clock.now() });
    await her.ada.veto(built);
    expect(await her.after()).toEqual(['A claim is still running for another of your backups']);
    expect(her.text()).toContain('#/pause/');
    expect(her.text()).not.toContain('do not need');
    her.peers.say = () => ({});
    await node.sayAs('laptop', 'veto', { claimId: built.claim.id, backupId: idOf(laptop) });
    expect(await her.after()).toEqual([ENDED]);
    expect(her.text()).not.toContain('#/pause/');
  });

  it('does not say that a claim goes ahead if an override leaves her veto standing', async () => {
    const built = await warnedAndApproved();
    await her.ada.veto(built);
    await her.after(DAY);
    const about = { claimId: built.claim.id, backupId: idOf(her.first), ownerKey: textOf(keyOf('ada')) };
    for (const index of node.quorum) await node.takeAs(index, 'dated-override', { ...about, since: node.clock.now() });
    expect(await her.after()).toEqual(['Your guardians believe that someone else has your device']);
  });

  it('calls a claim disputed if a reported key has vetoed it', async () => {
    const { claim } = await warnedAndApproved();
    const about = { claimId: claim.id, backupId: idOf(her.first), ownerKey: textOf(keyOf('ada')) };
    for (const index of node.quorum) await node.takeAs(index, 'dated-override', { ...about, since: node.clock.now() });
    await her.after(DAY);
    const second = await her.ada.approvedClaim();
    await her.after();
    await her.ada.veto(second);
    expect(await her.after()).toEqual(['A claim on your backup is disputed']);
  });

  it('does not call a claim ended that another one continues', async () => {
    await warnedAndApproved();
    await her.after();
    // A continuation closes the earlier claim without a statement.
    await node.db.write((tx) =>
      tx.execute("UPDATE claims SET status = 'withdrawn', closed_at = ?", [node.clock.now()]),
    );
    expect(await her.after(4 * DAY)).toEqual([]);
  });

  it('does not reassure her of a veto that came after her laptop’s backup was released', async () => {
    const laptop = await her.add('laptop', 'a');
    const built = await warnedAndApproved();
    await her.after(DAY);
    await node.markReleased(built, laptop);
    expect(await her.after()).toEqual(['Your backup was released']);
    expect(her.text()).toMatch(/not yet reached everything.*This happened on 2 January 2031/s);
    await her.ada.veto(built);
    expect(await her.after()).toEqual(['A claim was stopped, but too late for one of your backups']);
  });

  it('warns of each item itself whatever its peers say, and leaves the later steps to them', async () => {
    her.peers.say = () => ({ sentAt: node.clock.now() });
    const built = await warnedAndApproved();
    expect(await her.after()).toEqual([]);
    await her.add('laptop', 'later');
    expect(await her.after()).toEqual([APPROVED]);
    await node.markReleased(built, her.first);
    expect(await her.after()).toEqual([]);
  });

  it('sends a later step once if the guardians before it could, but do not', async () => {
    her.peers.say = () => ({ canSend: true });
    await warnedAndApproved();
    expect([...(await her.after()), ...(await her.after(node.others.length * 600_000))]).toEqual([APPROVED]);
    expect(await node.count('outbox', "kind = 'notice'")).toBe(0);
  });

  it.each([
    [7, ['Your backup was released']],
    [8, []],
  ])('on learning of a release %i days late, sends %j', async (days, subjects) => {
    const built = await warnedAndApproved();
    await her.after();
    const { claim } = built;
    const ids = { claimId: claim.id, requestId: claim.id, certificate: [claim.id], sealedDigest: claim.id };
    const { text } = node.signAs(1, 'release', { ...ids, manifestId: her.first.manifest.id, path: 'recovery' });
    node.clock.time += days * DAY;
    await node.statements.accept({ text }, 'peer/2', 0);
    expect(await her.after()).toEqual(subjects);
  });

  it('warns once of all the wills that a recovered backup proves, and sends no reminders of their wait', async () => {
    for (const name of ['a', 'b']) await her.add('ada', name, { isWill: true });
    her.peers.say = () => ({ sentAt: node.clock.now() });
    await her.ada.recover(her.first, 'new');
    expect((await her.after()).filter((subject) => subject === MOVING)).toHaveLength(1);
    her.peers.say = () => ({});
    expect(await her.after(8 * DAY)).toEqual([]);
  });

  it('warns once of one device’s wills that are matched in a row, and again of another device’s', async () => {
    const devices = ['tablet', 'tablet', 'laptop'];
    const wills = [];
    for (const [at, device] of devices.entries()) wills.push(await her.add(device, String(at), { isWill: true }));
    const { claim } = await warnedAndApproved();
    await her.after();
    const subjects = [];
    for (const [at, will] of wills.entries()) {
      const match = { claimId: claim.id, backupId: idOf(will), ownerKey: textOf(keyOf(devices[at]!)) };
      for (const index of node.quorum) await node.takeAs(index, 'will-match', match);
      subjects.push(await her.after(1000));
    }
    expect(subjects).toEqual([[MOVING], [], [MOVING]]);
  });

  it('counts a delayed warning only for the items of which it is still true, and gives only her the pause link', async () => {
    const laptop = await her.add('laptop', 'a');
    await her.server.stop();
    const built = await her.heirs.claim();
    for (const index of node.quorum) await her.heirs.approveAs(index, built);
    await node.identityChecked(built.claim.id);
    for (const index of node.quorum) await her.heirs.matchAs(index, built, [her.first, laptop]);
    await eventually(async () => (await node.count('notices', "event = 'certified' AND recipient <> ''")) === 4);
    // The first attempt must have failed, or it reaches the server with what was true before the veto.
    await eventually(async () => (await node.count('outbox', "kind = 'notice' AND last_error IS NULL")) === 0);
    await node.sayAs('laptop', 'veto', { claimId: built.claim.id, backupId: idOf(laptop) });
    const { mails } = await her.mail.start();
    await her.mail.settle();
    expect(await node.count('owner_notices')).toBe(1);
    expect(await node.count('owner_notices', `backup_id = '${idOf(her.first)}'`)).toBe(1);
    expect(mails.map((mail) => mail.replaceAll('=\r\n', '').includes('Pause the claim'))).toEqual(
      mails.map((mail) => mail.includes('To: ada@')),
    );
  });

  it.each([
    ['names the earlier date of another item under her address', ADA, ['sooner, from 15 January 2031']],
    ['keeps the earlier date of a namesake’s item from her', 'namesake@example.org', null],
  ])('in the warning of a restarted wait, %s', async (_, address, sooner) => {
    const other = await her.add('laptop', 'a', { plan: planFor(address) });
    const built = await her.heirs.claim();
    await her.heirs.certify(built, her.first, other);
    await her.after();
    await node.sayAs('ada', 'deletion', { backupId: idOf(her.first), nonce: 'A'.repeat(43) });
    await her.after(31 * DAY);
    await node.enrol('ada', {}, { heirs: INHERITANCE_POLICY, plan: planFor(), ...RENEWAL });
    await her.after();
    expect(her.text()).toContain('claimant from 15 February 2031');
    expect(her.text().match(/sooner, from \d+ \w+ \d+/g)).toEqual(sooner);
  });

  it('tells her to call and pause if an earlier claim has overridden her key', async () => {
    const { claim } = await warnedAndApproved();
    expect(her.text()).not.toContain('blocked');
    const about = { claimId: claim.id, backupId: idOf(her.first), ownerKey: textOf(keyOf('ada')) };
    for (const index of node.quorum) await node.takeAs(index, 'dated-override', { ...about, since: node.clock.now() });
    await her.after();
    await her.after(180 * DAY);
    await node.voteAs(node.quorum[0]!, (await node.openClaim()).claim.id);
    expect(await her.after()).toEqual([OPENED]);
    expect(her.text()).toMatch(/blocked your device.*call them today.*#\/pause\//s);
  });

  it('tells nobody in the plan of a thief’s version once that is void, but still tells her', async () => {
    await her.after(DAY);
    const since = node.clock.now();
    await her.after(DAY);
    const informed = [{ name: 'Crook', contact: '', mail: 'crook@example.org', language: 'en' }];
    const plan = { ...planFor('thief@example.org'), informed };
    await node.enrol('ada', {}, { heirs: INHERITANCE_POLICY, plan, ...RENEWAL });
    await her.after(40 * DAY);
    const { claim } = await her.ada.approvedClaim();
    const about = { claimId: claim.id, backupId: idOf(her.first), ownerKey: textOf(keyOf('ada')), since };
    for (const index of node.quorum) await node.takeAs(index, 'dated-override', about);
    await her.after();
    expect(her.subjectsTo('thief@example.org')).not.toEqual([]);
    await her.after(8 * DAY);
    for (const index of node.quorum) await node.voteAs(index, claim.id, 'reject');
    expect(await her.after()).not.toEqual([]);
    expect(['thief@example.org', 'crook@example.org'].flatMap(her.subjectsTo)).toEqual([]);
  });

  it('announces an override without a veto to her former address, once for all items, and again for an earlier date', async () => {
    const items = [her.first, await her.add('ada', 'a')];
    for (const item of items) await her.change(item, 2, 'thief@example.org');
    await her.after(DAY);
    const { claim } = await warnedAndApproved();
    await her.after();
    her.peers.say = () => ({ sentAt: node.clock.now() });
    for (const since of [node.clock.now() - 1000, node.clock.now() - DAY]) {
      const about = { claimId: claim.id, ownerKey: textOf(keyOf('ada')), since };
      for (const index of node.quorum)
        for (const item of items) await node.takeAs(index, 'dated-override', { ...about, backupId: idOf(item) });
      expect(await her.after()).toEqual(['Your guardians believe that someone else has your device']);
      expect(her.text()).toContain('From 9 January 2031');
      expect(await her.after(7_200_000)).toEqual([]);
    }
  });
});
