import { describe, expect, it } from '@jest/globals';
import type { CheckUpResult } from '@wardkeep/client/internal';
import type { DeviceOverview, FederationView } from '@wardkeep/client/browser';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import { backupAlerts } from './backup-alerts.js';

const claimId = encodeBase64url(new Uint8Array(32));
const SIZE = { recoverThreshold: 2 } as FederationView['size'];
const health = { backupId: 'b', isRecoverable: true, takenOver: null };
const claim = (kind: string, status = 'open') => ({ claimId, kind, reports: new Map([[1, { status, approvals: 1 }]]) });

function alertsOf(found: object, device: object = {}, hasFailed = false): readonly string[] {
  const result = { backups: [health], claims: [], deaths: [], isHeard: true, ...found } as unknown as CheckUpResult;
  const overview = { claims: [], backups: [{ backupId: 'b', endsAt: null }], ...device } as unknown as DeviceOverview;
  return backupAlerts(result, hasFailed, overview, SIZE);
}

describe('the alerts of the start page', () => {
  it('are empty for a healthy backup', () => {
    expect(alertsOf({})).toEqual([]);
  });

  it.each(['recovery', 'inheritance'])("warn of someone else's open %s claim", (kind) => {
    expect(alertsOf({ claims: [claim(kind)] })).toEqual([kind]);
    expect(alertsOf({ claims: [claim(kind, 'vetoed')] })).toEqual([]);
    expect(alertsOf({ claims: [claim(kind)] }, { claims: [{ claimId, guesses: [] }] })).toEqual([]);
  });

  it('report a failed check-up as unchecked, never as an absence of claims', () => {
    expect(backupAlerts(undefined, true, { claims: [], backups: [] }, SIZE)).toEqual(['unchecked']);
    expect(alertsOf({}, {}, true)).toEqual(['unchecked']);
    expect(alertsOf({ isHeard: false, claims: [claim('recovery')] })).toEqual(['recovery', 'unchecked']);
  });

  it('report a death notice until the owner has checked in', () => {
    expect(alertsOf({ deaths: [{ isAnswered: false }] })).toEqual(['death']);
    expect(alertsOf({ deaths: [{ isAnswered: true }] })).toEqual([]);
  });

  it('report a forgotten change, even of a backup that this device has deleted', () => {
    const found = { backups: [{ ...health, hasForgottenChange: true }] };
    expect(alertsOf(found, { backups: [{ backupId: 'b', endsAt: 1 }] })).toEqual(['forgotten']);
  });

  it('flag a backup as at risk only if guardians responded and it is not deleted or taken over', () => {
    const lost = { ...health, isRecoverable: false };
    expect(alertsOf({ backups: [lost] })).toEqual(['atRisk']);
    expect(alertsOf({ backups: [{ ...lost, replacedBy: 2 }] })).toEqual(['replaced']);
    expect(alertsOf({ backups: [lost], isHeard: false })).toEqual(['unchecked']);
    expect(alertsOf({ backups: [{ ...lost, takenOver: {} }] })).toEqual(['takenOver']);
    expect(alertsOf({ backups: [lost] }, { backups: [{ backupId: 'b', endsAt: 1 }] })).toEqual([]);
  });
});
