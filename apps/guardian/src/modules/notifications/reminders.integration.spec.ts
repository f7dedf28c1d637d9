import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { reminderSender } from '@wardkeep/protocol';
import { describeOnBothEngines } from '../../testing/databases.js';
import { OWN } from '../../testing/node-under-test.js';
import { ASKS, DAY, heirsOn } from '../../testing/heirs.fixture.js';
import { type Notified, startNotified } from './notified.fixture.js';
import { WebhookSettingsRepository } from './webhooks/webhook-settings.repository.js';

const WEEKS = 11;

describeOnBothEngines('when heirs wait for long', (databases) => {
  let notified: Notified;
  let claimId: string;
  beforeEach(async () => {
    notified = await startNotified(await databases.open(), { ...ASKS, waitingSeconds: (WEEKS * 7 * DAY) / 1000 });
    const { node, sealed } = notified;
    await notified.start();
    const heirs = heirsOn(node);
    const built = await heirs.claim();
    claimId = built.claim.id;
    await heirs.certify(built, sealed);
    await notified.read();
  });
  afterEach(() => notified.stop());

  /** Which reminders come from this node, of some. */
  const own = (numbers: readonly number[]) =>
    numbers.filter((number) => reminderSender(claimId, { number, dueAt: 0 }, notified.node.config) === OWN);
  /** What comes after each of some spans, milliseconds, counted from 1; each is looked at twice. */
  const heard = async (spans: readonly number[]) => {
    const found: [number: number, lines: readonly string[]][] = [];
    for (const [at, span] of spans.entries()) {
      const lines = await notified.later(span);
      if (lines.length > 0) found.push([at + 1, lines]);
      expect(await notified.later(1000)).toEqual([]);
    }
    return found;
  };

  it('reminds everybody in its turn alone, every week, and then of what waits to be fetched', async () => {
    const { node } = notified;
    // Nobody answers there: what was put into the outbox for it would stay.
    const webhook = { url: 'http://127.0.0.1:1/', secret: 'whsec_AAAA' };
    await node.db.write((tx) => node.get(WebhookSettingsRepository).save(tx, webhook));
    const weeks = Array.from({ length: WEEKS - 2 }, (_, at) => at + 1);
    const waiting = await heard(weeks.map(() => 7 * DAY));
    expect(waiting.map(([number]) => number)).toEqual(own(weeks));
    expect(own(weeks).length).toBeGreaterThan(0);
    for (const [, lines] of waiting) {
      expect(lines).toHaveLength(3);
      expect(lines[0]).toContain('ada@example.org: Wardkeep: Reminder: Your guardians believe');
    }
    await node.db.write((tx) => node.get(WebhookSettingsRepository).save(tx, null));
    // The last week is told by every node.
    expect(await notified.later(7 * DAY)).toHaveLength(3);
    expect(await notified.later(7 * DAY)).toEqual([]);
    const ready = await heard([3, 4, 7, 7, 7, 7, 7].map((days) => days * DAY));
    expect(ready.map(([number]) => number)).toEqual(own([1, 2, 3, 4, 5, 6, 7]));
    expect(ready[0]![1][0]).toContain('ada@example.org: Wardkeep: Reminder: A claimant can now open');
  });

  it('reminds nobody of a claim that was stopped', async () => {
    const { node, sealed } = notified;
    await node.sayAs('ada', 'veto', { claimId, backupId: sealed.manifest.body.header.backupId });
    expect(await notified.read()).toHaveLength(3);
    expect(await heard(Array.from({ length: WEEKS + 6 }, () => 7 * DAY))).toEqual([]);
  });
});

describeOnBothEngines('when a federation winds down', (databases) => {
  let notified: Notified;
  beforeEach(async () => {
    notified = await startNotified(await databases.open());
    await notified.start();
    const { node } = notified;
    for (const index of node.quorum) await node.takeAs(index, 'winding-down', { configId: node.config.id });
  });
  afterEach(() => notified.stop());

  const CLOSING = 'ada@example.org: Wardkeep: Your guardians are closing: move your backup';

  it('tells owners, and their heirs after 60 days of silence, each once', async () => {
    expect(await notified.later(1)).toEqual([CLOSING]);
    expect(await notified.later(60 * DAY - 2)).toEqual([]);
    const lines = await notified.later(1);
    expect(lines.map((line) => line.split(':')[0])).toEqual(['cara@example.org', 'notary@example.org']);
    expect(await notified.later(DAY)).toEqual([]);
    await notified.later(90 * DAY);
    expect(await notified.node.count('notices')).toBe(0);
    expect(await notified.later(DAY)).toEqual([]);
  });

  it('tells nobody else where the owner was heard', async () => {
    expect(await notified.later(1)).toEqual([CLOSING]);
    await notified.checkIn();
    expect(await notified.later(61 * DAY)).toEqual([]);
  });
});
