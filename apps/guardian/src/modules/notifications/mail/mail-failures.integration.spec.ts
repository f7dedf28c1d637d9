// @tier ci
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import type { MailQueueName } from '@wardkeep/operator';
import { describeOnBothEngines } from '../../../testing/databases.js';
import type { SmtpStep } from '../../../testing/mail-server.js';
import { eventually } from '../../../testing/test-federation.js';
import { MailService } from './mail.service.js';
import { DroppedMailService } from './dropped-mail.service.js';
import { type MailingNode, startMailingNode } from '../mailing-node.fixture.js';

const CONSOLE = { kind: 'operator', name: 'console', role: 'admin', via: 'console' } as const;
const WARNING = 'ada@example.org: Wardkeep: Someone is trying to recover your backup';

describeOnBothEngines('when the mail server does not accept a warning', (databases) => {
  let notified: MailingNode;
  beforeEach(async () => {
    notified = await startMailingNode(await databases.open());
  });
  afterEach(() => notified.stop());

  const status = () => notified.node.get(MailService).describe();
  const queue = async (name: MailQueueName) => (await status()).queues.find((each) => each.name === name);
  const claim = async () => {
    const { node } = notified;
    await node.voteAs(node.quorum[0]!, (await node.openClaim()).claim.id);
  };

  it('keeps it queued, shows each reply, and delivers it once the server accepts it', async () => {
    const replies: readonly (readonly [SmtpStep, string])[] = [
      ['MAIL FROM', '530 5.7.0 Authentication required'],
      ['MAIL FROM', '451 4.3.0 Temporary failure'],
      ['RCPT TO', '550 5.4.5 The sender has used up its quota'],
      ['RCPT TO', '554 5.7.1 Relay access denied'],
      ['RCPT TO', '550 5.4.5 Sending limit exceeded'],
      ['RCPT TO', '550 Not permitted'],
      ['DATA', '554 5.6.0 Content rejected'],
    ];
    const { failures } = await notified.start();
    for (const [at, [step, reply]] of replies.entries()) {
      failures.clear();
      failures.set(step, reply);
      if (at === 0) await claim();
      await eventually(async () => {
        await notified.retry();
        return (await status()).lastError === `${step}: ${reply}`;
      });
      expect(await queue('notices')).toMatchObject({ waiting: 1, rejected: 0 });
    }
    failures.clear();
    expect(await notified.read()).toEqual([WARNING]);
    expect(await status()).toMatchObject({ waiting: 0, lastError: null });
  });

  it('gives up on a mailbox that does not exist, and shows that without the address', async () => {
    await notified.start('ada@example.org');
    await claim();
    expect(await notified.read()).toEqual([]);
    const error = 'RCPT TO: 550 5.1.1 <[recipient]>: nobody has this address';
    expect(await queue('notices')).toEqual({
      name: 'notices',
      waiting: 0,
      lastError: null,
      rejected: 1,
      lastRejection: { at: notified.node.clock.now(), error },
    });
    expect(await notified.node.count('notices', "refusal LIKE '%ada@%'")).toBe(0);
  });

  it('holds it while no server is configured, and sends it as soon as one is', async () => {
    const { node } = notified;
    const { mails } = await notified.start();
    const { hasPassword: _, ...settings } = (await status()).settings!;
    const set = (to: typeof settings | null) => node.get(MailService).set(CONSOLE, { settings: to });
    await set(null);
    await claim();
    await eventually(async () => (await node.count('outbox', "kind = 'notice' AND attempts > 0")) === 1);
    expect(await status()).toMatchObject({ settings: null, waiting: 1, lastError: null });
    // The node's clock stands still, so the retry delay never ends by itself.
    await set(settings);
    await eventually(() => mails.length === 1);
    expect(await notified.read()).toEqual([WARNING]);
  });

  it('sends a warning that an earlier release dropped, once', async () => {
    const { node } = notified;
    await notified.start();
    await claim();
    await notified.read();
    const dropped = "UPDATE notices SET sent_at = NULL, refusal = ? WHERE recipient NOT IN ('', 'claimant')";
    await node.db.write((tx) => tx.execute(dropped, ['Mail command failed: 530 5.7.0 Authentication required']));
    await node.get(DroppedMailService).onApplicationBootstrap();
    expect(await notified.read()).toEqual([WARNING]);
    await node.db.write((tx) => tx.execute(dropped, ['RCPT TO: 550 5.1.1 User unknown']));
    await node.get(DroppedMailService).onApplicationBootstrap();
    expect(await notified.read()).toEqual([]);
  });
});
