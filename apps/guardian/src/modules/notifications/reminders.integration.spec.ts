// @tier ci
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { reminderSender } from '@wardkeep/protocol/internal';
import { describeOnBothEngines } from '../../testing/databases.js';
import { OWN_INDEX } from '../../testing/node-under-test.js';
import { INHERITANCE_POLICY, DAY, heirsOn } from '../../testing/heirs.fixture.js';
import { type MailingNode, startMailingNode } from './mailing-node.fixture.js';
import { WebhookSettingsRepository } from './webhooks/webhook-settings.repository.js';

const WEEKS = 11;

describeOnBothEngines('during a long waiting period', (databases) => {
  let notified: MailingNode;
  let claimId: string;
  beforeEach(async () => {
    notified = await startMailingNode(await databases.open(), {
      ...INHERITANCE_POLICY,
      waitingSeconds: (WEEKS * 7 * DAY) / 1000,
    });
    const { node, sealed } = notified;
    await notified.start();
    const heirs = heirsOn(node);
    const built = await heirs.claim();
    claimId = built.claim.id;
    await heirs.certify(built, sealed);
    await notified.read();
  });
  afterEach(() => notified.stop());

  /** Filters reminder numbers to those that this node sends. */
  const ownReminders = (numbers: readonly number[]) =>
    numbers.filter((number) => reminderSender(claimId, { number, dueAt: 0 }, notified.node.config) === OWN_INDEX);
  /** Advances by each span (ms) and returns its mail by 1-based position. Also checks that nothing repeats. */
  const mailAfterEach = async (spans: readonly number[]) => {
    const found: [number: number, lines: readonly string[]][] = [];
    for (const [at, span] of spans.entries()) {
      const lines = await notified.later(span);
      if (lines.length > 0) found.push([at + 1, lines]);
      expect(await notified.later(1000)).toEqual([]);
    }
    return found;
  };

  it('sends weekly reminders only in this node’s turn, then reminders that the backup is ready', async () => {
    const { node } = notified;
    // The URL is unreachable, so any webhook message would stay in the outbox.
    const webhook = { url: 'http://127.0.0.1:1/', secret: 'whsec_AAAA' };
    await node.db.write((tx) => node.get(WebhookSettingsRepository).save(tx, webhook));
    const weeks = Array.from({ length: WEEKS - 2 }, (_, at) => at + 1);
    const waiting = await mailAfterEach(weeks.map(() => 7 * DAY));
    expect(waiting.map(([number]) => number)).toEqual(ownReminders(weeks));
    expect(ownReminders(weeks).length).toBeGreaterThan(0);
    for (const [, lines] of waiting) {
      expect(lines).toHaveLength(3);
      expect(lines[0]).toContain('ada@example.org: Wardkeep: Reminder: Your guardians believe');
    }
    await node.db.write((tx) => node.get(WebhookSettingsRepository).save(tx, null));
    // Every node sends the last week's reminder.
    expect(await notified.later(7 * DAY)).toHaveLength(3);
    expect(await notified.later(7 * DAY)).toEqual([]);
    const ready = await mailAfterEach([3, 4, 7, 7, 7, 7, 7].map((days) => days * DAY));
    expect(ready.map(([number]) => number)).toEqual(ownReminders([1, 2, 3, 4, 5, 6, 7]));
    expect(ready[0]![1][0]).toContain('ada@example.org: Wardkeep: Reminder: A claimant can now open');
  });

  it('sends no reminders for a vetoed claim', async () => {
    const { node, sealed } = notified;
    await node.sayAs('ada', 'veto', { claimId, backupId: sealed.manifest.body.header.backupId });
    expect(await notified.read()).toHaveLength(3);
    expect(await mailAfterEach(Array.from({ length: WEEKS + 6 }, () => 7 * DAY))).toEqual([]);
  });
});

describeOnBothEngines('when a federation winds down', (databases) => {
  let notified: MailingNode;
  beforeEach(async () => {
    notified = await startMailingNode(await databases.open());
    await notified.start();
    const { node } = notified;
    for (const index of node.quorum) await node.takeAs(index, 'winding-down', { configId: node.config.id });
  });
  afterEach(() => notified.stop());

  const CLOSING = 'ada@example.org: Wardkeep: Your guardians are closing: move your backup';

  it('notifies owners once, and their heirs once after 60 days of silence', async () => {
    expect(await notified.later(1)).toEqual([CLOSING]);
    expect(await notified.later(60 * DAY - 2)).toEqual([]);
    const lines = await notified.later(1);
    expect(lines.map((line) => line.split(':')[0])).toEqual(['cara@example.org', 'notary@example.org']);
    expect(await notified.later(DAY)).toEqual([]);
    await notified.later(90 * DAY);
    expect(await notified.node.count('notices')).toBe(0);
    expect(await notified.later(DAY)).toEqual([]);
  });

  it('does not notify heirs if the owner checks in', async () => {
    expect(await notified.later(1)).toEqual([CLOSING]);
    await notified.checkIn();
    expect(await notified.later(61 * DAY)).toEqual([]);
  });
});
