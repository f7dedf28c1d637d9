import { describe, expect, it } from '@jest/globals';
import { FederationSize } from '@wardkeep/protocol/internal';
import { renderAlertMail, renderAlertNtfy } from './alert-mail.js';
import { advance, type ConditionChange, type ConditionStates, finding } from './condition-state.js';
import { observePeers } from './peer-findings.js';

const context = { guardian: 'Ada', language: 'en', link: 'https://admin.example/#/conditions', now: 600_000 } as const;
const unavailable = [{ index: 3, name: 'Chen', contact: '555-0100', problem: 'DISK_FULL' }];
const outage = (['quorum-at-risk', 'enrolment-stopped', 'peer-down'] as const).map((id): ConditionChange => ({
  id,
  event: 'raised',
  since: 0,
  finding: finding('Unavailable: Chen.', { unavailable }),
}));

describe('an alert about an outage', () => {
  it('names the guardian and its contact once, with every consequence', () => {
    const { subject, text } = renderAlertMail(outage, context);
    expect(subject).toBe('Wardkeep: Critical: The federation has no guardian to spare (Ada)');
    expect(text.match(/^.*Chen.*$/gm)).toEqual(["Chen's node has a full disk. Contact: 555-0100"]);
    expect(text).toContain('Nobody can renew a backup, or make one with a spare');
    expect(text).toContain(context.link);
  });

  it("follows the operator's language", () => {
    const { subject, text } = renderAlertMail(outage, { ...context, language: 'es' });
    expect(text).toContain('El nodo de Chen tiene el disco lleno. Contacto: 555-0100');
    expect(subject + text).not.toMatch(/\b(the|node|guardians?|unavailable)\b/i);
  });

  it('names nobody through ntfy', () => {
    const message = renderAlertNtfy(outage, context);
    expect(message).toMatchObject({ isUrgent: true, link: context.link });
    expect(JSON.stringify(message)).not.toMatch(/Ada|Chen|555/);
  });

  it('leads with the cause if this node is the unavailable one', () => {
    const own = { ...outage[0]!, finding: finding('', { unavailable: [] }) };
    const { subject } = renderAlertMail([own, { ...own, id: 'disk-space', finding: finding('') }], context);
    expect(subject).toBe('Wardkeep: Critical: The disk is nearly full, and 1 more (Ada)');
  });
});

describe('alerts about overlapping outages in 3-of-4', () => {
  const LOST = 'Too few guardians are available for a recovery';

  /** @param failures - The minute at which each of the three peers fails. */
  function alertsOf(...failures: number[]) {
    const size = FederationSize.of(4, 3, 3);
    let states: ConditionStates = {};
    return Array.from({ length: 60 }).flatMap((_, minute) => {
      const peer = { name: 'Chen', contact: '', clockDifferenceMs: 0, softwareVersion: null };
      const peers = failures.map((from, at) => ({ ...peer, index: at + 2, problem: minute < from ? null : 'SEALED' }));
      const seen = observePeers(size, { isReady: true, softwareVersion: '' }, peers);
      const next = advance(states, seen, { process: 'a', startedAt: 0, now: minute * 60_000 });
      states = next.states;
      if (next.changes.length === 0) return [];
      return { minute, ...renderAlertMail(next.changes, context), ntfy: renderAlertNtfy(next.changes, context) };
    });
  }

  it('report once a quorum that was lost during the first hold-down', () => {
    const alerts = alertsOf(0, 4, Infinity);
    expect(alerts).toMatchObject([{ minute: 10, subject: expect.stringContaining(LOST) }]);
    expect(JSON.stringify(alerts)).not.toMatch(/to spare|quorum remains/);
  });

  it('repeat that the quorum is lost when a further guardian fails', () => {
    expect(alertsOf(0, 0, 30)).toMatchObject([
      { minute: 10 },
      { minute: 40, subject: expect.stringContaining(LOST), ntfy: { isUrgent: true } },
    ]);
  });
});
