// @tier full
import { setTimeout } from 'node:timers/promises';
import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import { findFreePort } from '@wardkeep/testing/free-ports';
import { OutboxService } from '../../../platform/outbox/outbox.service.js';
import { OPERATOR } from '../../../testing/claimants.fixture.js';
import { describeOnBothEngines } from '../../../testing/databases.js';
import { type MailServer, startMailServer } from '../../../testing/mail-server.js';
import { eventually } from '../../../testing/test-federation.js';
import { OperatorsRepository } from '../../auth/operators.repository.js';
import { type MailingNode, startMailingNode } from '../mailing-node.fixture.js';
import { MailService } from './mail.service.js';
import { OperatorMailService } from './operator-mail.service.js';

describeOnBothEngines('when the mail server is slow to accept a message', (databases) => {
  let notified: MailingNode;
  let node: MailingNode['node'];
  let server: MailServer;
  beforeEach(async () => {
    notified = await startMailingNode(await databases.open());
    ({ node } = notified);
    server = await notified.start();
    server.replies.held = [];
  });
  afterEach(async () => {
    jest.restoreAllMocks();
    await notified.stop();
  });

  const claim = async () => node.voteAs(node.quorum[0]!, (await node.openClaim()).claim.id);
  const untilHeld = (count: number) => eventually(() => server.mails.length === count);
  const countSent = () => node.count('notices', 'sent_at IS NOT NULL');
  const addOperators = (count: number) =>
    jest
      .spyOn(node.get(OperatorsRepository), 'listVotersMail')
      .mockResolvedValue(Array.from({ length: count }, (_, at) => `operator${at}@example.org`));
  const accept = () => {
    for (const reply of server.replies.held ?? []) reply();
    server.replies.held = null;
  };

  it('sends one copy, which counts as sent, although the reply takes 20 seconds and outlasts the lease', async () => {
    await claim();
    await untilHeld(1);
    node.clock.time += 9 * 60_000;
    await setTimeout(20_000);
    expect(await countSent()).toBe(0);
    accept();
    await notified.settle();
    expect([server.mails.length, await countSent()]).toEqual([1, 1]);
  });

  it('passes a new warning to its channels while mail fills all of its slots', async () => {
    addOperators(20);
    await node.db.write((tx) => node.get(OperatorMailService).notify(tx, 'repair'));
    await untilHeld(16);
    await claim();
    await eventually(async () => (await node.count('outbox', "kind = 'notice'")) === 1);
    expect([server.mails.length, await node.count('outbox', 'attempts > 0')]).toEqual([16, 0]);
  });

  it('stops without the reply, and keeps the warning queued', async () => {
    await claim();
    await untilHeld(1);
    await node.get(OutboxService).stop();
    expect(await node.count('outbox', "kind = 'notice' AND leased_by IS NULL AND last_error LIKE 'interrupted%'")).toBe(
      1,
    );
  });

  it('turns to a new server without waiting for the old one', async () => {
    await claim();
    await untilHeld(1);
    const port = await findFreePort();
    const next = await startMailServer(port, '');
    try {
      const settings = { host: '127.0.0.1', port, security: 'none', user: '', from: 'g@example.org' } as const;
      await node.get(MailService).set(OPERATOR, { settings });
      await notified.settle();
      expect([next.mails.length, await countSent()]).toEqual([1, 1]);
    } finally {
      await next.stop();
    }
  });

  it('tells an operator of a task that arose while the server held the previous mail', async () => {
    addOperators(1);
    const notify = jest.spyOn(node.get(OperatorMailService), 'notify');
    await node.openClaim();
    await untilHeld(1);
    node.clock.time += 1;
    await node.openClaim();
    await eventually(() => notify.mock.calls.length === 2);
    accept();
    await notified.settle();
    expect(server.mails.map((mail) => /\d cases?/.exec(mail)?.[0])).toEqual(['1 case', '2 cases']);
  });
});
