import { describe, expect, it } from '@jest/globals';
import { renderAlertMail, renderAlertNtfy } from './alert-mail.js';
import { type ConditionChange, finding } from './condition-state.js';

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
    expect(text).toContain('Nobody can make or renew a backup');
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
