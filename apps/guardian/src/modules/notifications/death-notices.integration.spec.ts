// @tier ci
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { describeOnBothEngines } from '../../testing/databases.js';
import { codeOf, IDENTITY, OPERATOR } from '../../testing/claimants.fixture.js';
import { DAY } from '../../testing/heirs.fixture.js';
import { WebhookSettingsRepository } from './webhooks/webhook-settings.repository.js';
import { type MailingNode, startMailingNode } from './mailing-node.fixture.js';

const ASKED = 'ada@example.org: Wardkeep: Your death was reported: please check in';

describeOnBothEngines('when a guardian publishes a death notice', (databases) => {
  let notified: MailingNode;
  beforeEach(async () => {
    notified = await startMailingNode(await databases.open());
  });
  afterEach(() => notified.stop());

  const publishNotice = (identity = IDENTITY) =>
    notified.node.deaths.publish({ identity, contact: '+41 44' }, OPERATOR);
  const receivers = (lines: readonly string[]) => lines.map((line) => line.split(':')[0]);

  it('mails the owner a plain link, and notifies heirs after two weeks of silence', async () => {
    const { mails } = await notified.start();
    await publishNotice();
    await notified.settle();
    const [mail = ''] = mails;
    expect(mail).toContain('http://127.0.0.1:1/#/backups');
    expect(mail).toContain('15 January 2031');
    for (const secret of ['Löwe', 'Ada Maria', '1984', '+41 44']) expect(mail).not.toContain(secret);
    expect(await notified.read()).toEqual([ASKED]);
    expect(await notified.later(14 * DAY - 1)).toEqual([]);
    expect(receivers(await notified.later(1))).toEqual(['cara@example.org', 'notary@example.org']);
    expect(await notified.later(DAY)).toEqual([]);
    // A late check-in is reported to the same people.
    await notified.checkIn();
    expect(receivers(await notified.later(1))).toEqual(['cara@example.org', 'notary@example.org']);
    expect(await notified.later(30 * DAY)).toEqual([]);
  });

  it('notifies nobody else if the owner checks in on day 13', async () => {
    await notified.start();
    await publishNotice();
    expect(await notified.read()).toEqual([ASKED]);
    expect(await notified.later(13 * DAY)).toEqual([]);
    await notified.checkIn();
    expect(await notified.later(DAY)).toEqual([]);
    expect(await notified.later(60 * DAY)).toEqual([]);
  });

  it('rejects a second notice within 30 days, and asks the owner again after that', async () => {
    await notified.start();
    await publishNotice();
    expect(await notified.later(DAY)).toEqual([ASKED]);
    await notified.checkIn();
    expect(await notified.later(29 * DAY - 1)).toEqual([]);
    expect(await codeOf(() => publishNotice())).toBe('DEATH_KNOWN');
    expect(await notified.later(1)).toEqual([]);
    await publishNotice();
    expect(await notified.read()).toEqual([ASKED]);
  });

  it('responds the same for an unknown person, and sends no webhook for either', async () => {
    const { node } = notified;
    await node.db.write((tx) =>
      node.get(WebhookSettingsRepository).save(tx, { url: 'http://127.0.0.1:1/', secret: 'whsec_AAAA' }),
    );
    await notified.start();
    const unknown = { surname: 'Nobody', givenNames: 'Nils', dateOfBirth: '1950-01-01' };
    const answers = [];
    for (const identity of [unknown, IDENTITY]) {
      answers.push(Object.keys(await publishNotice(identity)));
      expect(await codeOf(() => publishNotice(identity))).toBe('DEATH_KNOWN');
    }
    expect(answers).toEqual([['noticeId'], ['noticeId']]);
    expect(await notified.read()).toEqual([ASKED]);
    expect(await node.count('notices', "recipient = 'webhook'")).toBe(0);
  });
});
