// @tier ci
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { encodeBase64url, systemRng } from '@wardkeep/crypto/internal';
import { signAsOwner } from '@wardkeep/testing';
import { NonceRepository } from '../../../platform/nonces/nonce.repository.js';
import { describeOnBothEngines } from '../../../testing/databases.js';
import { OWN_INDEX } from '../../../testing/node-under-test.js';
import { CheckUpService } from '../../backups/enrolment/check-up.service.js';
import { MailService } from './mail.service.js';
import { keyOf } from '../../../testing/claimants.fixture.js';
import { DAY } from '../../../testing/heirs.fixture.js';
import { headerOf, type MailingNode, startMailingNode } from '../mailing-node.fixture.js';

describeOnBothEngines('when an owner requests a mail confirmation code', (databases) => {
  let notified: MailingNode;
  beforeEach(async () => {
    notified = await startMailingNode(await databases.open());
  });
  afterEach(() => notified.stop());

  const ask = async (code = '012345', owner = 'ada') => {
    const { node, sealed } = notified;
    const mailCode = { policyId: sealed.policy.id, code };
    const nonce = encodeBase64url(systemRng.bytes(32));
    const fields = { issuedAt: node.clock.now(), guardianIndex: OWN_INDEX, nonce, mailCode };
    const { text } = signAsOwner(node.federation, keyOf(owner), 'check-up-request', fields);
    return (await node.get(CheckUpService).respond(text)).mailCode;
  };

  it('mails the code to the plan’s address, and only at the request of that plan’s owner', async () => {
    const { mails } = await notified.start();
    await notified.node.enrol('mallory');
    expect([await ask('012345', 'mallory'), await ask('012345', 'nobody'), mails.length]).toEqual(['off', 'off', 0]);
    expect(await ask()).toBe('sent');
    const [mail = ''] = mails;
    expect([headerOf(mail, 'To'), headerOf(mail, 'Subject')]).toEqual([
      'ada@example.org',
      'Wardkeep: 012345 is your confirmation code',
    ]);
  });

  it('mails at most five codes a day per owner, also for concurrent requests', async () => {
    const { mails } = await notified.start();
    const results = await Promise.all(Array.from({ length: 50 }, () => ask()));
    expect(results.filter((result) => result === 'sent')).toHaveLength(5);
    expect(new Set(results)).toEqual(new Set(['sent', 'too-many']));
    expect(mails).toHaveLength(5);
    notified.node.clock.time += DAY;
    expect(await ask()).toBe('sent');
  });

  it('mails at most 500 codes a day in total', async () => {
    await notified.start();
    const nonces = notified.node.get(NonceRepository);
    const take = () => nonces.takeDailySlot('mail-code/all', 499);
    while (await take());
    expect([await ask(), await ask()]).toEqual(['sent', 'too-many']);
  });

  it('shows operators the SMTP error with the code and the address redacted', async () => {
    const { failures } = await notified.start();
    const lastError = async () => (await notified.node.get(MailService).describe()).lastError;
    failures.set('DATA', '554 5.7.1 Subject "012345 is your code" to ada@example.org looks like spam');
    expect(await ask()).toBe('refused');
    expect(await lastError()).toBe('DATA: 554 5.7.1 Subject "[code] is your code" to [recipient] looks like spam');
    failures.clear();
    expect([await ask(), await lastError()]).toEqual(['sent', null]);
  });

  it('reports "refused" if sending fails, and "off" without a mail server', async () => {
    expect(await ask()).toBe('refused');
    await notified.node.db.write((tx) => tx.execute("DELETE FROM settings WHERE key = 'mail'"));
    expect(await ask()).toBe('off');
  });
});
