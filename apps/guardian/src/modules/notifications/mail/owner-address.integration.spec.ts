// @tier ci
import { afterEach, expect, it } from '@jest/globals';
import { encodeBase64url, systemRng } from '@wardkeep/crypto/internal';
import { buildPolicy, EMPTY_PLAN, type Plan } from '@wardkeep/protocol/internal';
import { signAsOwner } from '@wardkeep/testing';
import { describeOnBothEngines } from '../../../testing/databases.js';
import { OWN_INDEX } from '../../../testing/node-under-test.js';
import { CheckUpService } from '../../backups/enrolment/check-up.service.js';
import { keyOf } from '../../../testing/claimants.fixture.js';
import { INHERITANCE_POLICY, DAY, heirsOn } from '../../../testing/heirs.fixture.js';
import { type MailingNode, startMailingNode } from '../mailing-node.fixture.js';

const IN_CONTACT = { contact: '+41 44 555 01 01 or ada@example.org', mail: null, language: 'en' };

describeOnBothEngines('the address at which an owner is warned', (databases) => {
  let notified: MailingNode;
  afterEach(() => notified.stop());

  const start = async (owner: Plan['owner']) => {
    notified = await startMailingNode(await databases.open(), INHERITANCE_POLICY, owner);
    await notified.start();
  };
  const recipients = async () => (await notified.read()).map((line) => line.split(':')[0]);
  const warnedOfClaim = async () => {
    const { node } = notified;
    await node.voteAs(node.quorum[0]!, (await node.openClaim()).claim.id);
    return recipients();
  };
  const changeTo = async (mail: string | null) => {
    const { node, sealed } = notified;
    const { backupId, paths, number } = sealed.policy.body;
    const plan = { ...EMPTY_PLAN, owner: { ...EMPTY_PLAN.owner, mail } };
    const signer = { membership: node.federation.membership, ownerKey: keyOf('ada') };
    const input = { ...signer, backupId, policy: { number: number + 1, paths, plan }, issuedAt: node.clock.now() };
    const { policy, parcels } = await buildPolicy(input, systemRng);
    await node.statements.accept({ text: policy.text, parcels: [...parcels] }, 'client');
  };
  const warnsByMail = async (owner = 'ada') => {
    const { node } = notified;
    const fields = {
      issuedAt: node.clock.now(),
      guardianIndex: OWN_INDEX,
      nonce: encodeBase64url(systemRng.bytes(32)),
    };
    const { text } = signAsOwner(node.federation, keyOf(owner), 'check-up-request', fields);
    return (await node.get(CheckUpService).respond(text)).warnsByMail;
  };

  it('is the one in the contact text if the plan has no other', async () => {
    await start(IN_CONTACT);
    expect(await warnedOfClaim()).toEqual(['ada@example.org']);
  });

  it('does not shorten the wait of heirs if it comes from the contact text', async () => {
    await start(IN_CONTACT);
    const { node, sealed } = notified;
    const built = await heirsOn(node).claim();
    await heirsOn(node).certify(built, sealed);
    expect(await recipients()).toContain('ada@example.org');
    const { backups } = await node.standing.get(node.db, built.claim.id);
    expect(backups[0]?.state.heirs?.waiting?.isDoubled).toBe(true);
  });

  it('is still warned for 30 days after a thief has replaced it', async () => {
    await start(IN_CONTACT);
    await changeTo('thief@example.org');
    notified.node.clock.time += 30 * DAY - 1;
    expect(await warnedOfClaim()).toEqual(['ada@example.org', 'thief@example.org']);
    notified.node.clock.time += 1;
    expect(await warnedOfClaim()).toEqual(['thief@example.org']);
  });

  it('is reported in a check-up only while the node has both it and a mail server', async () => {
    await start({ ...IN_CONTACT, contact: '+41 44 555 01 01' });
    expect(await warnsByMail()).toEqual([]);
    await changeTo('ada@example.org');
    expect([await warnsByMail(), await warnsByMail('nobody')]).toEqual([[notified.sealed.policy.body.backupId], []]);
    await notified.node.db.write((tx) => tx.execute("DELETE FROM settings WHERE key = 'mail'"));
    expect(await warnsByMail()).toEqual([]);
  });
});
