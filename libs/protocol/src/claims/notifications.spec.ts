import { describe, expect, it } from '@jest/globals';
import type { HeirsProgress } from '../decision/status/heirs-progress.js';
import { rejection } from '../verdict.js';
import type { BackupState } from '../decision/status/backup-state.js';
import type { QuorumCertificate } from '../decision/votes/certificate.js';
import { CLAIM_TRANSITIONS, type ClaimStatus } from '../decision/status/claim-state.js';
import { NOW } from './claims.fixture.js';
import { dueClaimNotifications, reminderSender } from './notifications.js';
import * as fc from 'fast-check';

const DAY = 86_400_000;
type Facts = Parameters<typeof dueClaimNotifications>[0];

const CERTIFICATE = { approvals: [] } as unknown as QuorumCertificate;
const waiting = (days: number): BackupState => ({
  status: 'waiting',
  approvalsNeeded: 3,
  certificate: CERTIFICATE,
  releasableAt: NOW + days * DAY,
});
const OPEN: BackupState = { status: 'waiting', approvalsNeeded: 3, certificate: null, releasableAt: null };
const factsOf = (state: BackupState, changes: Partial<Facts> = {}): Facts => ({
  kind: 'recovery',
  status: 'approved',
  isHeard: true,
  admittedAt: NOW,
  approvedAt: NOW,
  backups: [{ backupId: 'b', state, overriddenAt: null }],
  now: NOW,
  ...changes,
});
const due = (...about: Parameters<typeof factsOf>) =>
  dueClaimNotifications(factsOf(...about)).map(({ event, backupId, reminder }) =>
    [event, backupId ?? [], reminder === null ? [] : `again ${String(reminder.number)}`].flat().join(' '),
  );

describe('claim notifications', () => {
  it("are not due before a recovery's first approval or an inheritance claim's admission", async () => {
    const statuses = fc.constantFrom(...(Object.keys(CLAIM_TRANSITIONS) as ClaimStatus[]));
    await fc.assert(
      fc.property(statuses, fc.boolean(), (status, ofHeirs) => {
        const unmet = ofHeirs
          ? ({ kind: 'inheritance', admittedAt: null } as const)
          : ({ kind: 'recovery', isHeard: false } as const);
        expect(due(waiting(3), { status, ...unmet })).toEqual([]);
      }),
    );
  });

  it('report an open claim: an inheritance once admitted, a recovery after its first approval', () => {
    expect(due(OPEN, { status: 'open' })).toEqual(['opened']);
    expect(due(OPEN, { status: 'open', kind: 'inheritance', isHeard: false })).toEqual(['opened']);
  });

  it("report each backup's certificate, and warn a week before its delay ends", () => {
    expect(due(waiting(30))).toEqual(['certified b']);
    expect(due(waiting(30), { now: NOW + 23 * DAY })).toEqual(['certified b', 'soon b']);
    expect(due(waiting(30), { now: NOW + 30 * DAY })).toEqual(['certified b']);
    // No warning: the last week begins with the certificate.
    expect(due(waiting(7))).toEqual(['certified b']);
  });

  it('report a vetoed backup as ended, and as overruled after an override', () => {
    const vetoed: BackupState = { ...OPEN, status: 'vetoed' };
    expect(due(vetoed)).toEqual(['ended b']);
    const backups = [{ backupId: 'b', state: vetoed, overriddenAt: NOW + 90 * DAY }];
    expect(due(vetoed, { kind: 'inheritance', backups })).toEqual(['overruled b']);
  });

  it('repeat weekly during the delay, until its last week', () => {
    const after = (ms: number) => due(waiting(30), { now: NOW + ms }).slice(1);
    expect(after(7 * DAY - 1)).toEqual([]);
    expect(after(7 * DAY)).toEqual(['certified b again 1']);
    expect(after(14 * DAY - 1)).toEqual(['certified b again 1']);
    expect(after(23 * DAY - 1)).toEqual(['certified b again 3']);
    expect(after(23 * DAY)).toEqual(['soon b']);
  });

  it('remind of a ready backup after 3 days, 7 days and then weekly, until it is released', () => {
    const after = (ms: number, state = waiting(30)) => due(state, { now: NOW + 30 * DAY + ms }).slice(1);
    expect(after(3 * DAY - 1)).toEqual([]);
    expect(after(3 * DAY)).toEqual(['ready b again 1']);
    expect(after(7 * DAY - 1)).toEqual(['ready b again 1']);
    expect(after(7 * DAY)).toEqual(['ready b again 2']);
    expect(after(14 * DAY)).toEqual(['ready b again 3']);
    expect(after(21 * DAY)).toEqual(['ready b again 4']);
    expect(after(21 * DAY, { ...waiting(30), status: 'released' })).toEqual([]);
  });

  it('rotate the sender of reminders among the guardians', () => {
    const config = { guardians: [5, 1, 3].map((index) => ({ index })) } as unknown as Parameters<
      typeof reminderSender
    >[2];
    const turns = (claimId: string) =>
      [1, 2, 3, 4].map((number) => reminderSender(claimId, { number, dueAt: 0 }, config));
    expect(turns('AAAA')).toEqual([3, 5, 1, 3]);
    expect(turns('AQAA')).toEqual([5, 1, 3, 5]);
  });

  it('report the outcome: per backup for a release or veto, otherwise for the whole claim', () => {
    expect(due({ ...waiting(3), status: 'released' }, { status: 'released' })).toEqual(['released b']);
    expect(due({ ...waiting(3), status: 'vetoed' }, { status: 'vetoed' })).toEqual(['ended b']);
    for (const status of ['rejected', 'withdrawn', 'expired'] as const)
      expect(due(waiting(3), { status })).toEqual(['ended']);
  });

  it('continue for an inherited backup after another is released, and end when it expires', () => {
    const known = { certifiedAt: NOW, since: NOW, earlier: null, heir: null };
    const heirs: HeirsProgress = { refusal: null, ...known, waiting: null, expiresAt: null };
    const of = (changes: Partial<HeirsProgress>) =>
      due({ ...waiting(30), heirs: { ...heirs, ...changes } }, { kind: 'inheritance', status: 'released' });
    expect(of({})).toEqual(['certified b']);
    expect(of({ certifiedAt: null })).toEqual([]);
    expect(of({ refusal: rejection('CLAIM_EXPIRED', 'over') })).toEqual(['ended b']);
  });
});

it('announces the pending override of a withdrawn claim instead of its end', () => {
  const backups = [true, false].map((hasPendingOverride, at) => ({ backupId: `item ${at}`, hasPendingOverride }));
  const withdrawn = { kind: 'recovery', status: 'withdrawn', isHeard: true, backups };
  expect(dueClaimNotifications(withdrawn as never)).toEqual([
    { event: 'overruled', reminder: null, backupId: 'item 0' },
  ]);
});

it('warns of a claim that only a disputed change stops, and does not call it ended', () => {
  const backups = [{ backupId: 'will', state: { status: 'vetoed' }, overriddenAt: null, isDisputed: true }];
  const stopped = { kind: 'inheritance', status: 'vetoed', admittedAt: 0, backups };
  expect(dueClaimNotifications(stopped as never)).toEqual([{ event: 'opened', reminder: null, backupId: 'will' }]);
});
