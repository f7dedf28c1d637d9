import { describe, expect, it } from '@jest/globals';
import type { CheckUpResult } from '@wardkeep/client/internal';
import type { DeviceOverview, FederationView } from '@wardkeep/client/browser';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import { findingsOf, wordingOf } from './findings.js';

const claimId = encodeBase64url(new Uint8Array(32));
const federation = { federationId: 'f', size: { recoverThreshold: 2 } } as FederationView;
const EMPTY = { claims: [], backups: [], exposures: [], pendingActs: [] };
const backup = { backupId: 'b', federationId: 'f', endsAt: null, heirsSince: null };
const health = { backupId: 'b', isRecoverable: true, takenOver: null };
const claim = (kind: string, status = 'open') => ({ claimId, kind, reports: new Map([[1, { status, approvals: 1 }]]) });

function alertsOf(found: object, device: object = {}, hasFailed = false): readonly string[] {
  const result = {
    backups: [health],
    claims: [],
    deaths: [],
    isHeard: true,
    clockAheadMs: null,
    ...found,
  } as unknown as CheckUpResult;
  const overview = { ...EMPTY, backups: [backup], ...device } as unknown as DeviceOverview;
  const error = hasFailed ? new Error('offline') : null;
  return findingsOf({ federation, found: result, error }, overview).map(({ kind }) => kind);
}

describe('the findings of a check-up', () => {
  it('are empty for a healthy backup', () => {
    expect(alertsOf({})).toEqual([]);
  });

  it('put a release that too few could confirm above the claim', () => {
    expect(alertsOf({ mayBeOpened: true, claims: [claim('recovery')] })).toEqual(['mayBeOpened', 'recovery']);
  });

  it.each(['recovery', 'inheritance'])("warn of someone else's open %s claim", (kind) => {
    expect(alertsOf({ claims: [claim(kind)] })).toEqual([kind]);
    expect(alertsOf({ claims: [claim(kind, 'vetoed')] })).toEqual([]);
    expect(alertsOf({ claims: [claim(kind)] }, { claims: [{ claimId, guesses: [] }] })).toEqual([]);
  });

  it('put an exposed secret before a claim, and a claim before a damaged backup', () => {
    const backups = [backup, { ...backup, backupId: 'c' }, { ...backup, backupId: 'd', heirsSince: 7 }];
    const found = {
      backups: [
        { ...health, isRecoverable: false, isLost: true },
        { ...health, backupId: 'c', takenOver: {} },
      ],
      claims: [claim('recovery')],
      deaths: [{ isAnswered: false }],
    };
    expect(alertsOf(found, { backups })).toEqual(['takenOver', 'handed', 'recovery', 'death', 'lost']);
  });

  it('report a release to heirs even when no guardian responds', () => {
    const backups = [{ ...backup, heirsSince: 7 }];
    expect(alertsOf({ backups: [], isHeard: false }, { backups })).toEqual(['handed', 'unchecked']);
  });

  it('do not call the release of an item that this device lacks a recovery, since an heir may have it', () => {
    const exposures = [{ federationId: 'f', backupId: 'will', kind: null }] as never;
    const findings = findingsOf({ federation, found: undefined, error: null }, { ...EMPTY, exposures });
    expect(findings.map(wordingOf)).toEqual(['released']);
    expect(wordingOf({ kind: 'opened', items: [{ backup }] as never })).toBe('opened');
  });

  it('report a failed check-up as unchecked, never as an absence of claims', () => {
    const failed = { federation, found: undefined, error: new Error('offline') };
    expect(findingsOf(failed, EMPTY)).toMatchObject([{ kind: 'unchecked' }]);
    expect(alertsOf({}, {}, true)).toEqual(['unchecked']);
    expect(alertsOf({ isHeard: false, claims: [claim('recovery')] })).toEqual(['recovery', 'unchecked']);
  });

  it('report a pending veto, unless the alarm of its claim does', () => {
    const device = { pendingActs: [{ type: 'veto', federationId: 'f', claimId }] };
    expect(alertsOf({ isHeard: false }, device)).toEqual(['vetoPending', 'unchecked']);
    expect(alertsOf({ claims: [claim('recovery')] }, device)).toEqual(['recovery']);
  });

  it('report a death notice until the owner has checked in', () => {
    expect(alertsOf({ deaths: [{ isAnswered: false }] })).toEqual(['death']);
    expect(alertsOf({ deaths: [{ isAnswered: true }] })).toEqual([]);
  });

  it('report a forgotten change, even of a backup that this device has deleted', () => {
    const found = { backups: [{ ...health, hasForgottenChange: true }] };
    expect(alertsOf(found, { backups: [{ ...backup, endsAt: 1 }] })).toEqual(['forgotten']);
  });

  it('flag a backup as at risk only if guardians responded and it is not deleted or taken over', () => {
    const lost = { ...health, isRecoverable: false };
    expect(alertsOf({ backups: [lost] })).toEqual(['atRisk']);
    expect(alertsOf({ backups: [{ ...lost, replacedBy: 2 }] })).toEqual(['replaced']);
    expect(alertsOf({ backups: [lost], isHeard: false })).toEqual(['unchecked']);
    expect(alertsOf({ backups: [{ ...lost, takenOver: {} }] })).toEqual(['takenOver']);
    expect(alertsOf({ backups: [lost] }, { backups: [{ ...backup, endsAt: 1 }] })).toEqual([]);
  });
});
